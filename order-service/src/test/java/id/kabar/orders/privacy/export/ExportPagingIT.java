package id.kabar.orders.privacy.export;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** A page of an export does not read the rows of the other pages. */
@Tag("slow")
@Tag("sql")
class ExportPagingIT {

  private static final int FEW = 2_000;

  private static final String ROWS_READ =
      "select sum(pg_stat_get_xact_tuples_returned(oid)) from pg_class where relnamespace = 'public'::regnamespace";

  private static final String BLOCKS_OF_REJECTIONS =
      "select sum(pg_stat_get_xact_blocks_fetched(oid)) from pg_class where starts_with(relname, 'rejected_')";

  private static final Database few = givenOrders(FEW);
  private static final Database many = givenOrders(10 * FEW);

  /** Each of Ani's orders has an email to its customer, and a notice to staff. */
  private static Database givenOrders(int count) {
    Database database = TestPostgres.shared().freshDatabase("export_" + count, "order_service");
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .placeholders(Map.of("relay_role", "outbox_relay"))
        .load()
        .migrate();
    database.execute(
        """
        insert into orders (id, order_number, customer_email, total_amount, currency, status, created_at, version)
        select gen_random_uuid(), n, case when n %% 2 = 0 then 'Ani' else '"ani"' end || '@example.com',
               1, 'IDR', 'PENDING', now() + n / 7 * interval '1 second', 0
        from generate_series(1, %d) n;
        insert into email_request (id, event_id, kind, key, order_id, recipient, order_paid, sequence, created_at)
        select gen_random_uuid(), gen_random_uuid(), kind, order_number, id, recipient, false, 1, created_at
        from orders, (values ('invoice', null), ('notice', 'staff@example.com')) email (kind, recipient);
        analyze orders, email_request
        """
            .formatted(count));
    return database;
  }

  @ParameterizedTest
  @CsvSource({"ani, orders, 1", "staff, requestedEmails, 1", "ani, requestedEmails, 2"})
  void tenTimesTheEntriesReadAtMostTwelveTimesTheRows(String name, String list, int perOrder)
      throws SQLException {
    String query = list.equals("orders") ? ExportSql.ORDERS : ExportSql.REQUESTED_EMAILS;
    var customer = new EmailAddress(name + "@example.com");

    long ofFew = measure(ROWS_READ, few, query, customer, perOrder * FEW);
    long ofMany = measure(ROWS_READ, many, query, customer, perOrder * 10 * FEW);

    System.out.printf("FIGURE: %s of %s: %d and %d rows%n", list, name, ofFew, ofMany);
    assertThat(ofMany).isLessThanOrEqualTo(12 * ofFew);
  }

  /** One check reads up to four blocks of the empty indexes, and planning it reads four more. */
  @ParameterizedTest
  @CsvSource({"orders, 1", "requestedEmails, 2"})
  void checksEachEntryOnceForFailedCorrectionsWithoutPlanningAgain(String list, int perOrder)
      throws SQLException {
    String query = list.equals("orders") ? ExportSql.ORDERS : ExportSql.REQUESTED_EMAILS;
    var customer = new EmailAddress("ani@example.com");

    long blocks = measure(BLOCKS_OF_REJECTIONS, few, query, customer, perOrder * FEW);

    System.out.printf("FIGURE: %s: %d blocks of rejections%n", list, blocks);
    assertThat(blocks).isLessThan(5L * perOrder * FEW);
  }

  /** Reads all pages in one transaction, because PostgreSQL publishes its other counts late. */
  private static long measure(
      String counter, Database database, String query, EmailAddress customer, int expected)
      throws SQLException {
    try (Connection connection = database.connect()) {
      connection.setAutoCommit(false);
      var jdbc = new NamedParameterJdbcTemplate(new SingleConnectionDataSource(connection, true));
      var exports = new Exports(jdbc);
      Exports.Page page = exports.page(query, customer, Exports.Position.START);
      int found = page.entries().size() + page.notIncluded();
      for (String next = page.next(); next != null; next = page.next()) {
        page = exports.page(query, customer, Exports.Position.parse(next));
        found += page.entries().size() + page.notIncluded();
      }
      assertThat(found).isEqualTo(expected);
      return JdbcClient.create(jdbc).sql(counter).query(Long.class).single();
    }
  }
}
