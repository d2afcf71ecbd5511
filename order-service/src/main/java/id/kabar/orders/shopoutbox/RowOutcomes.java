package id.kabar.orders.shopoutbox;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.recovery.RowOutcomeSql;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.support.tasks.PeriodicTasks;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
      String version,
      boolean rejected) {}

  private record Cell(long id, long createdMs, @Nullable String text) {

    String key() {
      return new RowKey(id, createdMs).stored();
    }
  }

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
      while (outbox.isEnabled() && (added || outbox.keepsOutcomes())) {
        List<Due> due = due();
        if (!writeNew(due) && !retryRejected(due)) {
          return;
        }
      }
    } finally {
      writing.release();
    }
  }

  private List<Due> due() {
    return jdbc.sql(RowOutcomeSql.DUE).param("limit", RowOutcomeSql.BATCH).query(Due.class).list();
  }

  /** Returns whether more may follow. A row that rejects its outcome delays no other row. */
  private boolean writeNew(List<Due> due) {
    List<Due> batch = due.stream().filter(it -> !it.rejected()).toList();
    try {
      return !batch.isEmpty() && writeTogether(batch) && batch.size() >= RowOutcomeSql.BATCH;
    } catch (ShopOutbox.Unavailable failure) {
      requireRejection(failure);
      byEvent(batch).forEach(this::writeRowByRow);
      return true;
    }
  }

  /** Each row has its own transaction, because a deferred constraint fails only at the commit. */
  private void writeRowByRow(List<Due> rowsOfEvent) {
    int written = 0;
    for (Due row : rowsOfEvent) {
      try {
        written += writeToShop(List.of(row)).size();
      } catch (ShopOutbox.Unavailable failure) {
        postpone(row, failure);
      }
    }
    if (written == rowsOfEvent.size()) {
      markWritten(rowsOfEvent);
    }
  }

  /**
   * Throws the first rejection, so the task fails for as long as there is one, and each run causes
   * only one error in the shop's database. Returns whether more may follow.
   */
  private boolean retryRejected(List<Due> due) {
    boolean progress = false;
    for (List<Due> rowsOfEvent : byEvent(due.stream().filter(Due::rejected).toList())) {
      try {
        if (writeTogether(rowsOfEvent)) {
          progress = true;
        } else {
          PeriodicTasks.markSkipped(); // another instance may be retrying it
        }
      } catch (ShopOutbox.Unavailable failure) {
        postpone(rowsOfEvent.getFirst(), failure);
        throw failure;
      }
    }
    return progress;
  }

  private void postpone(Due entry, ShopOutbox.Unavailable failure) {
    requireRejection(failure);
    jdbc.sql(RowOutcomeSql.POSTPONE).paramSource(entry).update();
  }

  private static void requireRejection(ShopOutbox.Unavailable failure) {
    if (failure.isOutage()) {
      throw failure;
    }
  }

  private static Collection<List<Due>> byEvent(List<Due> rows) {
    return rows.stream().collect(groupingBy(Due::eventId, LinkedHashMap::new, toList())).values();
  }

  /** Returns whether it has written any. A row that another transaction holds stays due. */
  private boolean writeTogether(List<Due> due) {
    List<Due> written = writeToShop(due);
    markWritten(written);
    return !written.isEmpty();
  }

  private List<Due> writeToShop(List<Due> due) {
    List<Due> written =
        outbox.inTransaction(
            (shop, _) -> outbox.findOutcomeColumn(shop) ? write(shop, due) : List.of());
    added = false;
    return written;
  }

  private void markWritten(List<Due> written) {
    jdbc.sql(RowOutcomeSql.WRITTEN)
        .param(written.stream().map(Due::version).toArray(String[]::new))
        .param(written.stream().map(Due::eventId).toArray(UUID[]::new))
        .update();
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
    while (after == 0 && outbox.isEnabled() && writeNew(due())) {} // those of an outage of the shop
    List<Cell> stored =
        outbox.inTransaction(
            (shop, _) ->
                outbox.findOutcomeColumn(shop)
                    ? shop.sql(RowOutcomeSql.PAGE).param("after", after).query(Cell.class).list()
                    : List.of());
    List<Cell> rows = withUnwritten(stored);
    rows.forEach(this::keepUnfinished);
    return new OutcomePage(
        words(rows, KIND + " " + ID).map(it -> new EmailOutcome(it[1], it[0])).toList(),
        words(rows, ATTENTION).map(it -> new EmailAttention(it[1], it[2])).toList(),
        rows.isEmpty() ? null : rows.getLast().id());
  }

  /** A row that is locked, or has rejected its outcome, may still show an earlier one. */
  private List<Cell> withUnwritten(List<Cell> rows) {
    Map<String, String> unwritten = new HashMap<>();
    jdbc.sql(RowOutcomeSql.UNWRITTEN)
        .param(rows.stream().map(Cell::key).toArray(String[]::new))
        .query(
            row -> {
              unwritten.put(row.getString("key"), row.getString("text"));
            });
    return rows.stream()
        .map(it -> new Cell(it.id(), it.createdMs(), unwritten.getOrDefault(it.key(), it.text())))
        .toList();
  }

  /** An erased row is not recovered after a restore, but must still get its final outcome. */
  private void keepUnfinished(Cell row) {
    words(List.of(row), ATTENTION)
        .forEach(
            it ->
                jdbc.sql(RowOutcomeSql.ADD_ROWS)
                    .param(new String[] {it[1]})
                    .param(new String[] {row.key()})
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
