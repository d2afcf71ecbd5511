package id.kabar.model;

import id.kabar.model.SimulatedProvider.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** Checks that no email is accepted twice, unless a person has decided so. */
final class Duplicates {

  private final World world;
  private final Ledger ledger;

  /** One entry for each permitted repeat under the same id. */
  private final List<UUID> repeats = new ArrayList<>();

  /** One entry for each permitted repeat under another id. */
  private final List<EmailName> resends = new ArrayList<>();

  private final Set<Message> notArrived = new HashSet<>();
  private final Set<Message> lostByLedger = new HashSet<>();
  private final Set<Message> repeatedBeforeDeclaration = new HashSet<>();
  private final Set<UUID> notCopied = new HashSet<>();

  private boolean restoreDeclared;

  Duplicates(World world, Ledger ledger) {
    this.world = world;
    this.ledger = ledger;
  }

  /** After a restore, the first email may have had another id. */
  void permitForcedReplay(UUID id) {
    repeats.add(id);
    if (!ledger.isCopy(id) && world.relay.eventsOf(ledger.nameOf(id)).size() > 1) {
      permitResend(ledger.nameOf(id));
    }
  }

  void permitResend(EmailName email) {
    resends.add(email);
  }

  /** Limit: a ledger that was restored may not know that the email had a second copy. */
  void noteNotArrived(Message message) {
    List<Message> copies =
        world.provider.accepted().stream()
            .filter(each -> each.key().equals(message.key()))
            .toList();
    notArrived.addAll(copies.stream().anyMatch(lostByLedger::contains) ? copies : List.of(message));
  }

  /** Limit: a restore is not detected if the checkpoint was never copied to Kafka. */
  void noteCheckpointNotCopied(UUID id) {
    notCopied.add(id);
  }

  void noteLedgerLost() {
    lostByLedger.addAll(world.provider.accepted());
    lostByLedger.addAll(world.provider.copies());
    restoreDeclared = false;
    repeatedBeforeDeclaration.clear();
  }

  void noteRestoreDeclared() {
    restoreDeclared = true;
  }

  /** Limit: Kabar would repeat the email under an idempotency key that may have expired. */
  void noteRepeatedBeforeDeclaration(EmailName email) {
    List<Message> accepted = world.provider.accepted(email);
    if (!accepted.isEmpty() && !world.provider.supportsIdempotencyKeys()) {
      repeatedBeforeDeclaration.add(accepted.getLast());
    }
  }

  boolean hasArrived(Message message) {
    return !notArrived.contains(message);
  }

  /** Limit: a ledger that has lost one copy may take its bounce for that of the only copy. */
  boolean isKnownToHaveArrived(Message message) {
    return hasArrived(message)
        && lostByLedger.stream()
            .noneMatch(each -> each.key().equals(message.key()) && !hasArrived(each));
  }

  void checkCopy(Message copy, Report report) {
    long times =
        world.provider.copies().stream()
            .filter(each -> each.key().equals(copy.key()) && hasLeftATrace(each, copy, report))
            .count();
    Guarantee.NO_DUPLICATE.require(
        times <= 1 + Collections.frequency(repeats, copy.key()),
        () -> "the copy of " + report.email + " was accepted " + times + " times");
  }

  void check(Message message, Report report) {
    List<Message> known =
        world.provider.accepted(message.email()).stream()
            .filter(each -> hasLeftATrace(each, message, report))
            .toList();
    long underItsId = known.stream().filter(each -> each.key().equals(message.key())).count();
    Guarantee.NO_DUPLICATE.require(
        underItsId <= 1 + Collections.frequency(repeats, message.key()),
        () -> report.email + " was accepted " + underItsId + " times under one id");
    long ids =
        known.stream()
            .filter(each -> !notArrived.contains(each))
            .map(Message::key)
            .distinct()
            .count();
    Guarantee.NO_DUPLICATE.require(
        ids <= 1 + Collections.frequency(resends, message.email()),
        () -> report.email + " was accepted under " + ids + " ids");
  }

  /** Limit: a report that orders has lost is recognized only for the ledger's retention. */
  boolean isForgottenAt(Instant time, Message message, Report report) {
    return report.lost
        && world.relay.firstEventAt(message.email()).plus(Retention.LEDGER).isBefore(time);
  }

  /**
   * Limit: nothing shows that an email was sent if both databases and Kafka have lost its event,
   * unless Kabar recovers its row, or the shop dates or repeats its report before a declared
   * restore.
   */
  boolean hasLeftATrace(Message message, Message repeat, Report report) {
    boolean lostElsewhere =
        report.repeated
            && world.relay.eventsOf(message.email()).stream().anyMatch(world.kafka::hasDropped);
    // Limit: Kabar then relies on the idempotency key, and cannot know that the event id has
    // changed.
    boolean underAnotherKey =
        world.provider.supportsIdempotencyKeys() && !repeat.key().equals(message.key());
    if (isForgottenAt(repeat.at(), message, report)) {
      return false;
    }
    // Limit: an erased row is not recovered, and Kabar may take its repeat for a new report.
    boolean erasedRow = report.firstRow != 0 && report.customer.has(Report.Type.ERASURE);
    return !lostByLedger.contains(message)
        || repeatedBeforeDeclaration.contains(message)
        || (restoreDeclared && report.isDated() && !underAnotherKey && !erasedRow)
        || !(lostElsewhere || notCopied.contains(message.key()));
  }
}
