package id.kabar.model;

import id.kabar.model.Report.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Checks, once the faults have ended, that each email is sent or that Kabar names it. */
final class Accounts {

  private final World world;
  private final Shop shop;
  private final Ledger ledger;
  private final Views views;
  private final Faults faults;
  private final Set<EmailName> discarded = new HashSet<>();
  private final Set<UUID> notReadAgain = new HashSet<>();

  Accounts(World world, Shop shop, Ledger ledger, Views views, Faults faults) {
    this.faults = faults;
    this.world = world;
    this.shop = shop;
    this.ledger = ledger;
    this.views = views;
  }

  void noteDiscarded(UUID email) {
    if (!ledger.isCopy(email)) {
      discarded.add(ledger.nameOf(email));
    }
  }

  /** Limit: Kafka is read again only after a restore that was declared or has lost a send. */
  void noteUndetectableRestore() {
    notReadAgain.addAll(world.relay.emails().keySet());
  }

  void check() {
    List<Object> waiting = new ArrayList<>(shop.reports(State.WAITING_ROW));
    ledger.waiting().forEach(id -> waiting.add(ledger.nameOf(id)));
    Guarantee.NOTHING_WAITS_FOREVER.require(waiting.isEmpty(), waiting::toString);

    JsonNode reconciliation = world.notificationService.get("/reconciliation");
    List<Report> missing = shop.reports().stream().filter(this::isMissing).toList();
    if (!missing.isEmpty()) {
      List<EmailName> listed =
          views.list("attention=true").stream()
              .map(Views::idOf)
              .filter(id -> !ledger.isCopy(id))
              .map(ledger::nameOf)
              .toList();
      for (Report report : missing) {
        Guarantee.MISSING_EMAIL_IS_NAMED.require(
            listed.contains(report.email) || isRejected(report, reconciliation), report::toString);
        Guarantee.NOTHING_WITHHELD_WITHOUT_FAULT.require(
            report.isRejected()
                || faults.mayHaveDelayed(report.email)
                || faults.hasLostItsFiles(report.email),
            () -> report + " waits for a person");
      }
    }
    checkBalance(reconciliation);
  }

  private boolean isMissing(Report report) {
    return report.email != null
        && world.provider.accepted(report.email).isEmpty()
        && !discarded.contains(report.email)
        && !report.customer.has(Report.Type.ERASURE)
        && hasTrace(report)
        && !isListedAsExpired(report)
        && !isSuperseded(report);
  }

  /** A paid order's cancellation resolves the rejected one from before its payment. */
  private static boolean isSuperseded(Report report) {
    return report.state == State.FAILED_ROW
        && report.isKind("cancellation")
        && report.customer.reports.stream()
            .anyMatch(each -> each.inKabar && each.isKind("paid-cancellation"));
  }

  /**
   * Limit: it is listed only as long as the ledger keeps it, and as discarded if a restored ledger
   * has learned of it from its row's outcome.
   */
  private boolean isListedAsExpired(Report report) {
    return Expiries.isExpired(report, world.time.instant())
        && (!isInBalance(report)
            || Stream.of("state=EXPIRED", "state=DISCARDED")
                .flatMap(state -> views.list(state).stream())
                .map(Views::idOf)
                .map(ledger::nameOf)
                .anyMatch(report.email::equals));
  }

  /** Limit: the balance reaches back as far as the ledger. */
  private boolean isInBalance(Report report) {
    return world
        .relay
        .firstEventAt(report.email)
        .isAfter(world.time.instant().minus(Retention.LEDGER));
  }

  /** A report whose done row survives counts as recorded, or as a failed row. */
  private boolean hasTrace(Report report) {
    return report.state == State.FAILED_ROW
        || hasEvent(report)
        || world.relay.eventsOf(report.email).stream()
            .anyMatch(
                id ->
                    (world.kafka.holds(id) && !notReadAgain.contains(id))
                        || ledger.hasRecordOf(id));
  }

  /** A row or added tracking of an erased order can be accepted without an event. */
  private static boolean hasEvent(Report report) {
    return report.email != null
        && report.state == State.RECORDED
        && !report.overtaken
        && (!report.isKind("paid-cancellation") || report.customer.hasInKabar(Report.Type.PAYMENT))
        && !(report.customer.has(Report.Type.ERASURE)
            && (report.customer.usesTable || report.email.kind().equals("tracking")));
  }

  /** Limit: once its rejected report is lost or pruned, only the balance counts a failed row. */
  private boolean isRejected(Report report, JsonNode reconciliation) {
    return report.state == State.FAILED_ROW
        ? report.listedAt.isBefore(world.time.instant().minus(Retention.REJECTED_REPORT))
            || isListedAsRejected(report, reconciliation)
        : report.state == State.OWED && isListedAsRejected(report, reconciliation);
  }

  private static boolean isListedAsRejected(Report report, JsonNode reconciliation) {
    return reconciliation
        .requiredAt("/rejectedReports/reports")
        .valueStream()
        .anyMatch(
            each ->
                each.path("orderNumber").asString("").equals(report.customer.number)
                    || each.path("reference")
                        .asString("")
                        .equals(report.email.kind() + "/" + report.email));
  }

  /** The bounds differ only by the events that were lost or erased. */
  private void checkBalance(JsonNode reconciliation) {
    JsonNode balance = reconciliation.required("balance");
    int expected = balance.required("expected").asInt();
    long events =
        shop.reports().stream().filter(Accounts::hasEvent).filter(this::isInBalance).count();
    Guarantee.BALANCE_IS_COMPLETE.require(
        expected >= events
            && expected <= world.relay.emails().size()
            && balance.required("missing").asInt() + balance.required("waiting").asInt() == 0
            && reconciliation.requiredAt("/shopOutbox/failed").asInt()
                == world
                    .shopDatabase
                    .jdbc()
                    .sql("select count(*) from kabar_outbox where status = 'failed'")
                    .query(Integer.class)
                    .single(),
        () -> events + " events against " + balance + reconciliation.path("shopOutbox"));
  }
}
