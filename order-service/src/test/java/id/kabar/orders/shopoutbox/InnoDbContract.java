package id.kabar.orders.shopoutbox;

import id.kabar.testservers.MySqlServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** The contract on a server whose time zone and character set differ from Kabar's. */
abstract class InnoDbContract extends ShopOutboxContract {

  private MySqlServer server;

  abstract MySqlServer.Product product();

  @BeforeAll
  void startServer() {
    server =
        MySqlServer.start(product(), "--default-time-zone=+07:00", "--character-set-server=latin1");
    shop = server.createDatabase("shop");
    kabar = server.createUser("shop", "kabar", "usage on *.*");
  }

  @AfterAll
  void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @Override
  String script() {
    return "mysql.sql";
  }

  @Override
  void administer(String sql) {
    server.execute("shop", sql);
  }

  @Override
  void setReadOnly(boolean readOnly) {
    administer("set global read_only = " + readOnly);
  }

  @Override
  void terminateKabarSessions() {
    server
        .execute("shop", "select id from information_schema.processlist where user = 'kabar'")
        .forEach(id -> administer("kill " + id));
  }

  /** Also makes the collation ignore case. */
  @Override
  void useLatin1() {
    shop.execute("alter table kabar_outbox convert to character set latin1");
  }

  @Override
  long rowsRead(ShopConnection connection) {
    return connection
        .sql("show session status like 'Handler_read%'")
        .query((row, _) -> row.getLong(2))
        .list()
        .stream()
        .mapToLong(Long::longValue)
        .sum();
  }

  @Override
  String idleTimeoutQuery() {
    return "select @@wait_timeout";
  }
}
