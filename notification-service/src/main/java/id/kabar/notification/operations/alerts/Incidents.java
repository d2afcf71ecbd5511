package id.kabar.notification.operations.alerts;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.inbox.RefusedEmails;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** The incidents that all instances share, and their unposted messages. */
@Component
class Incidents {

  /** Longer than a post can take. */
  private static final Duration CLAIM_LIFETIME = Duration.ofMinutes(1);

  // The rows of the daily counts, which are never open incidents.
  private static final String WRONG_ADDRESSES = "WRONG_ADDRESSES";
  private static final String REFUSED_EMAILS = "REFUSED_EMAILS";

  private static final String LOCK = SqlFile.read(Incidents.class, "lock-incident.sql");
  private static final String SAVE = SqlFile.read(Incidents.class, "save-incident.sql");
  private static final String CLAIM = SqlFile.read(Incidents.class, "claim-message.sql");
  private static final String RECORD_POST = SqlFile.read(Incidents.class, "record-post.sql");
  private static final String END = SqlFile.read(Incidents.class, "end-incident.sql");
  private static final String FAILURE =
      "select failure from incident where failure is not null order by post_after desc limit 1";

  /** The alert is a string, because a later version may have stored one that this one lacks. */
  record Message(String alert, String text, boolean resolves) {}

  private record Row(
      boolean open,
      @Nullable Instant differsSince,
      Instant observedAt,
      boolean unposted,
      Instant announcedAt,
      Instant now) {

    boolean wasAnnouncedWithinADay() {
      return announcedAt.isAfter(now.minus(Duration.ofDays(1)));
    }
  }

  private final JdbcClient jdbc;
  private final TransactionTemplate transaction;
  private final Messages messages;
  private final FailedCalls failedCalls;

  Incidents(
      JdbcClient jdbc,
      TransactionTemplate transaction,
      Messages messages,
      FailedCalls failedCalls) {
    this.jdbc = jdbc;
    this.transaction = transaction;
    this.messages = messages;
    this.failedCalls = failedCalls;
  }

  /** Stores a change and its message together, so that exactly one instance creates the message. */
  void record(Observation observation) {
    Alert alert = observation.alert();
    transaction.executeWithoutResult(
        _ -> {
          Row row = lock(alert.name());
          Incident incident =
              new Incident(row.open(), row.differsSince(), row.observedAt(), row.unposted())
                  .observe(observation.holds(), row.now());
          if (incident.isDueToChange(alert.delay())) {
            Instant since = requireNonNull(incident.differsSince());
            long refused = failedCalls.refused().count();
            save(alert.name(), incident.change(), messages.about(observation, since, refused));
          } else if (incident.continues() && !row.wasAnnouncedWithinADay()) {
            save(alert.name(), incident, messages.reminder(observation));
          } else {
            save(alert.name(), incident, null);
          }
        });
  }

  void mention(WrongAddresses wrong) {
    if (wrong.open() > 0) {
      mention(WRONG_ADDRESSES, wrong.latestAt(), messages.about(wrong));
    }
  }

  void mentionRefusedEmails() {
    RefusedEmails refused = failedCalls.refused();
    if (refused.count() > 0) {
      mention(REFUSED_EMAILS, refused.latestAt(), messages.about(refused));
    }
  }

  /** Stores a message with a count at most once a day, if an email has failed since the last. */
  private void mention(String name, Instant latestFailure, String message) {
    transaction.executeWithoutResult(
        _ -> {
          Row row = lock(name);
          if (!row.wasAnnouncedWithinADay() && latestFailure.isAfter(row.announcedAt())) {
            save(name, new Incident(false, null, row.now(), true), message);
          }
        });
  }

  private Row lock(String alert) {
    return jdbc.sql(LOCK).param("alert", alert).query(Row.class).single();
  }

  private void save(String alert, Incident incident, @Nullable String newMessage) {
    jdbc.sql(SAVE)
        .param("alert", alert)
        .param("open", incident.open())
        .param("differsSince", Objects.toString(incident.differsSince(), null))
        .param("observedAt", incident.observedAt().toString())
        .param("unposted", incident.unposted() || newMessage != null)
        .param("message", newMessage)
        .update();
  }

  /** Empty if no message waits, another instance is posting, or a retry is not yet due. */
  Optional<Message> claim() {
    return jdbc.sql(CLAIM)
        .param("lifetime", CLAIM_LIFETIME.toString())
        .query(Message.class)
        .optional();
  }

  void markPosted(Message message) {
    if (!recordPost(message, null, Duration.ZERO) && message.resolves()) {
      jdbc.sql(END).param("alert", message.alert()).update();
    }
  }

  void retryLater(Message message, PostFailed failure) {
    recordPost(message, failure.getMessage(), failure.pause());
  }

  /** False if the message is no longer stored. */
  private boolean recordPost(Message message, @Nullable String failure, Duration pause) {
    return jdbc.sql(RECORD_POST)
            .param("alert", message.alert())
            .param("message", message.text())
            .param("failure", failure)
            .param("pause", pause.toString())
            .update()
        > 0;
  }

  /** Why the latest attempt at an unposted message failed. */
  Optional<String> failure() {
    return jdbc.sql(FAILURE).query(String.class).optional();
  }
}
