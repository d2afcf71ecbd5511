package id.kabar.orders.recovery;

import id.kabar.orders.outbox.Outbox;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Records which rows this database has. A restore rewinds that record with the orders. */
@Component
public class RecoveryState {

  /**
   * The running database server.
   *
   * @param comparedMs it has the rows that were done by this time of the shop; null if unknown
   */
  public record Server(String id, @Nullable Long comparedMs, boolean tableHasAllReports) {}

  /** A restore may have lost reports of this period that Kabar can neither recover nor name. */
  public record UncheckedPeriod(Instant from, Instant to) {}

  private final JdbcClient jdbc;
  private final Clock clock;

  /** Stored by the reader, so that a request needs no statement for it. */
  private volatile boolean reportedOverHttp;

  RecoveryState(JdbcClient jdbc, Clock clock) {
    this.jdbc = jdbc;
    this.clock = clock;
  }

  /** The clock of events, with which notification-service compares the time of a mark. */
  public long now() {
    return clock.millis();
  }

  public Server server() {
    if (reportedOverHttp) {
      recordUntracedReport();
      reportedOverHttp = false;
    }
    return jdbc.sql(RecoverySql.SERVER).query(Server.class).single();
  }

  /** For a report that may have no event. */
  public void noteReport() {
    if (RowOrigin.current().isEmpty()) {
      reportedOverHttp = true;
    }
  }

  public void recordUntracedReport() {
    jdbc.sql(RecoverySql.UNTRACED).update();
  }

  /** Returns false if the server has changed. */
  public boolean recordComparison(String server, long shopTime, boolean olderVersion) {
    return jdbc.sql(RecoverySql.COMPARED)
            .param("server", server)
            .param("shopTime", shopTime)
            .param("olderVersion", olderVersion)
            .update()
        > 0;
  }

  /** Returns false if the server has changed, and so may lack what these rows have committed. */
  public boolean recordApplied(String server, List<String> rowKeys, long shopTime) {
    return jdbc.sql(RecoverySql.APPLIED)
            .param("server", server)
            .param("keys", rowKeys.toArray(String[]::new))
            .param("shopTime", shopTime)
            .update()
        > 0;
  }

  public Set<String> appliedAmong(List<String> rowKeys) {
    return jdbc.sql(RecoverySql.KNOWN)
        .param("keys", rowKeys.toArray(String[]::new))
        .query((row, _) -> row.getString(1))
        .set();
  }

  public void pruneApplied(long beforeShopTime) {
    jdbc.sql(RecoverySql.PRUNE).param("before", beforeShopTime).update();
  }

  /** Adds the headers of the current row to a new event, in its transaction. */
  public Outbox.Event withOrigin(Outbox.Event event) {
    RowOrigin row = RowOrigin.current().orElse(null);
    if (row == null) {
      reportedOverHttp = true;
      return event;
    }
    if (RowOrigin.isRecovering()) {
      jdbc.sql(RecoverySql.ADD_RECOVERED)
          .params(event.id(), row.takenAt().atOffset(ZoneOffset.UTC))
          .update();
    }
    return event.withHeaders(row.headers());
  }

  /** A recovered event stays in doubt if Kafka loses it and it is rebuilt. */
  public Outbox.Event withStoredOrigin(Outbox.Event event) {
    return jdbc.sql(RecoverySql.RECOVERED)
        .param(event.id())
        .query(OffsetDateTime.class)
        .optional()
        .map(at -> event.withHeaders(Map.of(RowOrigin.RECOVERED, at.toInstant().toString())))
        .orElse(event);
  }

  public Optional<UncheckedPeriod> unchecked() {
    return jdbc.sql(RecoverySql.UNCHECKED).query(UncheckedPeriod.class).optional();
  }

  public void acceptRestore(String operator) {
    jdbc.sql(RecoverySql.ACCEPT).param(operator).update();
  }
}
