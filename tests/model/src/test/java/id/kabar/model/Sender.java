package id.kabar.model;

import static java.util.Comparator.comparing;

import id.kabar.model.Faults.Fault;
import id.kabar.model.RestorableDatabase.Backup;
import id.kabar.model.SimulatedProvider.Response;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.NewEmails;
import id.kabar.notification.operations.maintenance.Pruning;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.recovery.reconciliation.GivenReconciliation;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.restore.LedgerState;
import id.kabar.notification.sending.GivenSending;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The loops of notification-service, one step at a time. */
final class Sender {

  /** These tasks need a broker or a chat channel. */
  private static final Pattern NOT_SIMULATED =
      Pattern.compile("\\.(kafka|alerts)\\.|DeadLetterCopies|Retention");

  private final World world;
  private final Guarantees guarantees;
  private final GivenSending sending;
  private final List<ClaimedEmail> claimed = new ArrayList<>();

  final GivenReconciliation reconciliation;
  private Instant verifiedAt = Instant.MIN;

  Sender(World world, Guarantees guarantees) {
    this.world = world;
    this.guarantees = guarantees;
    this.sending = new GivenSending(world.notificationService.beans());
    this.reconciliation = new GivenReconciliation(world.notificationService.beans());
  }

  void receive() {
    world.relay.publish();
    NewEmails reader = world.notificationService.beans().getBean(NewEmails.class);
    List<NewEmail> emails =
        reader.of(
            world.kafka.poll(),
            (_, unreadable) -> {
              throw unreadable;
            });
    if (!emails.isEmpty()) {
      sending.enqueue(emails);
    }
  }

  void claim() {
    receive();
    claimDue();
  }

  private void claimDue() {
    if (hasWaitingEmails()) {
      claimed.addAll(sending.claim());
    }
  }

  /** Limit: it reads the inbox, because a claim that finds nothing is much slower. */
  boolean hasWaitingEmails() {
    return world
        .notifications
        .jdbc()
        .sql("select exists (select from inbox)")
        .query(Boolean.class)
        .single();
  }

  /** Sends everything that is due. The response applies to the first call. */
  void send(Response response) {
    world.provider.respond(response);
    for (claim(); !claimed.isEmpty(); claimDue()) {
      boolean probes = claimed.stream().anyMatch(ClaimedEmail::probe);
      finishClaims();
      if (probes) {
        passEndOfPause();
      }
    }
    world.provider.respond(Response.ACCEPT);
  }

  /**
   * A skipped probe permits the next one after the current instant, which a real clock leaves at
   * once. Limit: it reads Kabar's table, so that time moves in no other case.
   */
  private void passEndOfPause() {
    if (world
        .notifications
        .jdbc()
        .sql("select (shut_until = now()) is true from provider")
        .query(Boolean.class)
        .single()) {
      world.time.advance(Duration.ofMillis(1));
    }
  }

  /** The first call's address is rejected, and the action runs before that result is recorded. */
  void sendToWrongAddressWhile(Runnable action) {
    world.provider.respond(Response.REJECT_ADDRESS);
    claim();
    claimed.forEach(sending::send);
    claimed.clear();
    world.advance(Duration.ofSeconds(1));
    action.run();
    world.advance(Duration.ofSeconds(1));
    sending.writeResults();
    send(Response.ACCEPT);
  }

  /** A refusal suspends sending, and a deferral does not. */
  void sendUnderLimit(Step step) {
    FailureReport reply =
        switch (step.target()) {
          case 1 -> FailureReport.smtp(Stage.RECIPIENT, 451, "4.7.1 Try again later");
          case 2 -> FailureReport.smtp(Stage.END_OF_DATA, 550, "5.4.6 Limit for this message");
          default -> FailureReport.smtp(Stage.END_OF_DATA, 550, "5.4.6 Enough of this message");
        };
    world.provider.limitDuring(reply, () -> send(Response.ACCEPT));
    world.notificationService.runScheduled("AccountRejections");
  }

  void finishClaims() {
    claimed.forEach(sending::send);
    sending.writeResults();
    claimed.clear();
  }

  /** The database keeps the state that it had during the call. */
  void sendAndCrash() {
    claim();
    crashDuringCall();
  }

  /** Without idempotency keys, the second handover must commit the first email's result. */
  void sendTwoAndCrash() {
    claim();
    if (claimed.size() > 1) {
      ClaimedEmail first = claimed.removeFirst();
      sending.send(first);
      guarantees.duplicates.noteCheckpointNotCopied(first.eventId());
      if (sending.hasIdempotencyKeys()) {
        claimed.add(first);
      }
    }
    crashDuringCall();
  }

  private void crashDuringCall() {
    if (!claimed.isEmpty()) {
      List<Backup> duringCall = new ArrayList<>();
      world.provider.duringCalls(() -> duringCall.add(world.notifications.backup()));
      sending.send(claimed.getFirst());
      sending.writeResults(); // the return to the backup undoes it
      world.provider.duringCalls(() -> {});
      duringCall.forEach(world.notifications::returnTo);
      guarantees.duplicates.noteCheckpointNotCopied(claimed.getFirst().eventId());
    }
    restart();
  }

  /** Limit: after a crash, Kabar cannot tell which of its claimed emails it had begun to send. */
  void restart() {
    for (ClaimedEmail email : claimed) {
      guarantees.faults.note(nameOf(email), Fault.CALL_INTERRUPTED);
      guarantees.destinations.noteUnrecordedCall(email.eventId());
      guarantees.faults.noteCrash(nameOf(email));
    }
    claimed.clear();
    world.notificationService.crash();
    reconciliation.start();
  }

  /**
   * Sends what is due, unless the batch has one of the emails that kill the instance.
   *
   * @param duringCall whether they do so after the handover, and not while they are rendered
   * @return those that were in the batch
   */
  List<EmailName> sendOrBeKilledBy(List<EmailName> killers, boolean duringCall) {
    claim();
    List<EmailName> inBatch = claimed.stream().map(this::nameOf).filter(killers::contains).toList();
    inBatch.forEach(email -> guarantees.faults.note(email, Fault.KILLED_SENDER));
    if (inBatch.isEmpty()) {
      finishClaims();
    } else if (duringCall) {
      claimed.sort(comparing(email -> !killers.contains(nameOf(email))));
      crashDuringCall();
    } else {
      if (!sending.hasIdempotencyKeys()) { // no claim has a mark, so none may end in doubt
        claimed.forEach(email -> guarantees.faults.noteCrash(nameOf(email)));
        claimed.clear();
      }
      restart();
    }
    return inBatch;
  }

  private EmailName nameOf(ClaimedEmail email) {
    return guarantees.ledger.nameOf(email.eventId());
  }

  /** On a new server, the first poll only starts a grace period. */
  void verify() {
    beginToVerify();
    world.advance(Step.DURATION);
    beginToVerify();
  }

  void beginToVerify() {
    reconciliation.verify();
    if (isVerified()) {
      verifiedAt = world.time.instant();
    }
  }

  boolean hasVerifiedAfter(Instant time) {
    return verifiedAt.isAfter(time);
  }

  private boolean isVerified() {
    return world.notificationService.beans().getBean(LedgerCheckpoints.class).state()
        != LedgerState.UNVERIFIED;
  }

  void reconcile() {
    if (world.link.up) {
      reconciliation.reconcile();
    }
  }

  void runScheduledTasks() {
    world.notificationService.runScheduled(type -> !NOT_SIMULATED.matcher(type.getName()).find());
    world // as if copied to the dead-letter topic, before which no payload is pruned
        .notifications
        .jdbc()
        .sql("update dead_letter set dead_letter_partition = 0, dead_letter_offset = id")
        .update();
    Pruning pruning = world.notificationService.beans().getBean(Pruning.class);
    pruning.pruneDeadLetters();
    pruning.pruneLedger(Retention.KAFKA);
  }

  /** An instance makes no call after its claim has expired, so it finishes its claims first. */
  void pass(Duration time) {
    finishClaims();
    reconciliation.copyCheckpoint();
    world.advance(time);
  }
}
