package id.kabar.model;

import static java.util.stream.Collectors.toMap;

import id.kabar.model.Faults.Fault;
import id.kabar.model.Report.State;
import id.kabar.model.RestorableDatabase.Backup;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/** Backups, and the ways in which a database returns to one. */
final class Restores {

  private final World world;
  private final Shop shop;
  private final Entrances entrances;
  private final Sender sender;
  private final Guarantees guarantees;

  private Backup orders;
  private Instant ordersBackedUpAt;
  private List<Report> inOrders;
  private List<Report> failedInOrders;
  private Map<Report, Instant> expiredInOrders;
  private Backup notifications;
  private long checkpoint;

  /** The corrections and erasures that notification-service had read at its backup. */
  private List<Report> inNotifications;

  private Set<EmailName> finishedAtBackup;
  private Set<EmailName> claimedAtBackup;

  private Instant restartedAt = Instant.MIN;
  private Instant restoredAt = Instant.MIN;

  /** What the latest restored backup had. */
  private long restoredCheckpoint;

  private Set<EmailName> restoredAsFinished = Set.of();

  Restores(World world, Shop shop, Entrances entrances, Sender sender, Guarantees guarantees) {
    this.world = world;
    this.shop = shop;
    this.entrances = entrances;
    this.sender = sender;
    this.guarantees = guarantees;
  }

  void backUpBoth() {
    backUpNotifications();
    backUpOrders();
  }

  void backUpOrders() {
    orders = world.orders.backup();
    ordersBackedUpAt = world.time.instant();
    inOrders = shop.reports().stream().filter(each -> each.inKabar).toList();
    failedInOrders =
        shop.reports().stream().filter(each -> each.isRejected() || each.dismissalLost).toList();
    expiredInOrders =
        inOrders.stream()
            .filter(Report::hasExpiredData)
            .collect(toMap(each -> each, each -> each.dataExpiredAt));
  }

  void backUpNotifications() {
    world.readCorrections();
    notifications = world.notifications.backup();
    checkpoint = sender.hasVerifiedAfter(restoredAt) ? world.kafka.read() : restoredCheckpoint;
    finishedAtBackup = guarantees.ledger.finished();
    claimedAtBackup = guarantees.ledger.claimed();
    inNotifications =
        shop.reports().stream()
            .filter(each -> world.link.up && each.isBindingAt(world.time.instant()))
            .toList();
  }

  void restoreOrders() {
    loseOrders();
    startOrderService();
  }

  private void startOrderService() {
    world.advance(Step.DURATION);
    entrances.readTableAndKeepHouse();
  }

  /** Limit: notification-service reads corrections every five seconds; the model lets it. */
  private void loseOrders() {
    world.link.up = true;
    world.readCorrections();
    replaceOrders(orders);
    for (Report report : shop.reports()) {
      report.listedAt = report.listedAt.isBefore(ordersBackedUpAt) ? report.listedAt : Instant.MIN;
      report.dataExpiredAt = expiredInOrders.get(report);
      report.dismissalLost =
          report.is(Report.Type.CORRECTION)
              && failedInOrders.contains(report)
              && entrances.isDismissed(report);
      if ((report.inKabar || report.interrupted) && !inOrders.contains(report)) {
        lose(report);
      }
    }
    oweMissedErasures();
    shop.noteForgottenCorrections(); // the reader polls before this step ends
    shop.customers().forEach(each -> each.rightAddress = Optional.empty());
    noteLostEvents();
  }

  /** Limit: a restore brings an expired standalone email back, so an operator erases it again. */
  private void oweMissedErasures() {
    for (Report erasure : shop.reports()) {
      if (erasure.missed && !erasure.customer.hasOnceExpired()) {
        erasure.missed = false;
        erasure.state = State.OWED;
      }
    }
  }

  private void lose(Report report) {
    if (report.isKeptAt(world.time.instant())) {
      report.recoveredAt = world.time.instant();
      return; // Kabar repeats it, and the runbook does not
    }
    report.keptSince = Instant.MAX;
    guarantees.faults.note(report, Fault.REPORT_LOST);
    if (report.inKabar && entrances.isInTable(report)) {
      guarantees.faults.note(report, Fault.ROW_RECOVERED);
    }
    if (report.state == State.RECORDED) {
      report.state = entrances.isInTable(report) ? State.WAITING_ROW : State.OWED;
    }
    report.lost = true;
    report.outOfTurn = true;
    report.inKabar = false;
  }

  void loseKafkaRecords() {
    world.kafka.dropRecords();
    noteLostEvents();
  }

  /** Call it only after a loss: at other times, a missing event is Kabar's fault. */
  void noteLostEvents() {
    Set<UUID> lost = new HashSet<>(world.relay.emails().keySet());
    List.of(world.relay.unpublished(), world.kafka.unread(), guarantees.ledger.received())
        .forEach(kept -> kept.forEach(lost::remove));
    lost.forEach(id -> guarantees.faults.note(world.relay.emails().get(id), Fault.EVENT_LOST));
  }

  void restartDatabase() {
    world.notifications.changeServer();
    restartedAt = world.time.instant();
  }

  /** Until the ledger is verified, a restart or restore also affects the newer events. */
  void noteAffectedEmails() {
    boolean rewound =
        !sender.hasVerifiedAfter(restoredAt) && world.kafka.read() > restoredCheckpoint;
    if (rewound || !sender.hasVerifiedAfter(restartedAt)) {
      world
          .relay
          .emails()
          .values()
          .forEach(each -> guarantees.faults.note(each, Fault.DATABASE_RESTARTED));
    }
    if (rewound) {
      noteLostFromLedger(world.kafka.checkpointAt(), _ -> false);
    }
  }

  /** Notes the unfinished emails whose event existed, or whose row had been read, at that time. */
  private void noteLostFromLedger(Instant time, Predicate<Report> also) {
    for (Report report : shop.reports()) {
      for (EmailName email : report.possibleEmails()) {
        if (!restoredAsFinished.contains(email)
            && (!world.relay.firstEventAt(email).isAfter(time)
                || !report.polledAt.isAfter(time)
                || also.test(report))) {
          guarantees.faults.note(email, Fault.LEDGER_LOST);
        }
      }
      // Limit: if a cancellation has overtaken a late payment, the payment's report causes its
      // email.
      if (report.is(Report.Type.PAYMENT) && report.state == State.DELAYED && also.test(report)) {
        report.customer.reports.stream()
            .filter(each -> each.isKind("paid-cancellation") && each.state != State.DELAYED)
            .forEach(each -> guarantees.faults.note(each.email, Fault.LEDGER_LOST));
      }
    }
  }

  void returnToOriginal() {
    if (world.kafka.read() == checkpoint) {
      guarantees.accounts.noteUndetectableRestore();
    }
    loseNotifications();
  }

  /** Limit: a correction or erasure that both databases have lost must be repeated. */
  private void loseNotifications() {
    world.notifications.returnTo(notifications);
    guarantees.duplicates.noteLedgerLost();
    guarantees.attention.noteLedgerLost();
    guarantees.resends.noteLedgerLost();
    shop.reports().stream()
        .filter(
            each ->
                each.email == null
                    && (each.lost || isClosedByLostErasure(each))
                    && (each.state == State.OWED || each.state == State.ABANDONED)
                    && !inNotifications.contains(each))
        .forEach(Report::unbind);
    shop.customers().forEach(each -> each.rightAddress = Optional.empty());
    restoredAt = world.time.instant();
    restoredCheckpoint = checkpoint;
    restoredAsFinished = finishedAtBackup;
    claimedAtBackup.forEach(each -> guarantees.faults.note(each, Fault.CALL_INTERRUPTED));
    noteLostEvents();
    noteAffectedEmails();
  }

  /** The erasure has removed the row's payload, so nothing has its address any more. */
  private static boolean isClosedByLostErasure(Report correction) {
    return correction.state == State.ABANDONED
        && correction.customer.all(Report.Type.ERASURE).stream()
            .anyMatch(each -> each.lost && each.state == State.OWED);
  }

  void failOver() {
    returnToOriginal();
    restartDatabase();
  }

  void failOverBoth() {
    loseOrders();
    failOver();
    startOrderService();
  }

  /** In between, notification-service only reads the list, and has forgotten its recent entries. */
  void failOverBothAndRecoverOrders() {
    sender.finishClaims();
    Backup newer = world.orders.backup();
    world.link.up = true;
    replaceOrders(orders);
    failOver();
    sender.restart();
    world.advance(Duration.ofMinutes(3));
    world.readCorrections();
    replaceOrders(newer);
    startOrderService();
  }

  private void replaceOrders(Backup backup) {
    world.orders.returnTo(backup);
    world.orders.changeServer();
    world.orderService.crash();
  }

  /** What {@code kabar restore} does, with its statements. */
  void restoreBoth() {
    loseOrders();
    loseNotifications();
    restartDatabase();
    // Limit: after a declared restore, a report with an earlier time is in doubt even if it is new.
    noteLostFromLedger(world.time.instant(), Report::isDated);
    world
        .orders
        .jdbc()
        .sql(
            "insert into outbox_audit (operator, action, selected, count) values ('model', 'restore', ?, 0)")
        .param(VirtualTime.START.toString())
        .update();
    world.notifications.jdbc().sql("select declare_restore()").query().singleRow();
    guarantees.duplicates.noteRestoreDeclared();
    guarantees.attention.noteRestoreDeclared();
    sender.restart();
    startOrderService();
    world.relay.publish();
    noteAffectedEmails();
    sender.verify();
  }

  /** The second declaration, which covers the reports that were owed before the shop's repeats. */
  void declareAgain(List<Report> owed) {
    world.advance(Step.DURATION);
    // The relay has not seen the events of the repeated reports yet.
    noteLostFromLedger(
        world.time.instant(), each -> each.isDated() || (owed.contains(each) && each.inKabar));
    world.notificationService.post("/provider/declare-restore", Map.of()).requireSuccess();
    owed.stream()
        .filter(each -> each.email != null && each.state == State.RECORDED)
        .forEach(each -> guarantees.duplicates.noteRepeatedBeforeDeclaration(each.email));
    sender.verify();
  }

  void loseServer() {
    world.kafka.replace();
    restoreBoth();
  }

  void move() {
    sender.verify();
    sender.finishClaims();
    world.orders.changeServer();
    restartDatabase();
    world.notifications.jdbc().sql("update ledger_checkpoint set server = 'moved'").update();
    world.kafka.replace();
    noteLostEvents();
    sender.restart();
    sender.verify();
  }
}
