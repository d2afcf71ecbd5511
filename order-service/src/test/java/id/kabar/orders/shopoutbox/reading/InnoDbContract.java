package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.shopoutbox.connection.GivenHandshakes;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.testservers.Database;
import id.kabar.testservers.MySqlServer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract on a server whose time zone and character set differ from Kabar's. */
abstract class InnoDbContract extends LostKeyContract {

  static final String TLS_VERSION = "show session status like 'Ssl_version'";

  MySqlServer server;
  ServerCertificate certificate;

  abstract MySqlServer.Product product();

  @BeforeAll
  void startServer(@TempDir Path folder) {
    certificate = ServerCertificate.in(folder);
    var options =
        new ArrayList<>(List.of("--default-time-zone=+07:00", "--character-set-server=latin1"));
    if (product() == MySqlServer.Product.MARIADB) { // with these, MySQL would generate none
      options.addAll(List.of("--ssl-cert=" + certificate.file(), "--ssl-key=" + certificate.key()));
    }
    server = MySqlServer.start(product(), options.toArray(String[]::new));
    shop = server.createDatabase("shop");
    kabar = server.createUser("shop", "kabar", "usage on *.*");
  }

  @AfterAll
  void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @Test
  void idlePollLeavesNoTransactionAndKeepsTheLockTimeout() {
    connection.inTransaction(now -> now);

    assertThat(connection.mayHaveDueRow()).isFalse();

    administer("set lock_wait_timeout = 1; lock tables kabar_outbox write");
    assertThat(connection.sql("select @@lock_wait_timeout").query(Long.class).single())
        .isEqualTo(5);
  }

  @Test
  void documentedUrlsEncryptAndFailuresNameTls() {
    String verified = "sslMode=verify-full&serverSslCert=" + certificate.file();
    assertThat(queryAs(kabar, TLS_VERSION)).doesNotContain("TLS");
    assertThat(List.of(verified, "sslMode=trust", "ssl-mode=REQUIRED"))
        .allSatisfy(it -> assertThat(queryAs(at("localhost", it), TLS_VERSION)).contains("TLS"));
    // The first host responds, so the driver never looks the remote one up.
    String withRemoteStandby = kabar.jdbcUrl().replaceFirst(".*//([^/]+).*", "$1,db.invalid");
    assertThat(queryAs(at(withRemoteStandby, ""), TLS_VERSION)).contains("TLS");

    assertTlsFails(at("127.0.0.1", verified));
    assertTlsFails(at("localhost", verified + ".missing"));
    assertTlsFails(at("localhost", "sslMode=verify-full"));
    assertTlsFails(at("localhost", "ssl-mode=typo"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ssl=require",
        "useSSL=true&verifyServerCertificate=false",
        "useSSL=true&requireSSL=true&verifyServerCertificate=false"
      })
  void providersUrlEncryptsWithoutVerification(String parameters) {
    assertThat(queryAs(at("127.0.0.1", parameters), TLS_VERSION)).contains("TLS");
  }

  @Test
  void providersUrlThatAsksForVerificationKeepsIt() {
    assertTlsFails(at("127.0.0.1", "useSSL=true"));
    assertTlsFails(at("127.0.0.1", "useSSL=TRUE"));
    assertTlsFails(at("127.0.0.1", "ssl=require&ssl-ca=" + certificate.file()));
  }

  @Test
  void preferredEncryptsARemoteConnection() {
    // The first host responds, so the driver never looks the remote one up.
    String hosts = kabar.jdbcUrl().replaceFirst(".*//([^/]+).*", "$1,db.invalid");

    assertThat(queryAs(at(hosts, "sslMode=PREFERRED"), TLS_VERSION)).contains("TLS");
  }

  @Test
  void dueIndexThatIsDisabledDoesNotCount() {
    String disabled = product() == MySqlServer.Product.MARIADB ? "ignored" : "invisible";
    shop.execute("alter table kabar_outbox alter index kabar_outbox_due " + disabled);

    createDueIndexAsAdvised();
  }

  @Test
  void readerDoctorAndMetricsShareOneCountOfHandshakes() {
    Database untrusted = at("127.0.0.1", "ssl-mode=VERIFY_IDENTITY");
    ReadingInstance reader = reader(untrusted);
    long before = connections();
    reader.start();
    await().until(() -> reader.fault().isPresent());

    for (int i = 0; i < 60; i++) {
      assertTlsFails(untrusted);
      assertThat(outbox(untrusted).backlog().problem()).contains("failed handshake");
    }

    assertThat(connections() - before).isLessThan(10);
  }

  @Test
  void onlyFailedHandshakesSinceTheLastLoginCount() throws SQLException {
    var time = new AtomicLong();
    var limit = GivenHandshakes.limitedBy(() -> time.addAndGet(Duration.ofDays(1).toNanos()));
    var untrusted = settings(at("localhost", "sslMode=verify-full"));
    var wrongPassword = settings(new Database(kabar.jdbcUrl(), kabar.user(), "wrong"));
    assertThatThrownBy(() -> limit.apply(untrusted)).hasMessageContaining("handshake 1 of");
    limit.apply(settings(kabar)).close();

    for (int i = 1; i < GivenHandshakes.MAX_FAILURES; i++) {
      assertThatThrownBy(() -> limit.apply(untrusted)).hasMessageContaining("handshake %s of", i);
      assertThatThrownBy(() -> limit.apply(wrongPassword))
          .hasMessageContaining("rejects the login");
    }

    assertThatThrownBy(() -> limit.apply(untrusted))
        .hasMessageContainingAll("stopped connecting", "TLS", "restart order-service");
  }

  @Test
  void expiredPasswordIsNamedAndWorksAfterThePauseOnceItIsRenewed() {
    Database expiring = server.createUser("shop", "expiring", "select on shop.*");
    administer("alter user expiring password expire");

    assertLoginIsRejectedUntil(
        expiring,
        () -> administer("alter user expiring identified by '" + expiring.password() + "'"));
  }

  private long connections() {
    String row = server.execute("shop", "show global status like 'Connections'").getFirst();
    return Long.parseLong(row.replaceAll("\\D", ""));
  }

  @Override
  public String script() {
    return "mysql.sql";
  }

  @Override
  public void administer(String sql) {
    server.execute("shop", sql);
  }

  @Override
  public void setReadOnly(boolean readOnly) {
    administer("set global read_only = " + readOnly);
  }

  @Override
  public void terminateKabarSessions() {
    server
        .execute("shop", "select id from information_schema.processlist where user = 'kabar'")
        .forEach(id -> administer("kill " + id));
  }

  /** Also makes the collation ignore case. */
  @Override
  public void useLatin1() {
    shop.execute("alter table kabar_outbox convert to character set latin1");
  }

  @Override
  public long rowsRead(ShopConnection connection) {
    return connection
        .sql("show session status like 'Handler_read%'")
        .query((row, _) -> row.getLong(2))
        .list()
        .stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  @Override
  public String idleTimeoutQuery() {
    return "select @@wait_timeout";
  }
}
