package id.kabar.model;

import id.kabar.model.Report.State;
import id.kabar.model.RestorableDatabase.Backup;
import java.util.List;
import java.util.Optional;

/** Backups, and the ways in which a database returns to one. */
final class Restores {

  private final World world;
  private final Shop shop;
  private final Entrances entrances;
  private final Sender sender;
  private final Guarantees guarantees;

  private Backup orders;
  private List<Report> inOrders;
  private Backup notifications;
  private long checkpoint;

  /** The corrections and erasures that notification-service had read at its backup. */
  private List<Report> inNotifications;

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
    inOrders = shop.reports(State.RECORDED);
  }

  void backUpNotifications() {
    world.readCorrections();
    notifications = world.notifications.backup();
    checkpoint = world.kafka.read();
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
    world.orders.returnTo(orders);
    world.orders.changeServer();
    world.orderService.crash();
    for (Report report : shop.reports()) {
      if (!inOrders.contains(report)) {
        report.lost = true;
        report.customer.inDoubt |= report.customer.mayHaveBeenMailed();
        if (report.state == State.RECORDED) {
          report.state = entrances.isInTable(report) ? State.WAITING_ROW : State.OWED;
        }
      }
    }
    shop.customers().forEach(each -> each.rightAddress = Optional.empty());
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
    shop.reports().stream()
        .filter(
            each ->
                each.email == null
                    && each.lost
                    && (each.state == State.OWED || each.state == State.ABANDONED)
                    && !inNotifications.contains(each))
        .forEach(Report::unbind);
    for (Customer customer : shop.customers()) {
      customer.inDoubt |= customer.mayHaveBeenMailed();
      customer.rightAddress = Optional.empty();
    }
  }

  void failOver() {
    returnToOriginal();
    world.notifications.changeServer();
  }

  void failOverBoth() {
    loseOrders();
    failOver();
    startOrderService();
  }

  /** What {@code kabar restore} does. */
  void restoreBoth() {
    loseOrders();
    loseNotifications();
    world.notifications.changeServer();
    world
        .orders
        .jdbc()
        .sql(
            "insert into outbox_audit (operator, action, selected, count) values ('model', 'restore', ?, 0)")
        .param(VirtualTime.START.toString())
        .update();
    world.notifications.jdbc().sql("select declare_restore()").query().singleRow();
    guarantees.duplicates.noteRestoreDeclared();
    sender.restart();
    startOrderService();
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
    world.notifications.changeServer();
    world.notifications.jdbc().sql("update ledger_checkpoint set server = 'moved'").update();
    world.kafka.replace();
    sender.restart();
    sender.verify();
  }
}
