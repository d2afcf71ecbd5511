package id.kabar.orders.values.customer;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.support.addresses.StoredAddress;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A search or an erasure reads no other customer's rows, and its indexes hide no spelling. */
@Tag("slow")
@Tag("sql")
class AddressIndexesIT {

  private static final Database database =
      TestPostgres.shared().freshDatabase("address_indexes", "order_service");

  /** Of 600 customers, a third are erased. The others have international, corrected addresses. */
  @BeforeAll
  static void givenAHistory() {
    Flyway.configure()
        .dataSource(database.jdbcUrl(), database.user(), database.password())
        .placeholders(Map.of("relay_role", "outbox_relay"))
        .load()
        .migrate();
    database.execute(
        """
        create temp table given as
        select n, gen_random_uuid() as id, gen_random_uuid() as email, n % 3 = 0 as erased,
               case when n % 3 = 0 then 'erased@kabar.invalid' else 'zoé' || n || '@example.com' end as address
        from generate_series(1, 600) n;
        insert into orders (id, order_number, customer_email, former_emails, total_amount, currency, status, created_at, version)
        select id, n, address, case when not erased then array['old' || address] end, 1, 'IDR', 'PENDING', now(), 0 from given;
        insert into email_request (id, event_id, kind, key, recipient, concerns, order_paid, sequence, created_at)
        select email, email, 'note', n, address, address, false, 1, now() from given;
        insert into erased_order select email, '{}', now() from given where erased;
        insert into email_redirect select email, 'new' || address, array[address] from given where not erased;
        insert into refund (event_id, order_id, reference, sequence, created_at, amount, refunded_amount, reason)
        select id, id, 'R', 2, now(), 1, 1, 'For ' || address from given;
        insert into address_correction (order_id, corrected_at, requested_by, reason)
        select id, now(), 'support@example.com', 'From ' || address from given;
        insert into latest_correction (order_number, created_ms) select n, 1 from given;
        insert into outbox_audit (operator, action, selected, count, reason) select 'a', 'retry', '', 1, address from given;
        insert into outbox_replay (operator, reason, selected, events, per_second) select 'a', address, '', 1, 1 from given;
        """);
    database.execute("analyze");
  }

  @ParameterizedTest
  @CsvSource({
    "operations.search.SearchSql, BY_ADDRESS",
    "operations.search.SearchSql, BY_BEGINNING_OF_ADDRESS",
    "privacy.erasure.ErasureSql, ORDERS_OR_EXPIRED",
    "privacy.erasure.ErasureSql, UNFINISHED_ORDERS",
    "privacy.erasure.ErasureSql, KEYS",
    "privacy.erasure.ErasureSql, EMAILS_TO",
    "privacy.erasure.ErasureSql, REASONS",
    "privacy.erasure.FormerAddressSql, CANDIDATES",
    "privacy.erasure.FormerAddressSql, IN_DOUBT",
    "shopoutbox.erasure.RowErasureSql, ERASED_ORDERS",
    "shopoutbox.erasure.RowErasureSql, EMAILS",
    "shopoutbox.erasure.RowErasureSql, OWNER"
  })
  void readsOnlyAFewRows(String holder, String statement) throws Exception {
    Object sql =
        ReflectionTestUtils.getField(Class.forName("id.kabar.orders." + holder), statement);

    JsonNode plan = explain(String.valueOf(sql), new EmailAddress("zoé100@example.com"));

    assertThat(scansIn(plan))
        .isNotEmpty()
        .allSatisfy(scan -> assertThat(rowsRead(scan)).as("%s", scan).isLessThan(10));
  }

  @Test
  void everyFormOfALetterHasTheSameKey() {
    String[] letters =
        IntStream.range(1, 0x20000)
            .filter(c -> Character.getType(c) != Character.SURROGATE)
            .mapToObj(Character::toString)
            .filter(it -> !it.equals(foldedAndDecomposed(it)))
            .toArray(String[]::new);

    List<String> withAnotherKey =
        database
            .client()
            .sql(
                "select a from unnest(?::text[], ?::text[]) t (a, b) where address_key(a) <> address_key(b)")
            .param(letters)
            .param(
                Stream.of(letters)
                    .map(AddressIndexesIT::foldedAndDecomposed)
                    .toArray(String[]::new))
            .query((row, _) -> row.getString(1))
            .list();

    assertThat(letters).contains("A", "é", "İ", "\u212a");
    assertThat(withAnotherKey).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Asked by ZOE\u0308.Wijaya-Kusumawardani@MÜLLER.example.",
        "a@b.example, \"zoë.wijaya-kusumawardani\"@xn--mller-kva.example",
        "https://shop.example/?to=zoë.wijaya-kusumawardani%40müller.example&a=1",
        "To:\\nzoë.wijaya-kusumawardani@müller.example"
      })
  void textWithAnAddressHasItsEndings(String text) {
    var address = new EmailAddress("zoë.wijaya-kusumawardani@müller.example");

    assertThat(new StoredAddress(address.spellings()).isIn(text)).isTrue();
    assertThat(
            database
                .client()
                .sql("select name_endings(?) @> name_endings(?)")
                .params(text, address.value())
                .query(Boolean.class)
                .single())
        .isTrue();
  }

  private static String foldedAndDecomposed(String letter) {
    return Normalizer.normalize(StoredAddress.fold(letter), Normalizer.Form.NFD);
  }

  /** Without sequential scans, which the planner prefers for such small tables. */
  private static JsonNode explain(String sql, EmailAddress address) throws SQLException {
    try (Connection connection = database.connect()) {
      connection.setAutoCommit(false); // and never committed
      var jdbc = JdbcClient.create(new SingleConnectionDataSource(connection, true));
      jdbc.sql("set enable_seqscan = off; set jit = off").update();
      return JsonMapper.shared()
          .readTree(
              jdbc.sql("explain (analyze, format json) " + sql)
                  .param("address", address.value())
                  .param("spellings", address.spellings())
                  .param("pattern", address.pattern())
                  .param("text", "zoé100")
                  .param("after", "zoé101")
                  .param("built", true)
                  .param("limit", 21)
                  .param("orders", new String[0])
                  .param("expired", new UUID[] {UUID.randomUUID()})
                  .param("unexpired", new UUID[] {UUID.randomUUID()})
                  .param("ids", new UUID[] {UUID.randomUUID()})
                  .param("names", new String[] {"3", "note/3"})
                  .param("number", "100")
                  .param("email", "note/100")
                  .query(String.class)
                  .single());
    }
  }

  private static List<JsonNode> scansIn(JsonNode node) {
    return Stream.concat(
            Stream.of(node).filter(it -> it.has("Relation Name") || it.has("Index Name")),
            node.valueStream().flatMap(it -> scansIn(it).stream()))
        .toList();
  }

  private static double rowsRead(JsonNode scan) {
    return scan.path("Actual Loops").asDouble()
        * (scan.path("Actual Rows").asDouble() + scan.path("Rows Removed by Filter").asDouble(0));
  }
}
