package id.kabar.orders.shopoutbox.connection;

import static java.util.Objects.requireNonNull;

import id.kabar.support.database.SqlFile;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/** All that differs between the supported databases. */
enum Dialect {
  POSTGRESQL(
      "postgresql.sql",
      "clock_timestamp()",
      "cast(floor(extract(epoch from $1) * 1000) as bigint)",
      "convert_to($1, 'SQL_ASCII')",
      // SQL_ASCII stores any bytes. Unconverted, invalid ones are rejected like those of a request.
      "convert_to($1, case getdatabaseencoding() when 'SQL_ASCII' then 'SQL_ASCII' else 'UTF8' end)",
      Map.of(
          "ApplicationName", "kabar",
          "connectTimeout", "3",
          "cancelSignalTimeout", "3",
          "loginTimeout", "5",
          "socketTimeout", "10",
          "prepareThreshold", "0", // for PgBouncer
          "logServerErrorDetail", "false")), // it quotes rows

  /** MySQL 8 and MariaDB. */
  MYSQL(
      "mysql.sql",
      "utc_timestamp(6)",
      "(timestampdiff(microsecond, '1970-01-01', $1) div 1000)",
      "cast(convert($1 using utf8mb4) as binary)",
      "cast(convert($1 using utf8mb4) as binary)",
      Map.of(
          "connectTimeout", "5000",
          "socketTimeout", "10000",
          "socketFactory", GreetingSockets.class.getName(),
          "allowLocalInfile", "false",
          "initSql", "do 1", // MariaDB accepts an expired password until the first statement
          "allowPublicKeyRetrieval", "true")); // for MySQL's default authentication without TLS

  final String keyQuery;
  final String dueIndexQuery;
  private final String begin;
  private final String now;
  private final String epochMillis;
  private final String ascii;
  private final String utf8;

  @SuppressWarnings("ImmutableEnumChecker") // Map.of
  private final Map<String, String> driverDefaults;

  Dialect(
      String fileSuffix,
      String now,
      String epochMillis,
      String ascii,
      String utf8,
      Map<String, String> driverDefaults) {
    this.begin = compact("begin-" + fileSuffix);
    this.keyQuery = compact("key-" + fileSuffix);
    this.dueIndexQuery = compact("due-index-" + fileSuffix);
    this.now = now;
    this.epochMillis = epochMillis;
    this.ascii = ascii;
    this.utf8 = utf8;
    this.driverDefaults = driverDefaults;
  }

  /** Most of these statements are also sent to an idle shop. */
  private static String compact(String file) {
    return SqlFile.read(Dialect.class, file).replaceAll("(?m)--.*\\R|^ +", "");
  }

  static Dialect of(String url) {
    if (url.startsWith("jdbc:postgresql:")) {
      return POSTGRESQL;
    }
    if (url.startsWith("jdbc:mariadb:") || url.startsWith("jdbc:mysql:")) {
      return MYSQL;
    }
    throw new IllegalArgumentException(
        "orders.shop-outbox.url must start with jdbc:postgresql:, jdbc:mariadb: or jdbc:mysql:, as in jdbc:mysql://db:3306/shop");
  }

  /** Parameters of the URL override the defaults. */
  Connection connect(String driverUrl, String username, String password) throws SQLException {
    Properties properties = new Properties();
    properties.putAll(driverDefaults);
    if (!username.isEmpty()) {
      properties.put("user", username);
    }
    properties.put("password", password);
    return DriverManager.getConnection(driverUrl, properties);
  }

  /** The statements that start each transaction. PostgreSQL takes them in one round trip. */
  List<String> begin() {
    return this == POSTGRESQL ? List.of(begin) : List.of(begin.split(";"));
  }

  /**
   * A query for autocommit mode. Where PostgreSQL's default is serializable, even a read could make
   * the shop's transactions fail. MySQL's session keeps the settings of the last transaction.
   */
  String standalone(String query, int defaultIsolation) {
    return this == POSTGRESQL && defaultIsolation == Connection.TRANSACTION_SERIALIZABLE
        ? "begin isolation level read committed;" + expand(query) + ";commit"
        : expand(query);
  }

  /**
   * The parameters of a batch. PostgreSQL plans each statement again, so rows with equal values
   * share one update of {@code EACH_ID}. InnoDB might lock other rows for a list of ids.
   */
  List<? extends SqlParameterSource> merge(
      String statement, List<? extends SqlParameterSource> rows) {
    if (this != POSTGRESQL || !statement.contains("EACH_ID")) {
      return rows;
    }
    Map<Map<String, ?>, List<Object>> ids = new LinkedHashMap<>();
    for (SqlParameterSource row : rows) {
      Map<String, @Nullable Object> values = new HashMap<>();
      for (String name : requireNonNull(row.getParameterNames())) {
        values.put(name, row.getValue(name));
      }
      Object id = requireNonNull(values.remove("id"));
      ids.computeIfAbsent(values, _ -> new ArrayList<>()).add(id);
    }
    return ids.entrySet().stream()
        .map(
            it ->
                new MapSqlParameterSource(it.getKey())
                    .addValue("id", it.getValue().toArray(Long[]::new)))
        .toList();
  }

  /** Expands the macros of {@link ShopOutboxSql}. */
  String expand(String statement) {
    return statement
        .replace("NOW", now)
        .replace("EACH_ID", this == POSTGRESQL ? "any(:id)" : ":id")
        .replace("STORES_UTF8", this == POSTGRESQL ? "(getdatabaseencoding() = 'UTF8')" : "false")
        .replaceAll("EPOCH_MS\\[(.*?)]", epochMillis)
        .replaceAll("ASCII\\[(.*?)]", ascii)
        .replaceAll("UTF8\\[(.*?)]", utf8);
  }
}
