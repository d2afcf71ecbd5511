package id.kabar.notification.store;

import id.kabar.notification.deadletter.DeadLetterHeaders;
import id.kabar.notification.deadletter.Letters;
import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.event.OrderPaid.UnreadableRecord;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.Rows;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.ClaimedEmail.Result.FailedAttempt;
import id.kabar.notification.store.ClaimedEmail.Result.NotSent;
import id.kabar.notification.store.ClaimedEmail.Result.Sent;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * One email per payment, however often Kafka delivers its event (K-3): an event that was sent, or
 * waits already, is not added again. Emails wait in the table {@code inbox} until an instance
 * claims them, and leave it with their result; all this for many rows at a time.
 */
@Component
public class Inbox {

  private static final Logger log = LoggerFactory.getLogger(Inbox.class);

  private final JdbcClient jdbc;
  private final Letters letters;
  private final NotificationSettings settings;
  private final EmailSettings email;
  private final Clock clock;
  private final Counter duplicates;
  private volatile Instant lastFinished;

  /** For people who look into the database. */
  private final String instance = "notification-service:" + ProcessHandle.current().pid() + "/";

  Inbox(
      JdbcClient jdbc,
      Letters letters,
      NotificationSettings settings,
      EmailSettings email,
      Clock clock,
      MeterRegistry meters) {
    this.jdbc = jdbc;
    this.letters = letters;
    this.settings = settings;
    this.email = email;
    this.clock = clock;
    this.lastFinished = clock.instant();
    this.duplicates = meters.counter("notification.duplicates");
    TimeGauge.builder(
            "notification.last_progress",
            this,
            TimeUnit.MILLISECONDS,
            inbox -> inbox.lastFinished.toEpochMilli())
        .description("When an event was last finished: sent, skipped, or dead-lettered")
        .register(meters);
  }

  /** A record of the topic, and what it says. */
  public record Arrival(OrderPaid paid, ConsumerRecord<byte[], byte @Nullable []> record) {}

  /**
   * What became of new events.
   *
   * @param waiting how many were not known yet
   * @param claimed those of them that the caller may send at once
   */
  public record Added(int waiting, List<ClaimedEmail> claimed) {}

  /** An event as it is added; only the first of its order may be claimed at once. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record NewRow(
      int place,
      UUID eventId,
      UUID orderId,
      boolean first,
      boolean again,
      Origin origin,
      byte @Nullable [] recordKey,
      byte @Nullable [] payload,
      String headers) {}

  /** Adds events and claims some of them; those that are known already change nothing. */
  public Added add(List<Arrival> arrivals, int places) {
    Set<UUID> orders = new HashSet<>();
    List<NewRow> rows = new ArrayList<>(arrivals.size());
    for (Arrival each : arrivals) {
      UUID order = each.paid().orderId();
      var record = each.record();
      rows.add(
          new NewRow(
              rows.size(),
              each.paid().eventId(),
              order,
              orders.add(order),
              DeadLetterHeaders.reference(record.headers()) != null,
              Origin.of(record),
              record.key(),
              record.value(),
              DeadLetterHeaders.original(record.headers())));
    }
    String claim = instance + UUID.randomUUID();
    long now = System.nanoTime();
    Added added =
        jdbc.sql(InboxSql.ADD)
            .param("events", Rows.of(rows))
            .param("places", places)
            .param("claim", claim)
            .param("lifetime", settings.ledger().claimLifetime().toString())
            .query(
                (row, n) -> {
                  Set<UUID> claimed =
                      new HashSet<>(List.of((UUID[]) row.getArray("claimed").getArray()));
                  return new Added(
                      row.getInt("waiting"),
                      arrivals.stream()
                          // sent once, though it may have come twice
                          .filter(each -> claimed.remove(each.paid().eventId()))
                          .map(each -> atOnce(each, claim, now))
                          .toList());
                })
            .single();
    if (added.waiting() < arrivals.size()) {
      duplicates.increment(arrivals.size() - added.waiting());
      lastFinished = clock.instant();
    }
    return added;
  }

  private static ClaimedEmail atOnce(Arrival each, String claim, long now) {
    Map<String, String> trace = StoredHeaders.trace(each.record().headers());
    return new ClaimedEmail(each.paid(), claim, trace, 0, null, false, false, now);
  }

  /**
   * Claims what is due, the longest due first. What cannot be read becomes a dead letter.
   *
   * @param probe whether one email shall test if the provider has recovered, which one instance at
   *     a time may do; else none is claimed unless the provider may be called
   * @param begun when the transaction began, by {@link System#nanoTime()}: the claims count from it
   */
  public List<ClaimedEmail> claim(int places, boolean probe, long begun) {
    String claim = instance + UUID.randomUUID();
    List<ClaimedEmail> claimed = new ArrayList<>();
    List<NotSentRow> unreadable = new ArrayList<>();
    List<UUID> others = new ArrayList<>();
    jdbc.sql(InboxSql.CLAIM)
        .param("probe", probe)
        .param("places", places)
        .param("claim", claim)
        .param("lifetime", settings.ledger().claimLifetime().toString())
        .param("keyWindow", email.memory().toString())
        .query(
            row -> {
              UUID event = row.getObject("event_id", UUID.class);
              if (!row.getBoolean("claimed")) {
                others.add(event);
                return;
              }
              try {
                claimed.add(ClaimedEmail.of(row, claim, probe, begun));
              } catch (UnreadableRecord e) {
                log.warn("Dead-lettered event {}, which cannot be read: {}", event, e.reason());
                unreadable.add(
                    new NotSentRow(
                        event,
                        claim,
                        row.getObject("unknown_since", OffsetDateTime.class),
                        row.getInt("failures"),
                        true,
                        Duration.ZERO,
                        new FailedAttempt(Cause.POISON, e.reason(), null, false)));
              }
            });
    if (!unreadable.isEmpty()) {
      giveBack(unreadable);
    }
    if (!others.isEmpty()) {
      duplicates.increment(
          jdbc.sql(InboxSql.PASS_BY).param("events", others.toArray(UUID[]::new)).update());
    }
    return claimed;
  }

  private record SentRow(UUID eventId, String messageId, Instant paidAt, Duration ago) {}

  /** Notes that the provider has accepted emails. */
  public void sent(List<Sent> results) {
    long now = System.nanoTime();
    settle(
        ResultSql.SENT,
        results.stream()
            .map(
                each ->
                    new SentRow(
                        each.email().paid().eventId(),
                        each.messageId(),
                        each.email().paid().paidAt(),
                        Duration.ofNanos(now - each.at())))
            .toList());
  }

  private record NotSentRow(
      UUID eventId,
      String claim,
      @Nullable OffsetDateTime unknownBefore,
      int failures,
      boolean forGood,
      Duration delay,
      @Nullable FailedAttempt attempt) {}

  /** Gives emails back, to be sent later or looked at by people. */
  public void notSent(List<NotSent> results) {
    giveBack(results.stream().map(Inbox::row).toList());
  }

  private static NotSentRow row(NotSent result) {
    ClaimedEmail email = result.email();
    return new NotSentRow(
        email.paid().eventId(),
        email.claim(),
        email.unknown() == null ? null : email.unknown().since(),
        result.failures(),
        result.forGood(),
        result.delay(),
        result.attempt());
  }

  private void giveBack(List<NotSentRow> rows) {
    count(settle(ResultSql.NOT_SENT, rows));
  }

  private List<String> settle(String statement, List<?> rows) {
    List<String> causes =
        jdbc.sql(statement).param("results", Rows.of(rows)).query(String.class).list();
    lastFinished = clock.instant();
    return causes;
  }

  /** Makes dead letters of emails that wait for too long; returns whether there may be more. */
  public boolean giveUp() {
    List<String> given =
        jdbc.sql(ResultSql.GIVE_UP)
            .param("lifetime", settings.ledger().claimLifetime().toString())
            .param("keyWindow", email.memory().toString())
            .query(String.class)
            .list();
    count(given);
    if (!given.isEmpty()) {
      lastFinished = clock.instant();
    }
    return !given.isEmpty();
  }

  private void count(List<String> causes) {
    causes.stream()
        .collect(Collectors.groupingBy(Cause::valueOf, Collectors.counting()))
        .forEach(letters::opened);
  }

  /**
   * What waits.
   *
   * @param oldest since when an email should have gone of which nobody was told
   * @param overdue how long an email could have been sent, and nobody began
   */
  public record Waiting(long emails, Duration oldest, Duration overdue) {}

  /** Looks at the whole table, which is small but for a backlog. */
  public Waiting waiting() {
    return jdbc.sql(InboxSql.WAITING)
        .query(
            (row, n) ->
                new Waiting(
                    row.getLong("emails"),
                    Duration.ofMillis(row.getLong("oldest")),
                    Duration.ofMillis(row.getLong("overdue"))))
        .single();
  }

  public Instant lastFinished() {
    return lastFinished;
  }
}
