package id.kabar.model;

import id.kabar.model.Report.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A customer with one order or one standalone email, as the shop knows them. */
final class Customer {

  /** Also the order's number. */
  final String number;

  final boolean usesTable;

  /** Otherwise the order never changes, and is cancelled by its id. */
  final boolean usesRevisions;

  /** Empty for the default brand. */
  String brand = "";

  final List<Report> reports = new ArrayList<>();

  /** The one-off addresses to which support has sent an email. */
  final Map<String, EmailName> redirects = new LinkedHashMap<>();

  /** The latest of them for a standalone email, unless a restore has followed. */
  Optional<String> rightAddress = Optional.empty();

  /** Whether a fault justifies an unknown outcome. */
  boolean inDoubt;

  /** Whether a rejection, a bounce or a failed row justifies that an email waits for a person. */
  boolean hadFailure;

  Customer(String number, boolean usesTable, boolean usesRevisions) {
    this.usesRevisions = usesRevisions;
    this.number = number;
    this.usesTable = usesTable;
  }

  /** Starts all their personal data: addresses, name and files. */
  String marker() {
    return "person-" + number + "-";
  }

  String mailbox(String name) {
    return marker() + name + "@example.com";
  }

  /** The first address, and that of each correction. */
  List<String> addresses() {
    return Stream.concat(
            Stream.of(mailbox("v0")),
            all(Report.Type.CORRECTION).stream().map(each -> each.text("customerEmail")))
        .toList();
  }

  String address() {
    return addresses().getLast();
  }

  /** The latest replaced address that was not erased. */
  Optional<String> formerAddress() {
    List<String> erased =
        all(Report.Type.ERASURE_OF_FORMER_ADDRESS).stream()
            .map(each -> each.text("address"))
            .toList();
    return addresses().reversed().stream()
        .filter(each -> !each.equals(address()) && !erased.contains(each))
        .findFirst();
  }

  Report add(Report.Type type, EmailName email, Map<String, ?> body) {
    reports.add(new Report(this, type, email, body));
    return reports.getLast();
  }

  List<Report> all(Report.Type type) {
    return reports.stream().filter(each -> each.type == type).toList();
  }

  boolean has(Report.Type type) {
    return !all(type).isEmpty();
  }

  boolean hasOrder() {
    return has(Report.Type.ORDER) || has(Report.Type.PAYMENT);
  }

  /** False if Kabar can tell after a restore that it has never seen any of their reports. */
  boolean mayHaveBeenMailed() {
    return !usesTable
        || reports.stream().anyMatch(each -> each.isDated() || !each.polledAt.equals(Instant.MAX));
  }

  boolean isUnpaid() {
    return has(Report.Type.ORDER) && !has(Report.Type.PAYMENT) && !has(Report.Type.CANCELLATION);
  }

  boolean isCorrectable() {
    return hasOrder() && !has(Report.Type.ERASURE);
  }

  /** Whether Kabar has all that the shop has reported. Limit: an erasure reaches no row. */
  boolean isRecorded() {
    return reports.stream().allMatch(each -> each.state == State.RECORDED || each.isErasure());
  }

  @Override
  public String toString() {
    return number;
  }
}
