package id.kabar.faulttesting.history;

import static java.util.Objects.requireNonNullElse;

import id.kabar.faulttesting.history.Fact.Attachment;
import id.kabar.faulttesting.history.Fact.DeadLetter;
import id.kabar.faulttesting.history.Fact.Delivery;
import id.kabar.faulttesting.history.Fact.Order;
import id.kabar.faulttesting.history.Fact.OutboxEvent;
import id.kabar.faulttesting.history.Fact.ProcessedEvent;
import id.kabar.faulttesting.history.Fact.RequestedEmail;
import id.kabar.faulttesting.history.Fact.TopicRecord;
import id.kabar.faulttesting.history.Verdict.Kind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that each email is sent once, in order and as requested, or is otherwise accounted for.
 */
final class EmailCheck {

  /** notification-service starts the key of {@code kabar email test} with this. */
  private static final String TEST_KEY_PREFIX = "7e577e57-7e57-";

  private final History history;
  private final HistoryCheck check;
  private final Set<String> expected;

  /** For each accepted key, its position at the provider. */
  private final Map<String, Integer> acceptance = new LinkedHashMap<>();

  EmailCheck(History history, HistoryCheck check) {
    this.history = history;
    this.check = check;
    this.expected = EmailState.expectedEmails(history);
    for (Delivery delivery : history.all(Delivery.class)) {
      if (delivery.accepted() > 0) {
        acceptance.putIfAbsent(delivery.key(), acceptance.size());
      }
    }
  }

  void run() {
    expected.forEach(this::requireAccountedFor);
    acceptance.keySet().forEach(this::requireExpectedOnce);
    history.all(Order.class).forEach(this::requireInOrder);
    history.all(Delivery.class).forEach(this::requireRecipientAndFiles);
    history.all(ProcessedEvent.class).forEach(this::requireClaimQueued);
    history.all(DeadLetter.class).forEach(this::requireCauseAndFinishedReplay);
    history.all(TopicRecord.class).forEach(this::requireCauseHeader);
  }

  private void requireAccountedFor(String id) {
    if (EmailState.of(id, history) == EmailState.VANISHED) {
      check.violated(
          Kind.VANISHED,
          id,
          EmailState.isMarked(id, "SENT", history)
              ? "marked SENT, but the provider did not accept it"
              : "not sent, not queued and not dead-lettered");
    }
  }

  private void requireExpectedOnce(String key) {
    int accepted = EmailState.accepted(key, history);
    if (accepted > 1) {
      check.violated(Kind.MAILED_TWICE, key, "the provider accepted %s emails".formatted(accepted));
    }
    if (!expected.contains(key)
        && !history.has(OutboxEvent.class, key)
        && !key.startsWith(TEST_KEY_PREFIX)) {
      check.violated(Kind.GHOST, key, "the email has no event in the outbox");
    }
  }

  /** Later emails do not wait for a dead letter, so a replayed email may arrive after them. */
  private void requireInOrder(Order order) {
    int earliestOfLater = Integer.MAX_VALUE;
    for (OutboxEvent event :
        history.all(OutboxEvent.class, order.id()).stream()
            .filter(OutboxEvent::causesEmail)
            .sorted(Comparator.comparingLong(OutboxEvent::position).reversed())
            .toList()) {
      Integer position = acceptance.get(event.id());
      if (position == null) {
        continue;
      }
      if (position > earliestOfLater && !wasDeadLettered(event.id())) {
        check.violated(
            Kind.OUT_OF_ORDER,
            event.id(),
            "the email of " + event.type() + " was accepted after that of a later event");
      }
      earliestOfLater = Math.min(earliestOfLater, position);
    }
  }

  /** Other files are allowed, because a kind's fixed attachments are not in the history. */
  private void requireRecipientAndFiles(Delivery delivery) {
    String id = delivery.key();
    for (RequestedEmail email : history.all(RequestedEmail.class, id)) {
      if (!email.recipients().isEmpty()
          && !history.isErased(email.aggregateId(), id)
          && !email.recipients().contains(delivery.recipientHash())) {
        check.violated(Kind.WRONG_EMAIL, id, "the email went to another recipient");
      }
    }
    List<String> stored =
        history.all(Attachment.class, id).stream().map(Attachment::sha256).sorted().toList();
    List<String> sent = delivery.attachments().stream().filter(stored::contains).sorted().toList();
    if (!sent.equals(stored)) {
      check.violated(
          Kind.WRONG_EMAIL,
          id,
          "the request has %s attachments, but the email has %s with their content"
              .formatted(stored.size(), sent.size()));
    }
  }

  private boolean wasDeadLettered(String id) {
    return history.has(DeadLetter.class, id)
        || history.all(TopicRecord.class, id).stream().anyMatch(TopicRecord::isDeadLetter);
  }

  private void requireClaimQueued(ProcessedEvent event) {
    if (event.is("SENDING") && !EmailState.isQueued(event.eventId(), history)) {
      check.violated(Kind.UNFINISHED, event.eventId(), "marked SENDING but not queued");
    }
  }

  private void requireCauseAndFinishedReplay(DeadLetter deadLetter) {
    String id = requireNonNullElse(deadLetter.eventId(), "no event id");
    if (requireNonNullElse(deadLetter.cause(), "").isBlank()) {
      check.violated(Kind.NO_CAUSE, id, "a row of dead_letter has no cause");
    }
    if (deadLetter.is("REPLAYED")
        && acceptance.containsKey(id)
        && !EmailState.isMarked(id, "SENT", history)
        && !EmailState.isQueued(id, history)) {
      check.violated(Kind.REPLAY_WITHOUT_END, id, "marked REPLAYED but not queued");
    }
  }

  private void requireCauseHeader(TopicRecord record) {
    if (record.isDeadLetter() && record.headers().getOrDefault(History.CAUSE, "").isBlank()) {
      check.violated(
          Kind.NO_CAUSE,
          requireNonNullElse(record.eventId(), record.address()),
          record.address() + ": the cause header is missing");
    }
  }
}
