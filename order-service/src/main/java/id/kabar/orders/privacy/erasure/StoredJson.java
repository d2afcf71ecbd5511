package id.kabar.orders.privacy.erasure;

import id.kabar.support.addresses.StoredAddress;
import java.util.Map;
import java.util.function.Function;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * A column with JSON, from whose names Java erases an address before SQL erases it from the rest.
 *
 * @param text the expression for its text
 * @param assignment sets it to the text {@code :json}
 * @param rows the condition for the rows to search
 */
record StoredJson(String table, String text, String assignment, String rows) {

  /** The end of a name. */
  private static final String BEFORE_COLON = "(?:[^\"\\\\]|\\\\.)*\"\\s*:";

  static StoredJson column(String table, String column, String rows) {
    return new StoredJson(table, column + "::text", column + " = :json::json", rows);
  }

  /** The values are the parameters of {@link #rows}. */
  void eraseFromNames(StoredAddress address, JdbcClient jdbc, Map<String, ?> values) {
    String inName = address.pattern() + BEFORE_COLON;
    Function<String, JdbcClient.StatementSpec> statement =
        sql ->
            jdbc.sql(sql.formatted(table, text, rows, assignment))
                .params(values)
                .param("inName", inName);
    for (String row : statement.apply(StoredJsonSql.FIND).query(String.class).list()) {
      var read = statement.apply(StoredJsonSql.READ).param("row", row).query(String.class);
      for (String old : read.list()) { // each partition can have a row at this location
        statement
            .apply(StoredJsonSql.WRITE)
            .param("row", row)
            .param("old", old)
            .param("json", address.eraseFromNames(old))
            .update();
      }
    }
  }
}
