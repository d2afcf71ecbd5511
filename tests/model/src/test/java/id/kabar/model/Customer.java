package id.kabar.model;

import id.kabar.model.Report.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A customer as the shop knows them in one order or one standalone email. A returning customer has
 * one for each order, and only the address connects them.
 */
final class Customer {

  /** Also the order's number. */
  final String number;

  final boolean usesTable;

  /** Otherwise the order never changes. */
  final boolean usesRevisions;

  String firstAddress;

  /** Empty for the default brand. */
  String brand = "";

  final List<Report> reports = new ArrayList<>();

  /** The one-off addresses to which support has sent an email. */
  final Map<String, EmailName> redirects = new LinkedHashMap<>();

  /** The latest of them for a standalone email, unless a restore has followed. */
  Optional<String> rightAddress = Optional.empty();

  /** Whether another customer's payment under this number has failed. */
  boolean disputed;

  /** Whether the shop reports nothing more about them. */
  boolean closed;

  Customer(String number, boolean usesTable, boolean usesRevisions) {
    this.usesRevisions = usesRevisions;
    this.number = number;
    this.usesTable = usesTable;
    this.firstAddress = mailbox("v0");
  }

  /** Starts their personal data other than addresses: names, notes and files. */
  String marker() {
    return "person-" + number + "-";
  }

  String mailbox(String name) {
    return number + "-" + name + "@example.com";
  }

  /** The first address, and that of each correction. */
  List<String> addresses() {
    return Stream.concat(
            Stream.of(firstAddress), all(Report.Type.CORRECTION).stream().map(Report::address))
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

  /** Those that the order in Kabar has or has had. */
  List<String> addressesInKabar() {
    return reports.stream()
        .filter(each -> each.inKabar && each.setsAddress())
        .map(Report::address)
        .toList();
  }

  /** Whether their order or standalone email has expired, and no correction has followed. */
  boolean isExpired() {
    return hasOnceExpired() && latestCorrectionInKabar().map(Report::hasExpiredData).orElse(true);
  }

  boolean isExpiredStandaloneEmail() {
    return !hasOrder() && isExpired();
  }

  boolean hasOnceExpired() {
    return reports.stream()
        .anyMatch(each -> each.hasExpiredData() && (each.carriesOrder() || !hasOrder()));
  }

  Optional<Report> latestCorrectionInKabar() {
    return all(Report.Type.CORRECTION).reversed().stream().filter(each -> each.inKabar).findFirst();
  }

  boolean mayBeErased() {
    return all(Report.Type.ERASURE).stream().anyMatch(each -> !each.missed);
  }

  boolean hasErasedInKabar(String formerAddress) {
    return all(Report.Type.ERASURE_OF_FORMER_ADDRESS).stream()
        .anyMatch(each -> each.inKabar && each.text("address").equals(formerAddress));
  }

  /** Whether a correction has failed, and no later one has resolved that. */
  boolean hasOpenCorrection() {
    for (Report correction : all(Report.Type.CORRECTION).reversed()) {
      boolean onlyEarly = correction.rejections.equals(Set.of(RejectionCause.EARLY));
      if (correction.isOpenRow() && onlyEarly) {
        return correction.forgotten || mayBeMistyped(correction);
      }
      if (correction.inKabar) {
        return false;
      }
      if (correction.isOpenRow() && (correction.invalid || correction.isRejected())) {
        return true;
      }
    }
    return false;
  }

  /** Limit: an order that arrives after max-wait must name the address of its correction. */
  private boolean mayBeMistyped(Report correction) {
    return reports.stream()
        .anyMatch(each -> each.carriesOrder() && !each.address().equals(correction.address()));
  }

  /** The same, or a restore has lost its dismissal, the latest correction or an erasure. */
  boolean isAddressInDoubt() {
    return hasOpenCorrection()
        || reports.stream().anyMatch(each -> each.dismissalLost)
        || reports.reversed().stream()
            .filter(each -> each.is(Report.Type.CORRECTION, Report.Type.ERASURE))
            .takeWhile(each -> !each.inKabar)
            .anyMatch(each -> each.lost);
  }

  /** Limit: Kabar cannot block an erased order that it never had, so the shop drops that order. */
  void close() {
    closed = true;
    reports.stream()
        .filter(each -> each.state == State.DELAYED || each.state == State.OWED)
        .forEach(each -> each.state = State.ABANDONED);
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

  boolean hasInKabar(Report.Type type) {
    return all(type).stream().anyMatch(each -> each.inKabar);
  }

  boolean hasOrderInKabar() {
    return reports.stream().anyMatch(each -> each.inKabar && each.carriesOrder());
  }

  /** Whether the shop has corrected or cancelled an order that it reports only when it is paid. */
  boolean hasUnreportedOrder() {
    return !hasOrder() && (has(Report.Type.CORRECTION) || has(Report.Type.CANCELLATION));
  }

  boolean hasOrder() {
    return has(Report.Type.ORDER) || has(Report.Type.PAYMENT);
  }

  boolean hasOpenRow() {
    return reports.stream().anyMatch(Report::isOpenRow);
  }

  boolean hasLateReport() {
    return reports.stream().anyMatch(each -> each.state == State.DELAYED);
  }

  boolean isUnpaid() {
    return has(Report.Type.ORDER) && !has(Report.Type.PAYMENT) && !has(Report.Type.CANCELLATION);
  }

  boolean isCorrectable() {
    return (hasOrder() || hasUnreportedOrder()) && !has(Report.Type.ERASURE);
  }

  /** Whether Kabar has all that the shop has reported. */
  boolean isRecorded() {
    return reports.stream().allMatch(each -> each.state == State.RECORDED || each.isErasure());
  }

  @Override
  public String toString() {
    return number;
  }
}
