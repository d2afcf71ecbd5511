package id.kabar.model;

import id.kabar.model.SimulatedProvider.Message;
import id.kabar.model.SteppedService.Reply;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.restore.LedgerState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/** Checks that a row shows the resend that has replaced its email, and that a restore heeds it. */
final class Resends {

  private final World world;
  private final Shop shop;
  private final Ledger ledger;
  private final Duplicates duplicates;
  private final Views views;

  /** The resends that Kabar has had the time to record in their rows. */
  private final Set<Message> inTable = new HashSet<>();

  private final Set<Message> forgotten = new HashSet<>();

  /** One entry for each forgotten resend that no person has repeated yet. */
  private final List<EmailName> repeatable = new ArrayList<>();

  /** The emails with a failure that was reported while the ledger lacked one of their resends. */
  private final Set<EmailName> failedWithoutResend = new HashSet<>();

  Resends(World world, Shop shop, Ledger ledger, Duplicates duplicates, Views views) {
    this.world = world;
    this.shop = shop;
    this.ledger = ledger;
    this.duplicates = duplicates;
    this.views = views;
  }

  void noteTableUpdated() {
    for (Message resend : accepted()) {
      if (!inTable.contains(resend)
          && !outcomeOf(resend).isEmpty()
          && ledger.recordedAsSent().contains(resend.key())
          && !ledger.unposted().contains(resend.email())) {
        inTable.add(resend);
      }
    }
  }

  void noteLedgerLost() {
    // Limit: an outcome that the backup has yet to post counts as newer than its row.
    inTable.removeIf(each -> ledger.unposted().contains(each.email()));
    for (Message resend : accepted()) {
      if (!inTable.contains(resend)
          && !ledger.received().contains(resend.key())
          && forgotten.add(resend)) {
        if (world.provider.supportsIdempotencyKeys() && outcomeOf(resend).isEmpty()) {
          // Limit: without an outcome, Kabar repeats the replaced email under its own key.
          duplicates.permitResend(resend.email());
        } else {
          repeatable.add(resend.email());
        }
      }
    }
  }

  void noteFailureReported(EmailName email) {
    List<UUID> received = ledger.received();
    if (accepted().stream()
        .anyMatch(each -> each.email().equals(email) && !received.contains(each.key()))) {
      failedWithoutResend.add(email);
    }
  }

  /** Posts a person's request, which may have to wait for the verification or the outcomes. */
  Reply post(String path, Map<String, ?> body) {
    Reply reply = world.notificationService.post(path, body);
    Guarantee.NOTHING_WITHHELD_WITHOUT_FAULT.require(
        !reply.isProblem("ledger-being-checked")
            || world.notificationService.beans().getBean(LedgerCheckpoints.class).state()
                == LedgerState.UNVERIFIED
            || outcomesAreUnreadFor("< interval '1 hour'"),
        () -> path + ": " + reply);
    return reply;
  }

  private boolean outcomesAreUnreadFor(String time) {
    return world
        .notifications
        .jdbc()
        .sql("select exists (select from outcome_recovery where now() - wanted_at " + time + ")")
        .query(Boolean.class)
        .single();
  }

  /**
   * Limit: if neither the ledger nor a row shows a resend, a person repeats it without a warning. A
   * row that has stayed unread for an hour shows nothing.
   */
  void noteSentByPerson(Predicate<EmailName> selected) {
    if (outcomesAreUnreadFor(">= interval '1 hour'")) {
      for (Message resend : List.copyOf(inTable)) {
        if (!ledger.received().contains(resend.key()) && selected.test(resend.email())) {
          inTable.remove(resend);
          forgotten.add(resend);
          repeatable.add(resend.email());
        }
      }
    }
    List<EmailName> repeated = repeatable.stream().filter(selected).toList();
    repeated.forEach(duplicates::permitResend);
    repeatable.removeAll(repeated);
  }

  /** A resend can have an unknown outcome because the ledger has lost one with another id. */
  void noteForcedReplay(UUID id) {
    if (ledger.isResend(id)
        && ledger.hasUnknownOutcome(id)
        && inTable.stream()
            .filter(each -> each.email().equals(ledger.nameOf(id)))
            .anyMatch(each -> !ledger.received().contains(each.key()))) {
      duplicates.permitResend(ledger.nameOf(id));
    }
  }

  void checkAfterRecovery() {
    for (Message resend : accepted()) {
      if (inTable.contains(resend) && isTheOnlyArrival(resend)) {
        // Limit: a row does not show whether its email or a resend has arrived, so a failure that
        // is reported after the loss counts. Another email must then need a confirmation.
        boolean reportedAgain = failedWithoutResend.contains(resend.email());
        Guarantee.RESENT_BOUNCE_STAYS_CLOSED.require(
            !ledger.hasOpenBounce(resend.email())
                || (reportedAgain && views.bouncesNeedConfirmation(ledger.bounces(resend.email()))),
            resend.email()::toString);
        String outcome = outcomeOf(resend);
        Guarantee.ROW_HAS_ITS_OUTCOME.require(
            outcome.isEmpty()
                || outcome.startsWith("sent ")
                || (reportedAgain && outcome.startsWith("failed ")),
            () -> resend.email() + " was resent, but is " + outcome);
      }
    }
  }

  private boolean isTheOnlyArrival(Message resend) {
    List<Message> all = world.provider.accepted(resend.email());
    return all.getLast().equals(resend)
        && all.stream().filter(duplicates::hasArrived).toList().equals(List.of(resend));
  }

  private List<Message> accepted() {
    return world.provider.accepted().stream().filter(each -> ledger.isResend(each.key())).toList();
  }

  /** Empty if its row has none, or may be about another event. */
  private String outcomeOf(Message resend) {
    if (!world.variant().tableKeepsHistory() || world.relay.eventsOf(resend.email()).size() > 1) {
      return "";
    }
    return world
        .shopDatabase
        .jdbc()
        .sql("select outcome from kabar_outbox where id = ? and outcome is not null")
        .param(shop.reportOf(resend.email()).firstRow)
        .query(String.class)
        .optional()
        .orElse("");
  }
}
