package id.kabar.orders.shopoutbox.recovery;

import static id.kabar.orders.shopoutbox.connection.KabarUnavailable.inKabar;
import static java.util.Objects.requireNonNull;

import id.kabar.orders.intake.recovery.ChangeType;
import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.KabarUnavailable;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.table.Ascii;
import id.kabar.orders.shopoutbox.table.Row;
import id.kabar.support.database.TransactionHeartbeat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Writes requested corrections and erasures as done rows, and repeats those that Kabar has lost.
 */
@Component
public class ChangeRows {

  private static final Logger log = LoggerFactory.getLogger(ChangeRows.class);

  /** What this instance has recovered since it started. */
  public record Recovered(int reports, int corrections, int erasures) {}

  private record Change(
      String id, String type, @Nullable String payload, @Nullable String orderNumber) {}

  private final Map<String, Integer> recovered = new ConcurrentHashMap<>();
  private final ShopOutboxSettings settings;
  private final JdbcClient kabar;
  private final TransactionTemplate transaction;
  private final RecoveryState state;
  private final List<ChangeType> types;
  private volatile boolean mayInsert;

  ChangeRows(
      ShopOutboxSettings settings,
      JdbcClient kabar,
      TransactionTemplate transaction,
      RecoveryState state,
      List<ChangeType> types) {
    this.settings = settings;
    this.kabar = kabar;
    this.transaction = transaction;
    this.state = state;
    this.types = types;
  }

  void probe(ShopConnection shop) {
    mayInsert = shop.inTransaction(_ -> shop.key().numbered() && shop.access().mayInsert());
  }

  /** Records whether the table keeps the changes, for the time after a restore. */
  public void check(ShopConnection shop) {
    if (anyUnwritten()) { // an idle shop gets no query
      probe(shop);
    }
    boolean kept = mayInsert && settings.payloadRetention().isPositive();
    var values = Map.of("mayInsert", kept, "retention", settings.retention().toString());
    inKabar(() -> kabar.sql(ChangeRowSql.CHECKED).params(values).update());
  }

  /** The shop commits first. A crash in between writes a row twice, but it is repeated once. */
  public void write(ShopConnection shop) {
    if (mayInsert && anyUnwritten()) {
      transaction.executeWithoutResult(
          _ -> TransactionHeartbeat.during(() -> shop.inTransaction(now -> insert(shop, now))));
    }
  }

  private boolean anyUnwritten() {
    return inKabar(kabar.sql(ChangeRowSql.ANY_UNWRITTEN).query(Boolean.class)::single);
  }

  private int insert(ShopConnection shop, long now) {
    if (!shop.key().numbered()) { // the numbering may be gone since the last probe
      return 0;
    }
    var changes = kabar.sql(ChangeRowSql.TAKE_UNWRITTEN).param(now).query(Change.class).list();
    for (Change it : changes) {
      boolean kept =
          settings.payloadRetention().isPositive() || it.type().equals(ChangeType.ERASURE);
      shop.sql(ChangeRowSql.INSERT)
          .param(it.type())
          .param(Ascii.escape(kept ? it.payload() : null, Integer.MAX_VALUE))
          .param(it.id())
          .param(Ascii.escape(it.orderNumber(), Row.ORDER_NUMBER_LENGTH))
          .param(now)
          .update();
    }
    return changes.size();
  }

  /**
   * Copies a row to Kabar's database, where it outlasts a crash or a backup during the recovery.
   */
  void addLost(ShopConnection shop, long id) {
    shop.inTransaction(_ -> shop.sql(ChangeRowSql.READ).param(id).query().listOfRows())
        .forEach(row -> inKabar(kabar.sql(ChangeRowSql.ADD_LOST).params(row)::update));
  }

  /** Returns whether any change was lost. */
  boolean repeatLost() {
    List<Change> lost = inKabar(kabar.sql(ChangeRowSql.LOST).query(Change.class)::list);
    for (Change change : lost) {
      try {
        transaction.executeWithoutResult(_ -> repeat(change));
      } catch (RuntimeException failure) {
        if (Fault.isOutage(failure)) {
          throw new KabarUnavailable(Fault.of(failure).detail());
        }
        log.error("Cannot repeat the lost change {}: its payload is gone or invalid", change.id());
        state.recordUntracedReport();
        remove(change);
      }
    }
    return !lost.isEmpty();
  }

  private void repeat(Change change) {
    if (remove(change)) { // first, so that another instance waits and does not overtake it
      var type = types.stream().filter(it -> it.rowType().equals(change.type())).findAny();
      type.orElseThrow().repeat(requireNonNull(change.payload()));
      count(change.type());
    }
  }

  private boolean remove(Change change) {
    return kabar.sql(ChangeRowSql.REMOVE).param(change.id()).update() > 0;
  }

  void count(String type) {
    recovered.merge(type, 1, Integer::sum);
  }

  public Recovered recovered() {
    return new Recovered(
        recovered.getOrDefault("report", 0),
        recovered.getOrDefault(ChangeType.CORRECTION, 0),
        recovered.getOrDefault(ChangeType.ERASURE, 0));
  }
}
