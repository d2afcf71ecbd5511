package id.kabar.model;

import id.kabar.model.Report.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** What the shop and an operator repeat after a restore of {@code orders}, or after an outage. */
final class Runbook {

  /** How the shop rebuilds its reports. */
  enum Source {
    /** It has kept each request. */
    LOG,
    /** From its orders, which have the current address and total. */
    ORDERS,
    /** The same, but it does not place an order again that has been paid since. */
    PAYMENTS
  }

  private final World world;
  private final Shop shop;
  private final Entrances entrances;
  private final Erasures erasures;

  Source source = Source.LOG;

  Runbook(World world, Shop shop, Entrances entrances, Erasures erasures) {
    this.world = world;
    this.shop = shop;
    this.entrances = entrances;
    this.erasures = erasures;
  }

  /**
   * The shop repeats its reports during a pause, and the operator answers "yes" to {@code kabar
   * reconcile --finish-restore}. Every unchecked period of the model begins at its start.
   */
  void repeatReportsAndFinishRestore(Operator operator, Restores restores) {
    boolean ownPause =
        !world.notificationService.get("/provider").required("manual").asString().equals("PAUSED");
    if (ownPause) {
      world
          .notificationService
          .post("/provider/pause", Map.of("reason", "restore"))
          .requireSuccess();
    }
    List<Report> owed = shop.reports(State.OWED);
    repeatReports(); // ends when Kabar has read the rows
    JsonNode ledger = world.notificationService.get("/reconciliation").required("ledger");
    if (!ledger.required("verified").asBoolean() || ledger.hasNonNull("lastRewindAt")) {
      restores.declareAgain(owed);
    }
    operator.acceptRestore();
    if (ownPause) {
      world.notificationService.post("/provider/resume", Map.of("reason", "done")).requireSuccess();
    }
  }

  void repeatReports() {
    List<Report> owed = new ArrayList<>(shop.reports(State.OWED));
    owed.removeIf(each -> each.email == null && each.type != Report.Type.REVISION);
    if (source == Source.PAYMENTS) {
      owed.sort(Comparator.comparing(each -> each.type != Report.Type.PAYMENT));
    }
    List<Customer> expired = shop.customers().stream().filter(this::hasExpiredCorrection).toList();
    for (Report report : owed) {
      world.advance(Duration.ofMillis(1));
      if (source != Source.LOG || expired.contains(report.customer)) {
        report.body.replace("customerEmail", report.customer.address());
        MimeMessages.readdress(report);
      }
      if (source != Source.LOG && report.body.containsKey("totalAmount")) {
        report.takeCurrentTotal();
      }
      if (source == Source.PAYMENTS
          && report.type == Report.Type.ORDER
          && report.customer.has(Report.Type.PAYMENT)) {
        report.state = State.ABANDONED;
      } else {
        report.repeated = true;
        entrances.report(report);
      }
    }
    entrances.readTable(); // first, because a row's email reaches Kabar only now
    owed.stream()
        .filter(each -> each.is(Report.Type.EMAIL) || hasRowThatFailedWithoutIt(each))
        .forEach(this::oweErasuresAfter);
  }

  /**
   * Limit: nothing connects a row to an erased customer while their order is lost. If it fails
   * then, it keeps its payload until the erasure is repeated, as the runbook requires.
   */
  private static boolean hasRowThatFailedWithoutIt(Report order) {
    return order.carriesOrder()
        && order.customer.reports.stream()
            .filter(each -> each.state == State.FAILED_ROW)
            .anyMatch(
                each ->
                    each.rejections.containsAll(
                        Set.of(RejectionCause.EARLY, RejectionCause.CUSTOMER_ERASED)));
  }

  /**
   * Limit: a recovered correction waits only 30 days for its lost order. After that, the shop must
   * use the corrected address, as the runbook requires.
   */
  private boolean hasExpiredCorrection(Customer customer) {
    Instant cutOff = world.time.instant().minus(Retention.CORRECTION_OF_UNKNOWN_ORDER);
    return !customer.hasOrderInKabar()
        && customer.all(Report.Type.CORRECTION).stream()
            .anyMatch(each -> each.inKabar && each.recoveredAt.isBefore(cutOff));
  }

  /**
   * Limit: a repeated email of an erased customer is stored until the erasure is repeated, even if
   * the erasure's row has expired since Kabar recovered it.
   */
  private void oweErasuresAfter(Report email) {
    Instant now = world.time.instant();
    email.customer.all(Report.Type.ERASURE).stream()
        .filter(each -> each.state == State.RECORDED)
        .filter(each -> each.isKeptAt(now) || (email.inKabar && each.keptSince.isBefore(now)))
        .forEach(each -> each.state = State.OWED);
  }

  void repeatCorrectionsAndErasures() {
    if (world.link.up) {
      shop.reports().stream().filter(each -> each.dismissalLost).forEach(this::repeatDismissal);
      shop.customers().forEach(this::repeatCorrections);
      for (Report erasure : shop.reports(State.OWED)) {
        if (erasure.isErasure() && erasures.isReady(erasure.customer)) {
          erasures.apply(erasure);
        }
      }
    }
  }

  /** Limit: a deleted row does not show that it was dismissed, so the address is in doubt again. */
  private void repeatDismissal(Report correction) {
    if (!correction.customer.hasOpenCorrection()) { // which has the same entry
      world
          .orderService
          .get("/rejected-reports")
          .required("reports")
          .valueStream()
          .filter(each -> each.required("kind").asString().equals("correction"))
          .filter(each -> each.path("orderNumber").asString("").equals(correction.customer.number))
          .map(each -> "/rejected-reports/" + each.required("id") + "/dismiss")
          .forEach(path -> world.orderService.post(path, Map.of()).requireSuccess());
      correction.dismissalLost = false;
    }
  }

  /** Limit: a request always applies, so the newest address must follow an older one again. */
  private void repeatCorrections(Customer customer) {
    List<Report> corrections = customer.all(Report.Type.CORRECTION);
    List<Report> owed = corrections.stream().filter(each -> each.state == State.OWED).toList();
    owed.forEach(this::post);
    owed.stream().filter(each -> each.inKabar).forEach(Runbook::oweErasureOfItsAddress);
    if (owed.stream().anyMatch(each -> each.inKabar) && !owed.contains(corrections.getLast())) {
      post(shop.correct(customer, customer.address()));
    }
  }

  /** A correction stores its address again, so the runbook has the erasure follow it. */
  private static void oweErasureOfItsAddress(Report correction) {
    correction.customer.all(Report.Type.ERASURE_OF_FORMER_ADDRESS).stream()
        .filter(each -> each.state == State.RECORDED)
        .filter(each -> each.text("address").equals(correction.address()))
        .forEach(each -> each.state = State.OWED);
  }

  private void post(Report correction) {
    world.advance(Duration.ofMillis(1));
    entrances.post(correction);
  }

  /** The shop never repeats the orders and standalone emails that were lost entirely. */
  void abandonLostOrders() {
    shop.customers().stream()
        .filter(customer -> customer.reports.stream().allMatch(each -> each.state == State.OWED))
        .forEach(customer -> customer.reports.forEach(each -> each.state = State.ABANDONED));
  }
}
