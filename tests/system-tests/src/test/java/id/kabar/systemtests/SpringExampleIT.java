package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.shop.Payments;
import id.kabar.testservers.Database;
import java.io.IOException;
import java.math.BigDecimal;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** examples/spring on PostgreSQL. This module's POM compiles it with the tests. */
@ExtendWith(RunningKabar.class)
@ConnectsAShop
@Tag("slow")
class SpringExampleIT {

  /** The shop rejects the payment of SP-1 only at its commit, after the report is inserted. */
  private static final String SHOP =
      """
      create table orders (
        order_number text primary key, customer_email text, customer_name text,
        customer_locale text, currency text, total_amount bigint, paid_at timestamptz);
      insert into orders values
        ('SP-1', 'spring-1@customers.kabar.example', 'Budi', 'en-US', 'USD', 1250),
        ('SP-2', 'spring-2@customers.kabar.example', '山田 太郎 🌸', 'en-US', 'USD', 7086);
      create function decline() returns trigger language plpgsql as $$ begin raise 'declined'; end $$;
      create constraint trigger decline after update on orders initially deferred
        for each row when (new.order_number = 'SP-1') execute function decline();
      """;

  @EnableTransactionManagement
  static class Transactions {}

  @Test
  void sendsAReceiptForACommitAndNoneForARollback(Kabar kabar) throws IOException {
    ExampleDatabase database = ExampleDatabase.onPostgres(kabar, "spring");
    database.owner().execute(SHOP);
    try (ConnectedShop connected = new ConnectedShop(kabar, database);
        AnnotationConfigApplicationContext shop = start(database.owner())) {
      Payments payments = shop.getBean(Payments.class);

      assertThatThrownBy(() -> payments.markPaid("SP-1")).hasStackTraceContaining("declined");
      payments.markPaid("SP-2");

      assertThat(connected.awaitEmails())
          .containsExactly(
              OrderEmail.receipt(
                  "spring-2@" + Shop.CUSTOMERS,
                  "山田 太郎 🌸",
                  "SP-2",
                  "USD",
                  new BigDecimal("70.86")));
      assertThat(database.count("select last_value from kabar_outbox_id_seq"))
          .as("reports inserted, including the one that was rolled back")
          .isEqualTo(2);
    }
  }

  private static AnnotationConfigApplicationContext start(Database database) {
    DataSource source =
        new DriverManagerDataSource(database.jdbcUrl(), database.user(), database.password());
    var context = new AnnotationConfigApplicationContext();
    context.registerBean(JdbcClient.class, () -> JdbcClient.create(source));
    context.registerBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(source));
    context.register(Transactions.class, Payments.class);
    context.refresh();
    return context;
  }
}
