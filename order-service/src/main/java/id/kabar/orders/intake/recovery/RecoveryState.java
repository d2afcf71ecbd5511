package id.kabar.orders.intake.recovery;

import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.origin.RowOrigin;
import id.kabar.orders.outbox.Outbox;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Records which rows this database has. A restore rewinds that record with the orders. */
@Component
public class RecoveryState {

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

  /** A restore may have lost reports of this period that Kabar can neither recover nor name. */
  public record UncheckedPeriod(Instant from, Instant to) {}

  private final JdbcClient jdbc;
  private final Clock clock;
  private final boolean hasTable;

  /** Stored later, so that a request needs no statement for it. */
  private volatile boolean reportedOverHttp;

  /** No server that was lost can have seen a later row. */
  private volatile Instant serverChangedAt = Instant.MAX;

  /** The server that has all rows of the shop's table that it may have lost. */
  private volatile String recoveredServer = "";

  RecoveryState(JdbcClient jdbc, Clock clock, @Value("${orders.shop-outbox.url:}") String table) {
    this.hasTable = !table.isEmpty();
    this.jdbc = jdbc;
    this.clock = clock;
  }

  /** The clock of events, with which notification-service compares the time of a mark. */
  public long now() {
    return clock.millis();
  }

  public Server server() {
    storeNotedReport();
    return jdbc.sql(RecoverySql.SERVER).query(Server.class).single();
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
        || (hasTable && !server().id().equals(recoveredServer));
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
    return jdbc.sql(RecoverySql.RESTORED_AT)
        .query(OffsetDateTime.class)
        .optional()
        .map(OffsetDateTime::toInstant);
  }

  public boolean hasTable() {
    return hasTable;
  }

  /**
   * Whether a repeated erasure has covered the lost order of this number and customer.
   *
   * @param derived what the order derives from the customer's address
   */
  public boolean wasErased(String orderNumber, EmailAddress customer, ErasedAddress derived) {
    return jdbc.sql(RecoverySql.ERASURES_OF)
        .param(orderNumber)
        .query(
            (row, _) -> {
              var ids = List.of((UUID[]) row.getArray("event_ids").getArray());
              return addressOf(row).test(customer)
                  || ids.contains(derived.idIn(row.getObject("salt", UUID.class)))
                  || derived.eventIds().stream().anyMatch(ids::contains);
            })
        .list()
        .contains(true);
  }

  /** The addresses that a repeated erasure has removed from the orders that formerly had them. */
  public Predicate<EmailAddress> erasedAsFormer() {
    var erasures =
        jdbc.sql(RecoverySql.FORMER_ONLY_ERASURES).query((row, _) -> addressOf(row)).list();
    return address -> erasures.stream().anyMatch(it -> it.test(address));
  }

  private static Predicate<EmailAddress> addressOf(ResultSet erasure) throws SQLException {
    String digest = erasure.getString("digest");
    String salt = erasure.getString("salt");
    return address -> ErasedAddress.matches(digest, address, salt);
  }

  /** Whether a lost erasure removed this former address from an order before it had this event. */
  public boolean followedLostErasure(UUID event, UUID order, EmailAddress former) {
    return lostChanges(ChangeType.ERASURE, order.toString())
        .filter(
            it ->
                ErasedAddress.matches(
                    it.path("digest").stringValue(""), former, it.path("salt").stringValue("")))
        .map(it -> it.path("kept_ids").toString())
        .anyMatch(kept -> kept.contains(order.toString()) && !kept.contains(event.toString()));
  }

  /** The payloads of a {@link ChangeType} that are yet to be repeated and may contain the text. */
  public Stream<JsonNode> lostChanges(String type, String text) {
    return jdbc
        .sql(RecoverySql.LOST_CHANGES)
        .params(type, text)
        .query((row, _) -> parse(row.getString(1)))
        .list()
        .stream();
  }

  private static JsonNode parse(String payload) {
    try {
      return JsonMapper.shared().readTree(payload);
    } catch (JacksonException _) {
      return MissingNode.getInstance(); // ChangeRows reports it when its turn comes
    }
  }

  /** Whether the shop's table has all requested corrections and erasures. */
  public boolean keepsChanges() {
    return hasTable && jdbc.sql(RecoverySql.KEEPS_CHANGES).query(Boolean.class).single();
  }

  /** Whether some are known to be lost, or may be after a restore. A restart alone is no sign. */
  public boolean lacksChanges() {
    return hasTable && jdbc.sql(RecoverySql.LACKS_CHANGES).query(Boolean.class).single();
  }

  /** What notification-service needs of the repeated erasures among these erased ids. */
  public List<JsonNode> erasedFormerAddresses(List<UUID> ids) {
    return jdbc.sql(RecoverySql.FORMER_ADDRESSES)
        .param(ids.toArray(UUID[]::new))
        .query((row, _) -> JsonMapper.shared().readTree(row.getString(1)))
        .list();
  }

  public void acceptRestore(String operator) {
    jdbc.sql(RecoverySql.ACCEPT).param(operator).update();
  }
}
