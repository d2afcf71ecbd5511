package id.kabar.model;

import id.kabar.model.Faults.Fault;
import id.kabar.model.Report.State;
import id.kabar.model.SimulatedProvider.Message;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Checks the outcome {@code attention} in the shop's table, and what a restore does with it. */
final class Attention {

  private static final String ROWS =
      """
      select id, coalesce(outcome not like 'attention %', false) as finished,
             cast(split_part(outcome, ' ', 2) as uuid) as event_id, nullif(split_part(outcome, ' ', 3), '') as reason
      from kabar_outbox
      """;

  /** Only {@code attention} has a reason. */
  private record Row(long id, boolean finished, UUID eventId, String reason) {}

  private final World world;
  private final Shop shop;
  private final Ledger ledger;
  private final Views views;
  private final Faults faults;
  private final Set<Long> finished = new HashSet<>();

  /** The emails that needed a person at the latest restore, if that was declared. */
  private List<UUID> leftToPerson = List.of();

  private Instant restoredAt = Instant.MIN;

  Attention(World world, Shop shop, Ledger ledger, Views views, Faults faults) {
    this.world = world;
    this.shop = shop;
    this.ledger = ledger;
    this.views = views;
    this.faults = faults;
  }

  /** Limit: a row may be stale, so its email is in doubt even if nothing has been sent since. */
  void noteLedgerLost() {
    marked().forEach(row -> faults.note(ledger.nameOf(row.eventId()), Fault.LEDGER_LOST));
    leftToPerson = List.of();
  }

  void noteRestoreDeclared() {
    leftToPerson = marked().stream().map(Row::eventId).toList();
    restoredAt = world.time.instant();
  }

  void check(Message message) {
    Guarantee.RESTORE_LEAVES_EMAIL_TO_PERSON.require(
        !leftToPerson.contains(message.key())
            || ledgerHas(
                "dead_letter where event_id = ? and replays > 0 and replayed_at >= cast(? as timestamptz)",
                message.key(),
                restoredAt.toString()),
        () -> message.email() + " was sent without a replay");
  }

  void checkAfterStep() {
    for (Row row : rows()) {
      if (row.finished()) {
        finished.add(row.id());
      } else {
        Guarantee.FINISHED_OUTCOME_STAYS.require(!finished.contains(row.id()), row::toString);
      }
    }
  }

  void checkAfterRecovery() {
    List<Row> open = rows().stream().filter(row -> !row.finished()).toList();
    if (!open.isEmpty()) {
      List<UUID> listed = views.list("attention=true").stream().map(Views::idOf).toList();
      for (Row row : open) {
        if (row.reason() == null) {
          checkUnmarked(row, listed);
        } else {
          checkMarked(row, listed);
        }
      }
    }
  }

  private void checkMarked(Row row, List<UUID> listed) {
    Guarantee.ROW_SHOWS_NEED_FOR_PERSON.require(
        listed.contains(row.eventId())
            || hasFailedInRecovery(row)
            || listed.stream().anyMatch(each -> ledger.isResendOf(each, row.eventId())),
        () -> "the support page does not list " + row);
    Guarantee.ROW_SHOWS_NEED_FOR_PERSON.require(
        row.reason().equals("OUTCOME_UNKNOWN") || !world.provider.hasAccepted(row.eventId()),
        () -> "the provider has accepted " + row);
  }

  /** Such a row needs a person as a failed row, which {@link Accounts} checks. */
  private boolean hasFailedInRecovery(Row row) {
    return shop.reports(State.FAILED_ROW).stream()
        .anyMatch(each -> each.row == row.id() && each.lost && !each.inKabar);
  }

  private void checkUnmarked(Row row, List<UUID> listed) {
    for (Report report : shop.reports(State.RECORDED)) {
      if (report.firstRow == row.id() && report.email != null && !report.overtaken) {
        var events = world.relay.eventsOf(report.email);
        Guarantee.ROW_SHOWS_NEED_FOR_PERSON.require(
            events.isEmpty() || !listed.containsAll(events), () -> report + " has no outcome");
      }
    }
  }

  private List<Row> marked() {
    return rows().stream().filter(row -> row.reason() != null).toList();
  }

  private List<Row> rows() {
    return world.variant().tableKeepsHistory()
        ? world.shopDatabase.jdbc().sql(ROWS).query(Row.class).list()
        : List.of();
  }

  private boolean ledgerHas(String rows, Object... parameters) {
    return world
        .notifications
        .jdbc()
        .sql("select exists (select from " + rows + ")")
        .params(parameters)
        .query(Boolean.class)
        .single();
  }
}
