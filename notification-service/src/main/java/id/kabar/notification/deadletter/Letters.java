package id.kabar.notification.deadletter;

import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.KeyWindows;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads dead letters, their attempts and their audit trail. */
@Component
public class Letters {

  private final JdbcClient jdbc;
  private final Map<String, Object> rules;

  Letters(JdbcClient jdbc, NotificationSettings settings, EmailProviders providers) {
    NotificationSettings.Redrive redrive = settings.redrive();
    this.jdbc = jdbc;
    this.rules =
        Map.of(
            "maxReplays", settings.deadLetters().maxReplays(),
            "rounds", redrive.enabled() ? redrive.rounds() : 0,
            "pause", redrive.pause().toString(),
            "maxPause", redrive.longestPause().toString(),
            "keyWindows", KeyWindows.of(providers));
  }

  /** Returns the dead letters of an order and of the given events, the oldest first. */
  public List<Letter> ofOrder(UUID order, UUID[] events) {
    return jdbc.sql(LetterSql.OF_ORDER)
        .params(rules)
        .param("order", order)
        .param("events", events)
        .query(Letter.class)
        .list();
  }

  /** Returns the newest first. */
  List<Letter> list(LetterFilter filter, @Nullable Long before, int limit) {
    return jdbc.sql(LetterSql.NEWEST)
        .params(rules)
        .params(filter.parameters())
        .param("before", before)
        .param("limit", limit)
        .query(Letter.class)
        .list();
  }

  /** Returns unresolved dead letters, the oldest failure first. */
  List<Letter> unresolved(LetterFilter filter, int limit) {
    return jdbc.sql(LetterSql.OLDEST)
        .params(rules)
        .params(filter.unresolved().parameters())
        .param("limit", limit)
        .query(Letter.class)
        .list();
  }

  /** Counts the unresolved dead letters that match. */
  long countUnresolved(LetterFilter filter) {
    return jdbc.sql(LetterSql.COUNT)
        .params(filter.unresolved().parameters())
        .query(Long.class)
        .single();
  }

  Optional<Letter> find(long id) {
    return jdbc.sql(LetterSql.FIND).params(rules).param("id", id).query(Letter.class).optional();
  }

  /** Returns the dead letters of an outage whose automatic retry is due. */
  List<Long> dueForRedrive(int limit, boolean probe) {
    return jdbc.sql(LetterSql.DUE_FOR_REDRIVE)
        .params(rules)
        .param("probe", probe)
        .param("limit", limit)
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

  /** Returns the latest 200 audit entries, the oldest first. */
  List<Letter.Act> acts(long id) {
    return jdbc.sql(LetterSql.ACTS).param("id", id).query(Letter.Act.class).list();
  }
}
