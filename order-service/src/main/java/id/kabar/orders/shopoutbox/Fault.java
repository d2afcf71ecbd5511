package id.kabar.orders.shopoutbox;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Why the shop's outbox cannot be used, with the driver's message. */
record Fault(Kind kind, String detail) {

  /** The names are the statuses of the health component. */
  enum Kind {
    LOGIN_REJECTED(
        "28...|1045|1698|3118|4151",
        "The shop's database rejects the login",
        "Check orders.shop-outbox.username and orders.shop-outbox.password, and that the role may connect from this host."),
    READ_ONLY(
        "25006|1290|1792|1836",
        "The shop's database is read-only",
        "Finish the failover, or set orders.shop-outbox.url to the primary."),
    TABLE_MISSING(
        "3D000|42P01|42703|1046|1049|1054|1146",
        "The table kabar_outbox or one of its columns is missing",
        "Create it with the script in examples/sql, in the database that orders.shop-outbox.url names."),
    ACCESS_DENIED(
        "42501|1044|1142|1143",
        "Kabar's role lacks a privilege on kabar_outbox",
        "Make sure that the table exists, and grant the role select, update and delete on it."),
    LOCKED(
        "55P03|40...|1205",
        "Another session has locked kabar_outbox",
        "Let the shop's migration or transaction finish."),
    UNAVAILABLE(
        "08...|53...|57...|1021|1040|1114|1203|1226|1927",
        "The shop's database is unavailable",
        "Make sure that it runs and accepts connections, and check orders.shop-outbox.url."),
    FAILING(
        "",
        "A statement on kabar_outbox failed",
        "Compare the table with the script in examples/sql. MySQL and MariaDB need binlog_format ROW or MIXED.");

    /** SQL states, and the error numbers of MySQL and MariaDB. */
    private final String codes;

    private final String cause;
    private final String fix;

    Kind(String codes, String cause, String fix) {
      this.codes = codes;
      this.cause = cause;
      this.fix = fix;
    }

    private boolean matches(SQLException failure) {
      return String.valueOf(failure.getSQLState()).matches(codes)
          || Integer.toString(failure.getErrorCode()).matches(codes);
    }
  }

  static Fault of(Throwable failure) {
    List<SQLException> causes = sqlCauses(failure);
    Kind kind =
        Stream.of(Kind.values())
            .filter(k -> causes.stream().anyMatch(k::matches))
            .findFirst()
            .orElse(Kind.FAILING);
    Throwable cause = causes.isEmpty() ? failure : causes.getLast();
    String message = String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    return new Fault(kind, withoutPasswords(message));
  }

  /** A URL may hold the password of a key store. */
  static String withoutPasswords(String text) {
    return text.replaceAll("(?i)(password=)[^&\\s]*", "$1***");
  }

  static List<SQLException> sqlCauses(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(20)
        .filter(SQLException.class::isInstance)
        .map(SQLException.class::cast)
        .toList();
  }

  /**
   * Whether a statement failed because of its values: a data exception, a violated constraint or an
   * exceeded limit.
   */
  static boolean isCausedByData(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("(22|23|54)...");
  }

  String cause() {
    return kind.cause + " (" + detail + ").";
  }

  String fix() {
    return kind.fix;
  }

  @Override
  public String toString() {
    return cause() + " " + fix();
  }
}
