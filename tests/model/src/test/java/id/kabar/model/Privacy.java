package id.kabar.model;

import static java.util.stream.Collectors.partitioningBy;

import id.kabar.model.Report.State;
import id.kabar.model.SimulatedProvider.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks that emails reach only the right person, and that erased and expired data is gone. */
final class Privacy {

  private final World world;
  private final Shop shop;

  Privacy(World world, Shop shop) {
    this.world = world;
    this.shop = shop;
  }

  void checkRecipient(Message message, Report report) {
    Customer customer = report.customer;
    Guarantee.NO_EMAIL_AFTER_ERASURE.require(
        customer.all(Report.Type.ERASURE).stream()
            .noneMatch(each -> each.isBindingAt(message.at())),
        report::toString);
    Guarantee.RIGHT_RECIPIENT.require(
        !customer.isExpired() || report.hasExpiredData() || report.hasOwnRecipient() || report.lost,
        () -> report + " was mailed without a correction of its expired order");
    List<String> right =
        report.hasOwnRecipient() ? List.of(report.text("to")) : addressesFor(report, message.at());
    Guarantee.RIGHT_RECIPIENT.require(
        right.contains(message.content().to())
            || message.email().equals(customer.redirects.get(message.content().to())),
        () -> message.email() + " went to " + message.content().to() + " instead of " + right);
  }

  /**
   * The addresses since the last correction that Kabar had received, or that was in the table when
   * it read the report's row.
   */
  private static List<String> addressesFor(Report report, Instant time) {
    List<Report> corrections = report.customer.all(Report.Type.CORRECTION);
    int replaced = 0;
    for (Report correction : corrections) {
      if (correction.isBindingAt(time)
          || (!report.polledAt.isAfter(time) && correction.insertedAt.isBefore(report.polledAt))) {
        replaced = corrections.indexOf(correction) + 1;
      }
    }
    return report.customer.addresses().subList(replaced, corrections.size() + 1);
  }

  void checkRejectedRecipient(JsonNode report) {
    String key = report.path("reference").asString("").replaceFirst("^[^/]*/", "");
    List<String> inRow =
        key.startsWith(Support.MISTYPED)
            ? world
                .shopDatabase
                .jdbc()
                .sql(
                    "select distinct cast(payload as json) ->> 'to' from kabar_outbox where status = 'failed' and strpos(payload, ?) > 0")
                .param(key)
                .query(String.class)
                .list()
            : List.of();
    JsonNode shown =
        world.notificationService.get("/rejected-reports/" + report.required("id") + "/recipient");
    Guarantee.REJECTED_RECIPIENT_STAYS_IN_SHOP.require(
        shown
            .valueStream()
            .filter(it -> !it.isNull())
            .map(JsonNode::asString)
            .toList()
            .equals(inRow),
        () -> report + " shows " + shown + " instead of " + inRow);
    Guarantee.REJECTED_RECIPIENT_STAYS_IN_SHOP.require(
        inRow.isEmpty()
            || Stream.of(world.orders, world.notifications)
                .allMatch(each -> each.tablesWith(inRow).isEmpty()),
        () -> "Kabar has stored " + inRow);
  }

  /**
   * Limit: a former address returns with a row or a failing event that still carries it, even if
   * the same request has erased another order with that address entirely.
   */
  void checkErasures() {
    for (Report erasure : shop.reports(State.RECORDED)) {
      if (erasure.isErasure()) {
        Map<Boolean, List<String>> data =
            dataOf(erasure).stream()
                .collect(
                    partitioningBy(
                        each -> !erasure.is(Report.Type.ERASURE) || isFormerOfKeptOrder(each)));
        requireGone(data.get(false), Set.of());
        requireGone(data.get(true), Set.of("kabar_outbox", "dead_letter"));
      }
    }
  }

  void checkErasure(Report erasure) {
    requireGone(dataOf(erasure), Set.of());
  }

  /** It still removes the address from the shop's rows, waiting emails and dead letters. */
  void checkMissedErasure(Customer customer, String address) {
    requireGone(withoutShared(customer, List.of(address)), Set.of());
  }

  /**
   * Call it after the scheduled tasks. Limit: a waiting email keeps its event, and so does a dead
   * letter until 30 days after it was closed. The shop's table has a retention of its own.
   */
  void checkExpiredData() {
    List<String> data =
        shop.customers().stream()
            .filter(Customer::hasOnceExpired)
            .flatMap(this::expiredDataOf)
            .toList();
    if (data.isEmpty()) {
      return;
    }
    List<String> tables =
        Stream.of(world.orders, world.notifications)
            .flatMap(each -> each.tablesWith(data).stream())
            .filter(table -> !table.equals("inbox"))
            .filter(table -> !table.equals("dead_letter") || isInOldDeadLetter(data))
            .toList();
    Guarantee.EXPIRED_DATA_IS_GONE.require(
        tables.isEmpty(), () -> "one of " + data + " is in " + tables);
  }

  /** Without what another order, a later correction or a later email has stored. */
  private Stream<String> expiredDataOf(Customer customer) {
    boolean hasLaterEmail =
        customer.reports.stream()
            .anyMatch(each -> each.inKabar && each.hasOwnRecipient() && !each.hasExpiredData());
    List<String> data =
        new ArrayList<>(
            customer.isExpired() && !hasLaterEmail ? allDataOf(customer) : customer.addresses());
    for (Customer each : shop.sharingAnAddressWith(customer)) {
      data.removeAll(each.hasOnceExpired() ? laterAddressesOf(each) : each.addresses());
    }
    return data.stream();
  }

  private static List<String> laterAddressesOf(Customer customer) {
    return customer.all(Report.Type.CORRECTION).stream()
        .filter(each -> !each.hasExpiredData() && !customer.isExpired())
        .map(Report::address)
        .toList();
  }

  private boolean isInOldDeadLetter(List<String> data) {
    Instant cutOff = world.time.instant().minus(Retention.CLOSED_DEAD_LETTER_PAYLOAD);
    return world
        .notifications
        .superuser() // whose session shows bytes as text
        .sql("select d::text from dead_letter d where settled_at < cast(? as timestamptz)")
        .param(cutOff.toString())
        .query(String.class)
        .list()
        .stream()
        .anyMatch(row -> data.stream().anyMatch(row::contains));
  }

  private boolean isFormerOfKeptOrder(String address) {
    return shop.customers().stream()
        .anyMatch(each -> each.hasErasedInKabar(address) && !each.hasInKabar(Report.Type.ERASURE));
  }

  /** Limit: it searches the tables of all three databases, because no route could prove this. */
  private void requireGone(List<String> data, Set<String> exceptTables) {
    if (data.isEmpty()) {
      return;
    }
    List<String> tables =
        Stream.of(world.shopDatabase, world.orders, world.notifications)
            .flatMap(each -> each.tablesWith(data).stream())
            .toList();
    Guarantee.ERASED_DATA_IS_GONE.require(
        exceptTables.containsAll(tables), () -> "one of " + data + " is in " + tables);
  }

  private List<String> dataOf(Report erasure) {
    return withoutShared(
        erasure.customer,
        erasure.is(Report.Type.ERASURE)
            ? allDataOf(erasure.customer)
            : List.of(erasure.text("address")));
  }

  /** Without the addresses of the orders that no erasure covers, such as later ones. */
  private List<String> withoutShared(Customer customer, List<String> all) {
    List<String> data = new ArrayList<>(all);
    for (Customer other : shop.sharingAnAddressWith(customer)) {
      if (other != customer && !other.hasInKabar(Report.Type.ERASURE)) {
        data.removeIf(each -> other.addresses().contains(each) && !other.hasErasedInKabar(each));
      }
    }
    return data;
  }

  private static List<String> allDataOf(Customer customer) {
    List<String> data = new ArrayList<>(List.of(customer.marker(), customer.mailbox("friend")));
    data.addAll(customer.addresses());
    data.addAll(customer.redirects.keySet());
    customer.reports.stream().flatMap(MimeMessages::base64Of).forEach(data::add);
    return data;
  }
}
