package id.kabar.orders.shopoutbox.connection;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;

class DialectTest {

  private final List<MapSqlParameterSource> rows =
      List.of(row(1, null), row(2, "invalid"), row(3, null));

  @Test
  void postgresUpdatesRowsWithEqualValuesTogether() {
    assertThat(Dialect.POSTGRESQL.merge(ShopOutboxSql.MARK, rows))
        .map(it -> Arrays.toString((Long[]) it.getValue("id")) + " " + it.getValue("error"))
        .containsExactly("[1, 3] null", "[2] invalid");
  }

  @Test
  void innoDbUpdatesEachRowByItsKey() {
    assertThat(Dialect.MYSQL.merge(ShopOutboxSql.MARK, rows)).isEqualTo(rows);
  }

  private static MapSqlParameterSource row(long id, @Nullable String error) {
    return new MapSqlParameterSource("id", id).addValue("error", error);
  }
}
