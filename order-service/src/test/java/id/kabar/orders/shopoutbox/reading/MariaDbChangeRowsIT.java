package id.kabar.orders.shopoutbox.reading;

import id.kabar.testservers.Database;
import id.kabar.testservers.MySqlServer;
import id.kabar.testservers.OnlyInProof;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    coveredBy = "PostgresChangeRowsIT",
    except = {
      "correctionsAreRepeatedInTheirOrderAndBeforeNewRows",
      "erasureBecomesADoneRowWithoutPersonalData",
      "erasureIsRepeatedAfterEachLossAndSparesLaterOrders"
    })
class MariaDbChangeRowsIT extends ChangeRowsContract {

  private static MySqlServer server;
  private static Database shop;

  @BeforeAll
  static void startServer() {
    server = MySqlServer.start(MySqlServer.Product.MARIADB, "--default-time-zone=+07:00");
    shop = server.createDatabase("shop");
  }

  @AfterAll
  static void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @DynamicPropertySource
  static void shopOutbox(DynamicPropertyRegistry properties) {
    connect(properties, server.createUser("shop", "kabar", "usage on *.*"));
  }

  @Override
  String script() {
    return "mysql.sql";
  }

  @Override
  Database shop() {
    return shop;
  }

  @Override
  void administer(String sql) {
    server.execute("shop", sql);
  }
}
