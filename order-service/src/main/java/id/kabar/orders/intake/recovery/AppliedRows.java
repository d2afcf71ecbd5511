package id.kabar.orders.intake.recovery;

import id.kabar.orders.intake.origin.RowKey;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Records which rows this database has. A restore rewinds that record with the orders. */
@Component
public record AppliedRows(JdbcClient jdbc) {

  /**
   * The running database server.
   *
   * @param comparedMs it has the rows that were done by this time of the shop; null if unknown
   * @param shopRestoredAt set from the declaration of the shop's restore until the next comparison
   */
  public record Server(
      String id,
      @Nullable Long comparedMs,
      boolean tableHasAllReports,
      @Nullable Instant shopRestoredAt) {}

  public Server server() {
    return jdbc.sql(RecoverySql.SERVER).query(Server.class).single();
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
  public boolean recordApplied(String server, List<RowKey> rowKeys, long shopTime) {
    return jdbc.sql(RecoverySql.APPLIED)
            .param("server", server)
            .param("keys", RowKey.storedArray(rowKeys))
            .param("shopTime", shopTime)
            .update()
        > 0;
  }

  public Set<String> appliedAmong(List<String> recordKeys) {
    return jdbc.sql(RecoverySql.KNOWN)
        .param("keys", recordKeys.toArray(String[]::new))
        .query((row, _) -> row.getString(1))
        .set();
  }

  public void prune(long beforeShopTime) {
    jdbc.sql(RecoverySql.PRUNE).param("before", beforeShopTime).update();
    jdbc.sql(RecoverySql.PRUNE_ORIGINS).update();
    jdbc.sql(RecoverySql.ACCEPT_COMPLETE).update();
  }
}
