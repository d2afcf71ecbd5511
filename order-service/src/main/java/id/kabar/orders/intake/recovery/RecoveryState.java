package id.kabar.orders.intake.recovery;

import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.intake.origin.RowOrigin;
import id.kabar.orders.outbox.Outbox;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Knows what a restore or failover may have lost, and how far the recovery has come. */
@Component
public class RecoveryState {

  /** A restore may have lost reports of this period that Kabar can neither recover nor name. */
  public record UncheckedPeriod(Instant from, Instant to) {}

  private final JdbcClient jdbc;
  private final AppliedRows applied;
  private final Clock clock;
  private final boolean hasTable;

  /** Stored later, so that a request needs no statement for it. */
  private volatile boolean reportedOverHttp;

  /** No server that was lost can have seen a later row. */
  private volatile Instant serverChangedAt = Instant.MAX;

  /** The server that has all rows of the shop's table that it may have lost. */
  private volatile String recoveredServer = "";

  RecoveryState(
      JdbcClient jdbc,
      AppliedRows applied,
      Clock clock,
      @Value("${orders.shop-outbox.url:}") String table) {
    this.hasTable = !table.isEmpty();
    this.jdbc = jdbc;
    this.applied = applied;
    this.clock = clock;
  }

  /** The clock of events, with which notification-service compares the time of a mark. */
  public long now() {
    return clock.millis();
  }

  /** Keeps {@link #noteReport} across a restart. */
  public void storeNotedReport() {
    if (reportedOverHttp) {
      recordUntracedReport();
      reportedOverHttp = false;
    }
  }

  public void noteServerChange() {
    serverChangedAt = clock.instant();
  }

  public void noteRecovered(String server) {
    recoveredServer = server;
  }

  /** Whether a restore or failover may have lost reports that can still be reported again. */
  public boolean mayLackReports() {
    return unchecked().isPresent()
        || lacksChanges()
        || (hasTable && !applied.server().id().equals(recoveredServer));
  }

  /** Whether a row that was taken at this time can have been applied only on the running server. */
  public boolean isSinceServerChange(long takenAt) {
    return takenAt >= serverChangedAt.toEpochMilli();
  }

  /** Notes a report that arrived over HTTP. */
  public void noteReport(Origin origin) {
    if (origin == Origin.Http.REQUEST) {
      reportedOverHttp = true;
    }
  }

  public void recordUntracedReport() {
    jdbc.sql(RecoverySql.UNTRACED).update();
  }

  /**
   * Leaves the restore that is being compared unchecked, or all recent ones if it has no record.
   */
  public void recordExpiredRow() {
    if (jdbc.sql(RecoverySql.INCOMPLETE).update() == 0) {
      recordUntracedReport();
    }
  }

  /** Adds the headers of its row to a new event, in its transaction. */
  public Outbox.Event withOrigin(Outbox.Event event, Origin origin) {
    noteReport(origin);
    if (!(origin instanceof RowOrigin row)) {
      return event;
    }
    Map<String, String> headers = row.headers();
    if (row.recovered() || row.createdAt().isBefore(serverChangedAt)) {
      jdbc.sql(RecoverySql.ADD_ORIGIN)
          .param(event.id())
          .param(headers.keySet().toArray(String[]::new))
          .param(headers.values().toArray(String[]::new))
          .update();
    }
    return event.withHeaders(headers);
  }

  /** For an event that is rebuilt because Kafka has lost it. */
  public Outbox.Event withStoredOrigin(Outbox.Event event) {
    Map<String, String> headers = new HashMap<>();
    jdbc.sql(RecoverySql.ORIGIN)
        .param(event.id())
        .query(
            row -> {
              headers.put(row.getString("key"), row.getString("value"));
            });
    return event.withHeaders(headers);
  }

  public Optional<UncheckedPeriod> unchecked() {
    return jdbc.sql(RecoverySql.UNCHECKED).query(UncheckedPeriod.class).optional();
  }

  /** Whether the shop's table has been compared since the latest restore. */
  public boolean isCompared() {
    return jdbc.sql(RecoverySql.IS_COMPARED).query(Boolean.class).single();
  }

  /** The latest restore by restore.sh. A failover leaves no record. */
  public Optional<Instant> restoredAt() {
    return time(RecoverySql.RESTORED_AT);
  }

  /** The time to which the latest restore of the last 30 days went back. */
  public Optional<Instant> restoredTo() {
    return time(RecoverySql.RESTORED_TO);
  }

  /** When an operator accepted the period that the latest restore had left unchecked. */
  public Optional<Instant> acceptedAt() {
    return time(RecoverySql.ACCEPTED_AT);
  }

  private Optional<Instant> time(String query) {
    return jdbc.sql(query).query(OffsetDateTime.class).optional().map(OffsetDateTime::toInstant);
  }

  public boolean hasTable() {
    return hasTable;
  }

  /** Whether the shop's table has all requested corrections and erasures. */
  public boolean keepsChanges() {
    return hasTable && jdbc.sql(RecoverySql.KEEPS_CHANGES).query(Boolean.class).single();
  }

  /** Whether some are known to be lost, or may be after a restore. A restart alone is no sign. */
  public boolean lacksChanges() {
    return hasTable && jdbc.sql(RecoverySql.LACKS_CHANGES).query(Boolean.class).single();
  }

  public void acceptRestore(String operator) {
    jdbc.sql(RecoverySql.ACCEPT).param(operator).update();
  }
}
