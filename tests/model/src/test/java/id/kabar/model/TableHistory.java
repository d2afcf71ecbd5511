package id.kabar.model;

import id.kabar.model.Report.State;
import id.kabar.orders.shopoutbox.reading.GivenReader;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** What Kabar keeps in the shop's table: the outcomes of emails, and requested changes. */
final class TableHistory {

  private static final String OUTCOMES =
      """
      select id, split_part(outcome, ' ', 1) as kind, cast(split_part(outcome, ' ', 2) as uuid) as event_id
      from kabar_outbox
      where outcome not like 'attention %'
      """;

  private record Outcome(long id, String kind, UUID eventId) {}

  private final World world;
  private final Shop shop;
  private final Ledger ledger;
  private final Resends resends;

  TableHistory(World world, Shop shop, Ledger ledger, Resends resends) {
    this.world = world;
    this.shop = shop;
    this.ledger = ledger;
    this.resends = resends;
  }

  /** What both services do every second. */
  void update() {
    readOutcomes();
    world.notificationService.runScheduled("FinishedEmails");
    world.notificationService.runScheduled("AttentionOutcomes");
    if (world.link.up) {
      world.orderService.runScheduled("RowOutcomes");
      resends.noteTableUpdated();
      GivenReader.writeChanges(world.orderService.beans());
      for (Report report : shop.reports(State.RECORDED)) {
        if (world.variant().tableKeepsHistory()
            && report.isRequestedChange()
            && report.keptSince.equals(Instant.MAX)) {
          report.keptSince = world.time.instant();
        }
      }
    }
  }

  void readOutcomes() {
    world.notificationService.runScheduled("RestoredOutcomes");
  }

  /** Call it once the faults have ended. */
  void check() {
    if (!world.variant().tableKeepsHistory()) {
      return;
    }
    List<Outcome> outcomes = world.shopDatabase.jdbc().sql(OUTCOMES).query(Outcome.class).list();
    for (Outcome outcome : outcomes) {
      Guarantee.ROW_HAS_ITS_OUTCOME.require(
          List.of("sent", "failed").contains(outcome.kind())
                  == ledger.countsAsSent(outcome.eventId())
              || ledger.mayHaveBeenSent(outcome.eventId()),
          () -> ledger.nameOf(outcome.eventId()) + " has the wrong " + outcome);
      Guarantee.NO_DOUBT_DESPITE_OUTCOME.require(
          !ledger.hasUnknownOutcome(outcome.eventId()),
          () -> ledger.nameOf(outcome.eventId()) + " is unknown despite " + outcome);
    }
    for (Report report : shop.reports(State.RECORDED)) {
      Guarantee.ROW_HAS_ITS_OUTCOME.require(
          !needsOutcome(report) || outcomes.stream().anyMatch(each -> each.id() == report.firstRow),
          report::toString);
    }
  }

  /** Limit: a fault may leave a row without its outcome, which then proves nothing. */
  private boolean needsOutcome(Report report) {
    return report.row != 0
        && report.email != null
        && report.customer.reports.stream().noneMatch(each -> each.outOfTurn)
        && !report.overtaken
        && report.insertedAt.isAfter(world.time.instant().minus(Retention.DONE_ROW))
        && ledger.wasSentWithoutFault(report.email);
  }
}
