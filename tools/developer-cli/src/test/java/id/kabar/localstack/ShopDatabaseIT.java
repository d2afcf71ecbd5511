package id.kabar.localstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.localstack.ShopDatabase.Row;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Tag("slow")
@Isolated // UpIT replaces the checkout that it reads
class ShopDatabaseIT {

  @Test
  void upgradeKeepsTheRowsAndKabarMayChangeOnlyRowsEvenOfARecreatedTable(@TempDir Path folder)
      throws SQLException {
    try (LocalStack stack = LocalStack.onFreePorts(folder.resolve("data"))) {
      stack.folder().claim();
      stack.with(Service.POSTGRES, 1).start("postgres");
      ShopDatabase shop = ShopDatabase.of(stack);
      ShopDatabase.create(stack.postgres());
      shop.commit(Row.testPayment());
      execute(shop, "alter table kabar_outbox drop column reference_digest");

      ShopDatabase.create(stack.postgres());

      assertThat(shop.hasWaitingRows()).isTrue();
      execute(shop, "select reference_digest from kabar_outbox");
      execute(shop, "drop table kabar_outbox; create table users (id int)");
      execute(shop, "create table kabar_outbox (type text, payload text)");
      try (Connection kabar = DriverManager.getConnection(shop.url(), "kabar", "kabar")) {
        Row.testPayment().insert(kabar); // for its corrections and erasures
        assertThatThrownBy(() -> kabar.createStatement().execute("truncate kabar_outbox"))
            .hasMessageContaining("permission denied");
        assertThatThrownBy(() -> kabar.createStatement().execute("select * from users"))
            .hasMessageContaining("permission denied");
      }
    }
  }

  private static void execute(ShopDatabase shop, String sql) throws SQLException {
    try (Connection connection = shop.connect()) {
      connection.createStatement().execute(sql);
    }
  }
}
