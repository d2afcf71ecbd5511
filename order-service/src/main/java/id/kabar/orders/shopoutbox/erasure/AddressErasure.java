package id.kabar.orders.shopoutbox.erasure;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toSet;

import id.kabar.orders.shopoutbox.erasure.ErasableRows.Stored;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Decides what becomes of each row of a pass, for one erased address. */
final class AddressErasure {

  /**
   * A row that may have to change.
   *
   * @param mention the erased address, if the payload has it anywhere
   * @param addressed whether it is, or may be meant as, the recipient or the customer
   */
  private record Candidate(Stored row, @Nullable EmailAddress mention, boolean addressed) {}

  /** The order or redirected email that Kabar has recorded for a row. */
  private record Owner(String salt, EmailAddress address, List<String> former) {

    ErasedAddress remainsOf(EmailAddress erased) {
      return former.stream()
          .filter(it -> ErasedAddress.matches(it, erased, salt))
          .flatMap(it -> ErasedAddress.parse(it).stream())
          .findFirst()
          .orElseGet(() -> ErasedAddress.of(erased, salt, List.of()));
    }

    boolean formerlyHad(EmailAddress erased) {
      return !address.isSameMailbox(erased)
          && former.stream().anyMatch(it -> ErasedAddress.matches(it, erased, salt));
    }
  }

  private final PendingErasure request;
  private final RowChanges changes;
  private final JdbcClient kabar;
  private final List<Candidate> candidates = new ArrayList<>();

  /** The person's orders that Kabar has not recorded. */
  private final Set<String> unrecorded = new HashSet<>();

  /** The orders that have a correction row. */
  private final Set<String> corrected = new HashSet<>();

  /** The orders that have a correction row with the erased address. */
  private final Set<String> correctedToErased = new HashSet<>();

  /** By order number: the address of its last correction row, unless that is the erased one. */
  private final Map<String, EmailAddress> correctedTo = new HashMap<>();

  AddressErasure(PendingErasure request, RowChanges changes, JdbcClient kabar) {
    this.request = request;
    this.changes = changes;
    this.kabar = kabar;
  }

  PendingErasure request() {
    return request;
  }

  /** Takes the rows by id. */
  void inspect(Stored row, PayloadAddresses payload, @Nullable EmailAddress mention) {
    String number = row.report().orderNumber();
    boolean setsAddress = row.setsAddress();
    boolean addressed =
        mention != null
            && (payload.persons().anyMatch(request::isFor)
                || (payload.recipient().isEmpty() && (setsAddress || !payload.omitsRecipient())));
    if (number != null && row.is("correction")) {
      corrected.add(number);
      if (addressed) {
        correctedToErased.add(number);
      }
      payload
          .recipient()
          .ifPresent(to -> correctedTo.compute(number, (_, _) -> addressed ? null : to));
    }
    if (number != null && addressed && setsAddress && ownerOf(row).isEmpty()) {
      unrecorded.add(number);
    }
    // Until its order arrives, only the To header shows whose message it is.
    Optional<EmailAddress> writtenTo =
        number == null || row.isDone() || request.formerOnly()
            ? Optional.empty()
            : payload.writtenTo().filter(request::isFor);
    if (writtenTo.isPresent() && ownerOf(row).isEmpty()) {
      candidates.add(new Candidate(row, writtenTo.get(), true));
    } else if (mention != null || (row.isDone() && unrecorded.contains(number))) {
      candidates.add(new Candidate(row, mention, addressed));
    }
  }

  /**
   * Returns false if a row has changed meanwhile, or by an earlier erasure of this pass.
   *
   * @param unfinishedOfOrders the waiting and failed rows with an order number and a payload
   * @param covered whether a row is old enough for this erasure
   */
  boolean erase(
      List<Stored> unfinishedOfOrders, Predicate<Stored> covered, ExpiredAddresses expired) {
    List<Stored> unfinished = unfinishedOfOrders.stream().filter(covered).toList();
    Set<Stored> known = candidates.stream().map(Candidate::row).collect(toSet());
    if (known.stream().map(Stored::subject).anyMatch(changes.subjects()::contains)) {
      return false;
    }
    for (ExpiredAddresses.Entry entry : expired.deleteSupersededAndFind(request, unfinished)) {
      unrecorded.add(entry.orderNumber());
      if (!entry.createsOrder()) {
        corrected.add(entry.orderNumber());
        correctedToErased.add(entry.orderNumber());
      }
      changes
          .rows()
          .failed(entry.key(), entry.orderNumber())
          .ifPresent(row -> candidates.add(new Candidate(row, null, true)));
    }
    unfinished.stream()
        .filter(row -> unrecorded.contains(row.report().orderNumber()) && !known.contains(row))
        .forEach(row -> candidates.add(new Candidate(row, null, false)));
    if (!request.formerOnly()) {
      addRowsWithoutPayload(covered);
    }
    // The rows with the address come last: after a failure, they lead to the others again.
    candidates.sort(Comparator.comparing(Candidate::addressed));
    return candidates.stream().allMatch(this::erase);
  }

  /**
   * A retry of such a row would bring the person's order back. Without a correction to their
   * address, the report of an order may be another customer's, and stays failed.
   */
  private void addRowsWithoutPayload(Predicate<Stored> covered) {
    Set<Long> known = candidates.stream().map(it -> it.row().id()).collect(toSet());
    for (String number : unrecorded) {
      changes.rows().failedWithoutPayload(number).stream()
          .filter(covered)
          .filter(row -> !known.contains(row.id()))
          .filter(row -> !row.createsOrder() || correctedToErased.contains(number))
          .forEach(row -> candidates.add(new Candidate(row, null, false)));
    }
  }

  private boolean erase(Candidate candidate) {
    Stored row = candidate.row();
    EmailAddress mention = candidate.mention();
    if (unrecorded.contains(row.report().orderNumber())) {
      if (mention == null && mayBeAnotherCustomers(row)) {
        return changes.blank(row, "failed"); // so that a person notices it
      }
      EmailAddress current = correctedTo.get(row.report().orderNumber());
      return (request.formerOnly() && current != null)
          ? (mention == null
              || readdress(
                  row,
                  mention,
                  new Owner(requireNonNull(row.report().orderNumber()), current, List.of())))
          : changes.close(row);
    }
    if (mention == null) {
      return true;
    }
    Owner owner = ownerOf(row).orElse(null);
    boolean correctsToIt =
        candidate.addressed()
            && row.is("correction")
            && !row.isDone()
            && !correctedTo.containsKey(row.report().orderNumber());
    if (owner != null
        && !correctsToIt
        && (owner.formerlyHad(mention)
            || (!candidate.addressed() && row.is("correction", "refund")))) {
      return readdress(row, mention, owner);
    }
    if (!candidate.addressed()) {
      return true;
    }
    // The failed row keeps the order's emails from going to an address that may be wrong.
    return (owner != null && !row.isDone() && !row.is("email"))
        ? changes.blank(row, "failed")
        : changes.close(row);
  }

  /** Whether no correction explains why this report of the person's order has another address. */
  private boolean mayBeAnotherCustomers(Stored row) {
    return row.createsOrder()
        && !row.isDone()
        && row.report().customer() != null
        && !corrected.contains(row.report().orderNumber());
  }

  private boolean readdress(Stored row, EmailAddress former, Owner owner) {
    return changes.readdress(row, former, owner.address(), owner.remainsOf(former));
  }

  private Optional<Owner> ownerOf(Stored row) {
    return kabar
        .sql(RowErasureSql.OWNER)
        .param("email", row.email())
        .param("number", row.report().orderNumber())
        .query(
            (it, _) ->
                new Owner(
                    it.getString("salt"),
                    new EmailAddress(it.getString("address")),
                    List.of((String[]) it.getArray("former_emails").getArray())))
        .optional();
  }
}
