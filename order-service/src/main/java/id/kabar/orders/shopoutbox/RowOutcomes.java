package id.kabar.orders.shopoutbox;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.recovery.RowOutcomeSql;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.namedparam.SimplePropertySqlParameterSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Keeps the outcome of each email in its rows of the shop's outbox, which outlive a restore. */
@Component
public class RowOutcomes {

  private static final String KIND = "(sent|failed|discarded|erased)";
  private static final String ID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";
  private static final String REASON = "[A-Z_]{1,50}";
  private static final String ATTENTION = "attention " + ID + " " + REASON;

  public record EmailOutcome(
      @NotNull @Pattern(regexp = ID, message = "must be a UUID") String eventId,
      @NotNull @Pattern(regexp = KIND) String outcome) {}

  /** Why an email needs a person. Without a reason, it no longer does. */
  public record EmailAttention(
      @NotNull @Pattern(regexp = ID, message = "must be a UUID") String eventId,
      @Pattern(regexp = REASON) @Nullable String reason) {}

  /**
   * The outcomes of some rows, and the last id of those rows; null if there are none.
   *
   * @param attention apart, because these emails are not finished
   */
  public record OutcomePage(
      List<EmailOutcome> outcomes, List<EmailAttention> attention, @Nullable Long next) {}

  private record Due(
      UUID eventId,
      @Nullable String text,
      boolean finished,
      long id,
      long createdMs,
      String version) {}

  private record Cell(long id, long createdMs, @Nullable String text) {}

  private final ShopOutbox outbox;
  private final JdbcClient jdbc;
  private final ShopOutboxSettings settings;
  private final Semaphore writing = new Semaphore(1);

  /** Without the column, only a new outcome causes a query, so an idle shop gets none. */
  private volatile boolean added = true;

  public RowOutcomes(ShopOutbox outbox, JdbcClient jdbc, ShopOutboxSettings settings) {
    this.outbox = outbox;
    this.jdbc = jdbc;
    this.settings = settings;
  }

  /** Stores outcomes until their rows are known and the shop's database is available. */
  public void add(List<EmailOutcome> outcomes) {
    store(
        RowOutcomeSql.ADD_OUTCOMES,
        outcomes.stream().map(EmailOutcome::eventId).toArray(String[]::new),
        outcomes.stream().map(EmailOutcome::outcome).toArray(String[]::new));
  }

  /** Like {@link #add}, but never replaces the outcome of a finished email. */
  public void addAttention(List<EmailAttention> emails) {
    store(
        RowOutcomeSql.ADD_ATTENTION,
        emails.stream().map(EmailAttention::eventId).toArray(String[]::new),
        emails.stream().map(it -> Objects.toString(it.reason(), "")).toArray(String[]::new));
  }

  private void store(String statement, String[] events, String[] values) {
    if (outbox.isEnabled()) {
      jdbc.sql(statement).param(events).param(values).update();
      added = true;
    }
  }

  /** Not a fixed delay: such tasks share one thread, and this one may wait for the shop. */
  @Scheduled(fixedRate = 1, timeUnit = TimeUnit.SECONDS)
  public void write() {
    if (!writing.tryAcquire()) {
      return;
    }
    try {
      while (outbox.isEnabled() && (added || outbox.keepsOutcomes()) && writeBatch()) {}
    } finally {
      writing.release();
    }
  }

  /** Returns whether more may follow. A row that another transaction holds stays due. */
  private boolean writeBatch() {
    List<Due> due =
        jdbc.sql(RowOutcomeSql.DUE).param("limit", RowOutcomeSql.BATCH).query(Due.class).list();
    if (due.isEmpty()) {
      return false;
    }
    List<Due> written =
        outbox.inTransaction(
            (shop, _) -> outbox.findOutcomeColumn(shop) ? write(shop, due) : List.of());
    added = false;
    jdbc.sql(RowOutcomeSql.WRITTEN)
        .param(written.stream().map(Due::version).toArray(String[]::new))
        .param(written.stream().map(Due::eventId).toArray(UUID[]::new))
        .update();
    return due.size() >= RowOutcomeSql.BATCH && !written.isEmpty();
  }

  private static List<Due> write(ShopConnection shop, List<Due> due) {
    List<Long> ids = due.stream().map(Due::id).toList();
    Set<Long> held =
        new HashSet<>(
            ShopConnection.inSlices(
                ids, some -> ShopConnection.ids(shop.sql(RowOutcomeSql.ROWS).param("ids", some))));
    shop.lock(ids).forEach(held::remove);
    var waiting = due.stream().filter(it -> held.contains(it.id())).map(Due::eventId).toList();
    List<Due> free = due.stream().filter(it -> !waiting.contains(it.eventId())).toList();
    shop.batch(
        RowOutcomeSql.WRITE, free.stream().map(SimplePropertySqlParameterSource::new).toList());
    return free;
  }

  /** Reads the rows after an id, in any status. Ignores a value that Kabar has not written. */
  public OutcomePage page(long after) {
    while (after == 0 && outbox.isEnabled() && writeBatch()) {} // those of an outage of the shop
    List<Cell> rows =
        outbox.inTransaction(
            (shop, _) ->
                outbox.findOutcomeColumn(shop)
                    ? shop.sql(RowOutcomeSql.PAGE).param("after", after).query(Cell.class).list()
                    : List.of());
    rows.forEach(this::keepUnfinished);
    return new OutcomePage(
        words(rows, KIND + " " + ID).map(it -> new EmailOutcome(it[1], it[0])).toList(),
        words(rows, ATTENTION).map(it -> new EmailAttention(it[1], it[2])).toList(),
        rows.isEmpty() ? null : rows.getLast().id());
  }

  /** An erased row is not recovered after a restore, but must still get its final outcome. */
  private void keepUnfinished(Cell row) {
    String key = new RowKey(row.id(), row.createdMs()).stored();
    words(List.of(row), ATTENTION)
        .forEach(
            it ->
                jdbc.sql(RowOutcomeSql.ADD_ROWS)
                    .param(new String[] {it[1]})
                    .param(new String[] {key})
                    .update());
  }

  private static Stream<String[]> words(List<Cell> rows, String pattern) {
    return rows.stream()
        .map(row -> String.valueOf(row.text()))
        .filter(text -> text.matches(pattern))
        .map(text -> text.split(" ", 3));
  }

  @Scheduled(initialDelay = 1, fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
  void prune() {
    jdbc.sql(RowOutcomeSql.PRUNE).param(settings.retention().plusDays(1).toString()).update();
  }
}
