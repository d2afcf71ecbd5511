package id.kabar.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.model.Report.State;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the shop commits. It is the source of all expectations. */
final class Shop {

  private final Clock clock;
  private final List<Customer> customers = new ArrayList<>();

  Shop(Clock clock) {
    this.clock = clock;
  }

  List<Customer> customers() {
    return customers;
  }

  List<Report> reports() {
    return customers.stream().flatMap(each -> each.reports.stream()).toList();
  }

  List<Report> reports(State state) {
    return reports().stream().filter(each -> each.state == state).toList();
  }

  /** The report that causes this email. */
  Report reportOf(EmailName email) {
    Optional<Report> report =
        reports().stream()
            .filter(each -> email.equals(each.email))
            .findAny()
            .or(() -> cancellationBeforeItsPayment(email));
    Guarantee.NO_EMAIL_WITHOUT_COMMIT.require(report.isPresent(), email::toString);
    return report.orElseThrow();
  }

  /** Kabar mails it as that of an unpaid order. */
  private Optional<Report> cancellationBeforeItsPayment(EmailName email) {
    return reports().stream()
        .filter(each -> each.is(Report.Type.CANCELLATION) && each.possibleEmails().contains(email))
        .filter(each -> each.customer.all(Report.Type.PAYMENT).getFirst().outOfTurn)
        .findAny();
  }

  /** Includes that customer. */
  List<Customer> sharingAnAddressWith(Customer customer) {
    return customers.stream()
        .filter(each -> !Collections.disjoint(each.addresses(), customer.addresses()))
        .toList();
  }

  Customer newCustomer(boolean usesTable) {
    return newCustomer(usesTable, customers.size() % 3 != 2);
  }

  Customer newCustomer(boolean usesTable, boolean usesRevisions) {
    customers.add(new Customer("n" + customers.size(), usesTable, usesRevisions));
    customers.getLast().brand =
        Brands.EXISTING.get((customers.size() - 1) % Brands.EXISTING.size());
    return customers.getLast();
  }

  /** Begins another order with the current address of an earlier one. */
  Customer returning(Customer earlier) {
    Customer again = newCustomer(earlier.usesTable);
    again.firstAddress = earlier.address();
    return again;
  }

  /** The shop's queue holds the report back. A late payment states when it was made. */
  void delay(Report report) {
    report.state = State.DELAYED;
    report.outOfTurn = true;
    if (report.is(Report.Type.PAYMENT)) {
      report.body.put("paidAt", now());
    }
  }

  /** Limit: Kabar keeps a correction without an order only as long as its rejected report. */
  void noteForgottenCorrections() {
    Instant cutOff = clock.instant().minus(Retention.REJECTED_REPORT);
    for (Report failed : reports(State.FAILED_ROW)) {
      failed.forgotten |= failed.is(Report.Type.CORRECTION) && failed.listedAt.isBefore(cutOff);
    }
  }

  Report placeForCashOnDelivery(Customer customer) {
    return withCustomer(
        commit(
            customer,
            Report.Type.ORDER,
            "confirmation",
            "",
            Map.of("payLater", true, "orderedAt", now())));
  }

  Report pay(Customer customer) {
    return withCustomer(
        commit(customer, Report.Type.PAYMENT, "receipt", "", Map.of("paidAt", now())));
  }

  Report cancel(Customer customer) {
    String kind = customer.has(Report.Type.PAYMENT) ? "paid-cancellation" : "cancellation";
    return withRevision(
        commit(customer, Report.Type.CANCELLATION, kind, "", Map.of("cancelledAt", now())));
  }

  Report refund(Customer customer) {
    String reference = newReference(customer);
    return commit(
        customer,
        Report.Type.REFUND,
        "refund",
        reference,
        Map.of("reference", reference, "amount", Edits.nextRefund(customer), "refundedAt", now()));
  }

  /** Adds tracking to the latest parcel, or ships another if that one has it. */
  Report shipOrTrack(Customer customer) {
    List<Report> parcels = customer.all(Report.Type.SHIPMENT);
    if (parcels.isEmpty() || parcels.getLast().body.containsKey("trackingNumber")) {
      String reference = newReference(customer);
      return commit(
          customer,
          Report.Type.SHIPMENT,
          "shipment",
          reference,
          Map.of("reference", reference, "shippedAt", now()));
    }
    Report tracking =
        commit(
            customer,
            Report.Type.SHIPMENT,
            "tracking",
            parcels.getLast().text("reference"),
            parcels.getLast().body);
    tracking.body.put("trackingNumber", customer.marker() + "parcel");
    return tracking;
  }

  Report correct(Customer customer, String address) {
    return customer.add(
        Report.Type.CORRECTION,
        null,
        Map.of("orderNumber", customer.number, "customerEmail", address));
  }

  Report correct(Customer customer) {
    return correct(customer, newAddress(customer));
  }

  static String newAddress(Customer customer) {
    return customer.mailbox("v" + customer.addresses().size());
  }

  /** With a file. It is standalone if the customer has no order. */
  Report request(Customer customer, String kind) {
    var email = new EmailName(customer.number, kind, newReference(customer));
    Report report =
        customer.add(
            Report.Type.EMAIL,
            email,
            Map.of(
                "kind",
                kind,
                "key",
                email.toString(),
                "data",
                Map.of("email", email.toString(), "name", customer.marker() + "name"),
                "attachments",
                List.of(
                    Map.of(
                        "name",
                        customer.marker() + "file.txt",
                        "content",
                        Base64.getEncoder().encodeToString(customer.marker().getBytes(UTF_8))))));
    report.body.putAll(
        customer.hasOrder()
            ? Map.of("orderNumber", customer.number)
            : Map.of("to", customer.address()));
    return report;
  }

  Report requestForAnotherRecipient(Customer customer) {
    Report report = request(customer, "note");
    report.body.put("to", customer.mailbox("friend"));
    return report;
  }

  Report requestMisspeltKind(Customer customer) {
    return request(customer, Brands.MISSPELT_KIND);
  }

  /** The rows of every other customer omit their time. */
  private Report commit(
      Customer customer, Report.Type type, String kind, String reference, Map<String, ?> fields) {
    Report report = customer.add(type, new EmailName(customer.number, kind, reference), fields);
    report.body.put("orderNumber", customer.number);
    if (customer.usesTable && customers.indexOf(customer) % 2 == 1) {
      Report.TIMES.forEach(report.body::remove);
    }
    return report;
  }

  static Report withCustomer(Report report) {
    report.body.putAll(
        Map.of(
            "customerEmail",
            report.customer.address(),
            "customerName",
            report.customer.marker() + "name",
            "currency",
            "EUR"));
    report.takeCurrentTotal();
    return withRevision(report);
  }

  private static Report withRevision(Report report) {
    if (report.customer.usesRevisions) {
      report.body.put("revision", report.customer.reports.size());
    }
    return report;
  }

  private static String newReference(Customer customer) {
    return "r" + customer.reports.size();
  }

  private String now() {
    return clock.instant().toString();
  }
}
