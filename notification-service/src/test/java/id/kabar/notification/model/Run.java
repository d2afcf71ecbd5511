package id.kabar.notification.model;

import id.kabar.notification.erasure.GivenErasures;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.kafka.NewEmails;
import id.kabar.notification.model.RestorableDatabase.Backup;
import id.kabar.notification.model.SimulatedProvider.Message;
import id.kabar.notification.model.SimulatedProvider.Response;
import id.kabar.notification.model.SimulatedShop.Order;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.reconciliation.GivenReconciliation;
import id.kabar.notification.sending.GivenSending;
import id.kabar.notification.webhooks.GivenReports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Applies one sequence of steps to an empty world, and checks the guarantees after each. */
final class Run {

  /** Longer than the permitted clock skew, so that "before" and "after" are unambiguous. */
  private static final Duration STEP = Duration.ofSeconds(3);

  /** What happens once the faults have ended. Claims and leases expire in the hour. */
  private static final List<Step> RECOVERY =
      Sequences.parse("SEND VERIFY REPEAT_LOST_ORDERS SEND WAIT_AN_HOUR RECONCILE RECONCILE");

  /** Each round sends at least the next email of every order. */
  private static final int MAX_ROUNDS = 20;

  private final World world;
  private final Guarantees guarantees;
  private final GivenSending sending;
  private final GivenReconciliation reconciliation;
  private final List<ClaimedEmail> claimed = new ArrayList<>();

  private Backup backup;

  private Run(World world) {
    this.world = world;
    this.guarantees = new Guarantees(world);
    this.sending = new GivenSending(world.service.beans());
    this.reconciliation = new GivenReconciliation(world.service.beans());
  }

  /** Returns the first violated guarantee, or the first error of the service. */
  static Optional<Throwable> failureOf(World world, boolean idempotencyKeys, List<Step> steps) {
    world.reset(idempotencyKeys);
    try {
      new Run(world).apply(steps);
      return Optional.empty();
    } catch (Exception | AssertionError failure) {
      return Optional.of(failure);
    }
  }

  private void apply(List<Step> steps) throws Exception {
    restart();
    apply(new Step(Action.VERIFY, 0));
    backup = world.database.backup();
    for (Step step : steps) {
      apply(step);
    }
    recover();
  }

  private void recover() throws Exception {
    for (Step step : RECOVERY) {
      apply(step);
    }
    for (int round = 0; round < MAX_ROUNDS && guarantees.emailsAreWaiting(); round++) {
      apply(new Step(Action.WAIT_AN_HOUR, 0));
      apply(new Step(Action.SEND, 0));
    }
    apply(new Step(Action.RECONCILE, 0));
    GivenErasures.reapply(world.service.beans());
    guarantees.checkAfterRecovery();
  }

  private void apply(Step step) throws Exception {
    world.advance(STEP);
    Order order = pick(step);
    switch (step.action()) {
      case PAY -> world.shop.pay();
      case QUEUE -> queue();
      case QUEUE_AND_BACK_UP -> {
        queue();
        backup = world.database.backup();
      }
      case RECEIVE -> receive();
      case CLAIM -> claim();
      case SEND -> send(Response.ACCEPT);
      case SEND_AND_BE_REJECTED -> send(Response.REJECT);
      case SEND_AND_LOSE_RESPONSE -> send(Response.LOST);
      case SEND_AND_CRASH -> sendAndCrash();
      case VERIFY -> verify();
      case BEGIN_TO_VERIFY -> reconciliation.verify();
      case RECONCILE -> reconciliation.reconcile();
      case RECOVER -> recover();
      case BACK_UP -> backup = world.database.backup();
      case CRASH -> restart();
      case RESTART_DATABASE -> world.database.changeServer();
      case FAIL_OVER -> restore();
      case RESTORE -> {
        restore();
        restart();
      }
      case FAIL_OVER_BOTH -> {
        restore();
        world.shop.lose(step.target() + 1);
      }
      case RETURN_TO_ORIGINAL -> world.database.returnTo(backup);
      case RESTART_ON_ORIGINAL -> {
        world.database.returnTo(backup);
        restart();
      }
      case MOVE -> move();
      case REDELIVER -> world.kafka.rewind();
      case LOSE_KAFKA_RECORDS -> world.kafka.dropRecords();
      case LOSE_ORDERS -> world.shop.lose(step.target() + 1);
      case REPEAT_LOST_ORDERS -> world.shop.repeatLost();
      case REPORT_DELIVERY -> report(step.target(), ReportKind.DELIVERED);
      case REPORT_FAILURE -> report(step.target(), ReportKind.FAILED);
      case REPORT_BOUNCE -> report(step.target(), ReportKind.BOUNCED);
      case REPLAY -> world.service.post("/dead-letters/replay", Map.of());
      case FORCE_REPLAY -> {
        guarantees.permitForcedReplay();
        world.service.post("/dead-letters/replay", Map.of("force", true, "reason", "checked"));
      }
      case DISCARD -> world.service.post("/dead-letters/discard", Map.of("reason", "not needed"));
      case WAIT_AN_HOUR -> pass(Duration.ofHours(1));
      case WAIT_A_DAY -> pass(Duration.ofHours(25));
      case REFUND, REPORT_OF_ANOTHER_INSTALLATION, RESEND, CORRECT, CORRECT_AND_RESEND, ERASE -> {
        if (order != null) {
          apply(step.action(), order);
        }
      }
    }
    reconciliation.copyCheckpoint();
    guarantees.checkAfter(step);
  }

  /**
   * Counts from the latest order; an erasure from the oldest unsent one, which a backup may have.
   */
  private Order pick(Step step) {
    List<Order> orders = world.shop.known().filter(order -> !order.erased).toList().reversed();
    List<Order> unsent =
        orders.stream().filter(order -> world.messagesOf(order).isEmpty()).toList();
    List<Order> candidates =
        step.action() == Action.ERASE && !unsent.isEmpty() ? unsent.reversed() : orders;
    return candidates.isEmpty() ? null : candidates.get(step.target() % candidates.size());
  }

  private void apply(Action action, Order order) throws Exception {
    switch (action) {
      case REFUND -> world.shop.addEvent(order);
      case REPORT_OF_ANOTHER_INSTALLATION -> {
        guarantees.noteForeignReport(order.events.getLast());
        report("staging-" + world.time.millis(), order.events.getLast().id(), ReportKind.DELIVERED);
      }
      case RESEND -> resend(order, Map.of("reason", "requested"));
      case CORRECT -> world.shop.correct(order);
      case CORRECT_AND_RESEND -> {
        String next =
            "order%d-v%d@example.com".formatted(order.number, order.corrections.size() + 1);
        resend(order, Map.of("reason", "typo", "to", next, "correctAddress", true));
      }
      case ERASE -> {
        order.erased = true;
        world.service.post(
            "/erasures",
            Map.of("addresses", List.of(order.typedAddress()), "orders", List.of(order.id)));
      }
      default -> throw new IllegalArgumentException(action + " has no order");
    }
  }

  private void queue() {
    world.shop.pay();
    receive();
  }

  private void receive() {
    NewEmails reader = world.service.beans().getBean(NewEmails.class);
    List<NewEmail> emails =
        world.kafka.poll().stream().flatMap(record -> reader.of(record).stream()).toList();
    if (!emails.isEmpty()) {
      sending.enqueue(emails);
    }
  }

  private void claim() {
    receive();
    claimed.addAll(sending.claim());
  }

  /** Sends everything that is due. The response applies to the first call. */
  private void send(Response response) {
    world.provider.respond(response);
    for (claim(); !claimed.isEmpty(); claimed.addAll(sending.claim())) {
      finishClaims();
    }
    world.provider.respond(Response.ACCEPT);
  }

  private void finishClaims() {
    claimed.forEach(sending::send);
    claimed.clear();
  }

  /** The database keeps the state that it had during the call. */
  private void sendAndCrash() {
    claim();
    if (!claimed.isEmpty()) {
      List<Backup> duringCall = new ArrayList<>();
      world.provider.duringCalls(() -> duringCall.add(world.database.backup()));
      sending.send(claimed.getFirst());
      world.provider.duringCalls(() -> {});
      duringCall.forEach(world.database::returnTo);
      guarantees.noteCheckpointNotCopied(claimed.getFirst().eventId());
    }
    restart();
  }

  private void restart() {
    claimed.clear();
    world.service.crash();
    reconciliation.start();
  }

  /** On a new server, the first poll only starts a grace period. */
  private void verify() {
    reconciliation.verify();
    world.advance(STEP);
    reconciliation.verify();
  }

  private void restore() {
    world.database.returnTo(backup);
    world.database.changeServer();
  }

  private void move() {
    verify();
    finishClaims();
    world.database.changeServer();
    world.database.jdbc().sql("update ledger_checkpoint set server = 'moved'").update();
    world.kafka.dropRecords();
    world.kafka.write(0);
    restart();
    verify();
  }

  /** An instance makes no call after its claim has expired, so it finishes its claims first. */
  private void pass(Duration time) {
    finishClaims();
    reconciliation.copyCheckpoint();
    world.advance(time);
  }

  private void report(int target, ReportKind kind) {
    List<Message> messages = world.provider.accepted().reversed();
    if (!messages.isEmpty()) {
      Message message = messages.get(target % messages.size());
      if (kind != ReportKind.DELIVERED) {
        guarantees.noteNotArrived(message);
      }
      report(message.id(), message.key(), kind);
    }
  }

  private void report(String message, UUID event, ReportKind kind) {
    var report = new DeliveryReport(message + kind, kind, world.time.instant(), message, event, "");
    GivenReports.add(world.service.beans(), report);
  }

  private void resend(Order order, Map<String, ?> request) throws Exception {
    if (world.service.post("/orders/" + order.id + "/emails", request)) {
      guarantees.permitResend(order);
    }
  }
}
