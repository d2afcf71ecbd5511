package id.kabar.spring;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Savepoint;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What differs between the supported databases. */
enum Dialect {
  POSTGRESQL,
  MYSQL,
  H2;

  interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  static Dialect of(Connection connection) throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    return switch (product) {
      case "PostgreSQL" -> POSTGRESQL;
      case "MySQL", "MariaDB" -> MYSQL;
      case "H2" -> H2;
      default ->
          throw new SQLFeatureNotSupportedException(
              "Kabar supports PostgreSQL, MySQL and MariaDB, but not " + product + ".");
    };
  }

  static boolean isMissingTable(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("42P01|42S0[234]");
  }

  static boolean isMissingColumn(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("42703|42S22");
  }

  /** The standard has one class of errors for unknown names and missing privileges. */
  static boolean isMissingOrDenied(SQLException failure) {
    return String.valueOf(failure.getSQLState()).startsWith("42");
  }

  /** Runs a query whose failure leaves the connection's transaction usable. */
  static <T> List<T> query(
      Connection connection, String sql, RowReader<T> reader, String... arguments)
      throws SQLException {
    // Only PostgreSQL needs a savepoint, and MySQL's driver rejects one if it is read-only.
    Savepoint start =
        of(connection) == POSTGRESQL && !connection.getAutoCommit()
            ? connection.setSavepoint()
            : null;
    List<T> result = new ArrayList<>();
    try (var query = connection.prepareStatement(sql)) {
      query.setQueryTimeout(of(connection) == H2 ? 0 : 10); // H2 would keep it for the session
      for (int i = 0; i < arguments.length; i++) {
        query.setString(i + 1, arguments[i]);
      }
      try (ResultSet rows = query.executeQuery()) {
        while (rows.next()) {
          result.add(reader.read(rows));
        }
      }
    } catch (SQLException failure) {
      if (start != null && !connection.isClosed()) {
        connection.rollback(start);
      }
      throw failure;
    }
    if (start != null) {
      connection.releaseSavepoint(start);
    }
    return result;
  }

  String script(String prefix) {
    return "id/kabar/spring/schema/" + prefix + name().toLowerCase(Locale.ROOT) + ".sql";
  }

  String now() {
    return this == MYSQL ? "utc_timestamp()" : "current_timestamp";
  }

  Instant instant(ResultSet row, String column) throws SQLException {
    return this == MYSQL
        ? row.getObject(column, LocalDateTime.class).toInstant(ZoneOffset.UTC)
        : row.getObject(column, OffsetDateTime.class).toInstant();
  }
}
