package id.kabar.orders.shopoutbox.connection;

import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Prepares statements for one connection to the shop's database, in its dialect. */
record Statements(NamedParameterJdbcTemplate jdbc, Dialect dialect) {

  JdbcClient.StatementSpec sql(String statement) {
    return JdbcClient.create(jdbc).sql(dialect.expand(statement));
  }
}
