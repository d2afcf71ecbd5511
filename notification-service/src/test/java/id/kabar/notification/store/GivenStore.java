package id.kabar.notification.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.flywaydb.core.Flyway;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionTemplate;

/** The store on one connection, like one instance without its send loop. */
final class GivenStore implements AutoCloseable {

  /** No claim expires unless a test makes it expire. */
  static final Duration LIFETIME = Duration.ofHours(1);

  final SingleConnectionDataSource connection;
  final JdbcClient jdbc;
  final QueueStatements statements;
  final Inbox inbox;
  final Claims claims;
  final Results results;
  final Expiry expiry;
  final WaitingEmails waiting;
  final ReplayQueue replays;
  final Pruning pruning;

  GivenStore(Database database) {
    connection =
        new SingleConnectionDataSource(
            database.jdbcUrl(), database.user(), database.password(), true);
    jdbc = JdbcClient.create(connection);
    statements = new QueueStatements(connection);
    var meters = new SimpleMeterRegistry();
    var metrics = new QueueMetrics(meters, Clock.systemUTC());
    NotificationSettings settings = GivenSettings.notification();
    EmailProviders providers = mock();
    when(providers.primary())
        .thenReturn(new SelectedProvider("smtp", mock(), LIFETIME, Duration.ZERO));
    when(providers.claimLifetime()).thenReturn(LIFETIME);
    var checkpoints =
        new LedgerCheckpoints(statements, new TransactionTemplate(), mock(), providers);
    inbox = new Inbox(statements, metrics, checkpoints);
    results = new Results(statements, metrics);
    claims =
        new Claims(
            statements,
            results,
            metrics,
            checkpoints,
            new OrderingSettings(Duration.ofMinutes(15)),
            settings);
    expiry = new Expiry(statements, metrics, providers);
    waiting = new WaitingEmails(statements);
    replays = new ReplayQueue(jdbc, statements, meters);
    pruning = new Pruning(statements, settings);
  }

  static Database migratedDatabase() {
    Database database = TestPostgres.shared().freshDatabase("store", "notification_service");
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .load()
        .migrate();
    return database;
  }

  static NewEmail receipt() {
    return email(UUID.randomUUID(), EmailKinds.RECEIPT_TYPE, new OrderPosition(1, null, null));
  }

  static NewEmail refundAfter(NewEmail previous) {
    return email(
        previous.envelope().orderId(),
        "id.kabar.OrderRefunded.v1",
        new OrderPosition(previous.position().sequence() + 1, id(previous), null));
  }

  static NewEmail shopCopyOf(NewEmail original) {
    return email(
        original.envelope().orderId(),
        original.envelope().type(),
        new OrderPosition(original.position().sequence(), null, id(original)));
  }

  static NewEmail email(UUID order, String type, OrderPosition position) {
    UUID id = UUID.randomUUID();
    byte[] data =
        ("{\"eventId\":\"" + id + "\",\"customerEmail\":\"ani@example.com\"}").getBytes(UTF_8);
    Headers headers = new RecordHeaders().add("ce_type", type.getBytes(UTF_8));
    return new NewEmail(
        new Envelope(id, order, type, data), null, headers, null, Instant.now(), position);
  }

  static UUID id(NewEmail email) {
    return email.envelope().eventId();
  }

  static ClaimRequest upTo(int limit) {
    return new ClaimRequest(limit, LIFETIME, null);
  }

  static FailedAttempt failure(Cause cause) {
    return new FailedAttempt(cause, "failed", "smtp", 451, cause == Cause.OUTCOME_UNKNOWN);
  }

  void empty() {
    run(
        "delete from inbox; delete from dead_letter; delete from processed_event; update provider set shut_until = null");
  }

  int enqueue(NewEmail... emails) {
    return inbox.enqueue(List.of(emails));
  }

  /** Claims without waiting for postponed emails to become due. */
  List<ClaimedEmail> claim() {
    run("update inbox set due_at = least(due_at, now())");
    return claims.claim(upTo(10));
  }

  ClaimedEmail claimOnly(NewEmail expected) {
    List<ClaimedEmail> claimed = claim();
    assertThat(claimed).extracting(ClaimedEmail::eventId).containsExactly(id(expected));
    return claimed.getFirst();
  }

  void markSent(ClaimedEmail email) {
    results.markSent(List.of(new Sent(email, "smtp", "message", System.nanoTime())));
  }

  void retry(ClaimedEmail email, Cause cause) {
    results.retryLater(List.of(new Retry(email, failure(cause), email.failures(), Duration.ZERO)));
  }

  void deadLetter(ClaimedEmail email, Cause cause) {
    results.deadLetter(List.of(new Failed(email, failure(cause))));
  }

  void expireClaims() {
    run(
        "update processed_event set claim_expires_at = now() - interval '1 s' where state = 'SENDING'");
    run("update inbox set due_at = now()");
  }

  int run(String sql, Object... parameters) {
    return jdbc.sql(sql).params(parameters).update();
  }

  List<String> texts(String sql) {
    return jdbc.sql(sql).query(String.class).list();
  }

  @Override
  public void close() {
    connection.destroy();
  }
}
