package id.kabar.orders.shopoutbox.erasure;

import id.kabar.orders.shopoutbox.erasure.ErasableRows.Stored;
import id.kabar.orders.shopoutbox.table.Payload;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Reads rows of the shop's outbox once for any number of erasures, and then changes them. */
final class ErasurePass {

  private final ErasableRows rows;
  private final RowChanges changes;
  private final JdbcClient kabar;
  private final ExpiredAddresses expired;
  private final List<PendingErasure> requests;
  private final long now;
  private final ErasedSubjects erased;
  private final Set<String> addressIds;
  private final Map<Stored, String> missingIds = new HashMap<>();
  private final List<Stored> ofErased = new ArrayList<>();
  private final Map<Object, Stored> firstRows = new HashMap<>();
  private final Set<Stored> correctedFirstRows = new HashSet<>();
  private final List<Stored> failedToOthers = new ArrayList<>();
  private final Set<Object> disputed = new HashSet<>();
  private final List<Stored> unfinishedOfOrders = new ArrayList<>(); // once for all erasures
  private final Set<String> mentionedOrders = new HashSet<>();
  private List<AddressErasure> erasures = List.of();

  ErasurePass(
      List<PendingErasure> requests,
      ErasableRows rows,
      RowChanges changes,
      JdbcClient kabar,
      ExpiredAddresses expired) {
    this.requests = requests;
    this.rows = rows;
    this.changes = changes;
    this.kabar = kabar;
    this.expired = expired;
    now = rows.shop().inTransaction(time -> time);
    erased = new ErasedSubjects(kabar);
    addressIds = kabar.sql(RowErasureSql.ADDRESS_IDS).query((row, _) -> row.getString(1)).set();
  }

  /** Returns the completed requests. The others need another pass, because a row has changed. */
  List<PendingErasure> overAllRows() {
    begin();
    rows.forEach(erased::lookUp, this::inspect);
    return erase();
  }

  /** The same for the waiting and failed rows. */
  List<PendingErasure> overUnfinishedRows() {
    List<Long> unfinished = rows.unfinishedIds();
    begin();
    inspect(unfinished);
    // A done row of the same order, such as a correction, can decide what becomes of them.
    List<Long> done = rows.doneIdsOf(mentionedOrders);
    if (!done.isEmpty()) {
      begin();
      inspect(Stream.concat(unfinished.stream(), done.stream()).sorted().distinct().toList());
    }
    return erase();
  }

  private void begin() {
    ofErased.clear();
    firstRows.clear();
    correctedFirstRows.clear();
    failedToOthers.clear();
    unfinishedOfOrders.clear();
    erasures = requests.stream().map(it -> new AddressErasure(it, changes, kabar)).toList();
  }

  private void inspect(List<Long> ids) {
    rows.forEach(ids, erased::lookUp, _ -> true, this::inspect);
  }

  private void inspect(Stored row, Payload payload) {
    String number = row.report().orderNumber();
    if (erased.includes(row)) {
      inspectErased(row, payload);
      return;
    }
    String ids = erased.idsFromErasedAddress(row);
    if (ids != null && row.isDone() && new PayloadAddresses(payload).lacksEmailIds()) {
      missingIds.put(row, ids);
    }
    List<AddressErasure> applicable = erasures.stream().filter(it -> covers(it, row)).toList();
    if (applicable.isEmpty()) {
      return;
    }
    if (number != null && !row.isDone()) {
      unfinishedOfOrders.add(row);
    }
    var addresses = new PayloadAddresses(payload);
    Map<AddressErasure, EmailAddress> mentions = new HashMap<>();
    addresses.forEach(
        address ->
            applicable.stream()
                .filter(it -> it.request().isFor(address))
                .forEach(it -> mentions.putIfAbsent(it, address)));
    applicable.forEach(it -> it.inspect(row, addresses, mentions.get(it)));
    if (number != null && !mentions.isEmpty()) {
      mentionedOrders.add(number);
    }
  }

  /** If an order's first report has failed, only a later correction explains its other address. */
  private void inspectErased(Stored row, Payload payload) {
    Stored first = firstRows.computeIfAbsent(row.subject(), _ -> row);
    if (!isAnotherPersons(row, payload)) {
      ofErased.add(row);
    } else if (row.is("email") && erased.includesOrderOf(row)) {
      failedToOthers.add(row); // such as a gift's notice, which names the erased person
    }
    if (row.disputed()) {
      disputed.add(row.subject());
    }
    if (row.is("correction")
        && first.createsOrder()
        && !first.disputed()
        && !ofErased.contains(first)) {
      correctedFirstRows.add(first);
      // In a short pass, the order may still turn out to have an earlier row that is done.
      Optional.ofNullable(row.report().orderNumber()).ifPresent(mentionedOrders::add);
    }
  }

  /** A person's later orders are not erased. */
  private boolean covers(AddressErasure erasure, Stored row) {
    return row.createdAt() <= now - erasure.request().ageMs();
  }

  /** A report that failed because it reused the erased person's order number or key. */
  private boolean isAnotherPersons(Stored row, Payload payload) {
    if (!row.status().equals("failed") || row.is("correction")) {
      return false;
    }
    var addresses = new PayloadAddresses(payload);
    return addresses.recipient().isPresent()
        && addresses.persons().noneMatch(it -> isErased(it, row.report().orderNumber()));
  }

  /** Whether a request names this address, or the erased order of this number has had it. */
  private boolean isErased(EmailAddress address, @Nullable String number) {
    var inOrder = ErasedAddress.of(address, Objects.toString(number, ""), List.of());
    return requests.stream()
        .anyMatch(it -> it.isFor(address) || addressIds.contains(inOrder.idIn(it.id()).toString()));
  }

  private List<PendingErasure> erase() {
    missingIds.forEach(changes::addEmailIds);
    long missed = ofErased.stream().filter(row -> !changes.close(row)).count();
    // A restore can lose the rejected report of a dispute, but not the mark in its row.
    failedToOthers.removeIf(
        row ->
            disputed.contains(row.subject())
                || changes.reports().mayHaveSecondCustomer(row.report().orderNumber()));
    // They stay failed, so that a person notices if one was another customer's after all.
    missed +=
        Stream.concat(correctedFirstRows.stream(), failedToOthers.stream())
            .filter(row -> !changes.blank(row, "failed"))
            .count();
    List<PendingErasure> completed =
        erasures.stream()
            .filter(it -> it.erase(unfinishedOfOrders, row -> covers(it, row), expired))
            .map(AddressErasure::request)
            .toList();
    return missed == 0 ? completed : List.of();
  }
}
