package id.kabar.orders.shopoutbox.reading;

import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

@Tag("slow")
@Tag("sql")
class PostgresChangeRowsIT extends ChangeRowsContract {

  private static final Database SHOP =
      TestPostgres.shared().freshDatabase("changed", "order_service");

  @DynamicPropertySource
  static void shopOutbox(DynamicPropertyRegistry properties) {
    String role = "changing_" + ProcessHandle.current().pid();
    TestPostgres.shared().admin().execute("create role %1$s login password '%1$s'".formatted(role));
    SHOP.execute(
        "grant connect on database %s to %2$s; grant usage on schema public to %2$s"
            .formatted(SHOP.texts("select current_database()").getFirst(), role));
    connect(properties, SHOP.as(role));
  }

  /** Rails creates such an id from its schema.rb. */
  @Test
  void serialIdAlsoNeedsTheRightToUseItsSequence() {
    administer(
        "alter table kabar_outbox drop id; alter table kabar_outbox add id bigserial primary key");

    assertNothingWaitsAndDoctorPrintsTheGrant();
  }

  @Override
  String script() {
    return "postgresql.sql";
  }

  @Override
  Database shop() {
    return SHOP;
  }

  @Override
  void administer(String sql) {
    SHOP.execute(sql);
  }
}
