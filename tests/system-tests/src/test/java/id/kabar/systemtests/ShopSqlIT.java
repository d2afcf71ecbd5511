package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Ports;
import id.kabar.oneserver.Addresses;
import id.kabar.oneserver.NewServer;
import id.kabar.oneserver.Question;
import id.kabar.oneserver.Release;
import id.kabar.support.link.Forwarder;
import id.kabar.support.link.HostLink;
import id.kabar.testservers.Database;
import id.kabar.testservers.MySqlServer;
import id.kabar.testservers.MySqlServer.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The user of a server folder's shop.sql, who connects from localhost through the host link. */
@Tag("slow")
class ShopSqlIT {

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource({"MARIADB, OFF", "MARIADB, ON", "MYSQL, OFF"})
  void logsInWithAndWithoutAnAnonymousUser(Product product, String skipNameResolve)
      throws IOException, SQLException {
    new NewServer(folder, new Addresses(8080, 9082, 9083, null), Release.running())
        .write(Map.of(Question.SHOP_DATABASE, "jdbc:mysql://localhost:3306/shop"));
    String password =
        Files.readString(folder.resolve("order-service.env"))
            .replaceFirst("(?s).*\nORDERS_SHOP_OUTBOX_PASSWORD=(\\S+).*", "$1");
    int port = Ports.free();
    String url = "jdbc:mariadb://localhost:%s/shop?allowPublicKeyRetrieval=true".formatted(port);
    var kabar = new Database(url, "kabar", password);

    try (var server = MySqlServer.start(product, "--skip-name-resolve=" + skipNameResolve);
        var _ = new Forwarder(folder.resolve("socket"), server.port())) {
      HostLink.listen(port, folder.resolve("socket"));
      server.createDatabase("shop");
      server.execute("shop", "create table kabar_outbox (id int)");
      server.execute("shop", Files.readString(folder.resolve("secrets/shop.sql")));
      assertThat(insertInANewSession(kabar)).isOne();

      server.execute("shop", "create user if not exists ''@localhost");

      assertThat(insertInANewSession(kabar)).isOne();
    }
  }

  /** A reused connection would not log in again, and would keep the forwarder from closing. */
  private static int insertInANewSession(Database database) throws SQLException {
    try (var connection = database.connect();
        var statement = connection.createStatement()) {
      return statement.executeUpdate("insert into kabar_outbox values (1)");
    }
  }
}
