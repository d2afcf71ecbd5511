package id.kabar.notification.deadletter;

import id.kabar.notification.event.DeadLetterHeaders;
import id.kabar.notification.event.OrderPaid.UnreadableRecord;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.Rows;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.Cause;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Keeps the dead letters and what operators did to them. */
@Component
public class Letters {

  private static final Logger log = LoggerFactory.getLogger(Letters.class);

  private final JdbcClient jdbc;
  private final MeterRegistry meters;
  private final Map<String, Object> rules;
  private volatile @Nullable Waiting waiting;

  Letters(
      JdbcClient jdbc, NotificationSettings settings, EmailSettings email, MeterRegistry meters) {
    this.jdbc = jdbc;
    this.meters = meters;
    this.rules =
        Map.of(
            "maxReplays", settings.deadLetters().maxReplays(),
            "rounds", settings.redrive().enabled() ? settings.redrive().rounds() : 0,
            "keyWindow", email.memory().minus(settings.ledger().claimLifetime()).toString());
    for (Cause cause : Cause.values()) {
      opened(cause, 0); // counters that appear with their first event hide it from alerts
    }
    Gauge.builder(
            "notification.dead_letters.open",
            () -> waiting == null ? Double.NaN : waiting.letters())
        .description("Dead letters that wait for somebody")
        .register(meters);
    Gauge.builder(
            "notification.dead_letters.oldest",
            () -> waiting == null ? Double.NaN : waiting.seconds())
        .description("Time since the last failure of the open dead letter that waits longest")
        .baseUnit("seconds")
        .register(meters);
  }

  /** What waits for somebody. */
  private record Waiting(long letters, double seconds) {}

  /** Counts now and then, not at every scrape. */
  @Scheduled(fixedDelayString = "${notification.dead-letters.sample-every:15s}")
  void sample() {
    try {
      resolveSent();
      waiting = jdbc.sql(LetterSql.OPEN).query(Waiting.class).single();
    } catch (DataAccessException e) {
      waiting = null; // better no number than an old one
      log.debug("Cannot count the dead letters", e);
    }
  }

  void resolveSent() {
    jdbc.sql(LetterSql.RESOLVE_SENT).update();
  }

  /** Counts what has failed for good. */
  public void opened(Cause cause, long count) {
    meters.counter("notification.dead_lettered", "cause", cause.name()).increment((double) count);
  }

  /**
   * A letter that is taken in.
   *
   * @param reference by which it is known: an event has one letter
   * @param copyPartition where it lies in the dead-letter topic; null if it is still to be copied
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record NewLetter(
      String reference,
      @Nullable UUID eventId,
      @Nullable UUID orderId,
      Cause cause,
      String detail,
      int attempts,
      Instant firstFailedAt,
      Instant lastFailedAt,
      @Nullable Origin origin,
      @Nullable Integer copyPartition,
      @Nullable Long copyOffset,
      byte @Nullable [] recordKey,
      byte @Nullable [] payload,
      String headers) {}

  /** Keeps a record that cannot be read; the same one again changes nothing. */
  public void keep(ConsumerRecord<byte[], byte @Nullable []> record, UnreadableRecord why) {
    Origin origin = Origin.of(record);
    Instant now = Instant.now();
    String known = DeadLetterHeaders.reference(record.headers());
    take(
        new NewLetter(
            known != null ? known : reference(origin),
            null,
            DeadLetterHeaders.uuid(record.key()),
            Cause.POISON,
            why.reason(),
            1,
            now,
            now,
            origin,
            null,
            null,
            record.key(),
            record.value(),
            DeadLetterHeaders.original(record.headers())),
        known != null);
    opened(Cause.POISON, 1);
    log.warn("Dead-lettered {}, which cannot be read: {}", reference(origin), why.reason());
  }

  /** With the time: a topic made anew counts from zero again. */
  static String reference(Origin origin) {
    return "record:"
        + (origin.topic() + "-" + origin.partition() + "@" + origin.offset())
        + ("/" + origin.at().toEpochMilli());
  }

  /**
   * Takes a letter in.
   *
   * @param again whether it may be about a letter that is known
   */
  void take(NewLetter letter, boolean again) {
    jdbc.sql(LetterSql.TAKE).param("letter", Rows.of(letter)).param("again", again).update();
  }

  /** Returns the newest letters first. */
  List<Letter> list(LetterFilter filter, @Nullable Long before, int limit) {
    return jdbc.sql(LetterSql.NEWEST)
        .params(rules)
        .params(filter.parameters())
        .param("before", before)
        .param("limit", limit)
        .query(Letter.class)
        .list();
  }

  /** Returns letters that wait for somebody, the oldest failure first. */
  List<Letter> open(LetterFilter filter, int limit) {
    return jdbc.sql(LetterSql.OLDEST)
        .params(rules)
        .params(filter.open().parameters())
        .param("limit", limit)
        .query(Letter.class)
        .list();
  }

  /** Counts the open letters that match. */
  long countOpen(LetterFilter filter) {
    return jdbc.sql(LetterSql.COUNT).params(filter.open().parameters()).query(Long.class).single();
  }

  Optional<Letter> find(long id) {
    return jdbc.sql(LetterSql.FIND).params(rules).param("id", id).query(Letter.class).optional();
  }

  /**
   * Returns the letters that an outage has left, and that may be sent again by now.
   *
   * @param test whether one of them is wanted to test the provider
   */
  List<Long> stranded(NotificationSettings.Redrive redrive, boolean test) {
    return jdbc.sql(LetterSql.STRANDED)
        .params(rules)
        .param("pause", redrive.pause().toString())
        .param("longestPause", redrive.longestPause().toString())
        .param("test", test)
        .param("limit", test ? 1 : redrive.batch())
        .query(Long.class)
        .list();
  }

  LetterContent content(long id) {
    return jdbc.sql(LetterSql.CONTENT).param("id", id).query(LetterContent.class).single();
  }

  /** Counts letters by cause and state. */
  Map<Cause, Map<Letter.State, Long>> causes() {
    Map<Cause, Map<Letter.State, Long>> counts = new LinkedHashMap<>();
    jdbc.sql(LetterSql.CAUSES)
        .query(
            row -> {
              counts
                  .computeIfAbsent(
                      Cause.valueOf(row.getString("cause")), c -> new LinkedHashMap<>())
                  .put(Letter.State.valueOf(row.getString("state")), row.getLong("letters"));
            });
    return counts;
  }

  /** Returns the failed attempts a letter is about, the oldest first. */
  List<Letter.Attempt> attempts(long id) {
    return jdbc.sql(LetterSql.ATTEMPTS).param("id", id).query(Letter.Attempt.class).list();
  }

  /** Returns what was done to a letter, the oldest act first; of very many the latest. */
  List<Letter.Act> acts(long id) {
    return jdbc.sql(LetterSql.ACTS).param("id", id).query(Letter.Act.class).list();
  }

  /**
   * Closes those of the letters that are open; returns how many.
   *
   * @param filter that found them; null if somebody has named one
   */
  int discard(List<Long> ids, String operator, String reason, @Nullable String filter) {
    return jdbc.sql(LetterSql.DISCARD)
        .param("ids", ids.toArray(Long[]::new))
        .param("operator", operator)
        .param("reason", reason)
        .param("filter", filter)
        .query(Integer.class)
        .single();
  }

  /**
   * What was done to a letter, or to all that matched a filter.
   *
   * @param job the replay it belongs to
   */
  record Audit(
      String operator,
      String action,
      @Nullable Long letter,
      @Nullable String filter,
      int count,
      @Nullable String reason,
      @Nullable Long job) {}

  void audit(Audit line) {
    jdbc.sql(LetterSql.AUDIT).paramSource(line).update();
  }

  /**
   * Notes that an operator has seen a customer's address.
   *
   * @param letter null if it was somewhere else
   */
  public void seen(String operator, @Nullable Long letter, @Nullable String where) {
    audit(new Audit(operator, "SHOW", letter, where, 1, null, null));
  }
}
