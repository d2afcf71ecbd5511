package id.kabar.orders.shopoutbox.connection;

import java.io.EOFException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.transaction.TransactionException;

/** Why the shop's outbox cannot be used, with the driver's message. */
public record Fault(Kind kind, String detail, String fix) {

  public Fault(Kind kind, String detail) {
    this(kind, detail, kind.fix);
  }

  /** The names are the statuses of the health component. */
  public enum Kind {
    LOGIN_REJECTED(
        "28...|1045|1130|1698|1820|1862|3118|4151",
        "The shop's database rejects the login",
        "Check orders.shop-outbox.username and orders.shop-outbox.password, that the password has not expired, and that the role may connect from this host, with or without TLS as the URL says."),
    TLS_FAILED(
        "3159",
        "No TLS connection to the shop's database could be established",
        "If the server could not be verified, check that orders.shop-outbox.url names the host in its certificate, and replace the URL's TLS parameters with the CA's file: ?sslmode=verify-full&sslrootcert=FILE (PostgreSQL) or ?sslMode=verify-full&serverSslCert=FILE. MySQL's generated certificate needs sslMode=verify-ca with its ca.pem. To encrypt without verification, use only ?sslmode=require. channel_binding=require needs a SCRAM password. If the server has no TLS, enable it, or on a trusted network use only ?sslmode=disable."),
    STOPPED(
        "",
        "Kabar has stopped connecting, because more failed handshakes would make the shop's database block this host",
        "Fix the cause, then restart order-service."),
    HOST_BLOCKED(
        "1129",
        "The shop's database has blocked this host after too many failed handshakes",
        "Check the TLS settings of every client on this host, then run mysqladmin flush-hosts."),
    ROWS_HIDDEN(
        "",
        "Row-level security hides the rows of kabar_outbox from Kabar's role, which needs a policy",
        "Run that statement as the table's owner, and exempt the role from restrictive policies."),
    KEY_LOST(
        "",
        "The table kabar_outbox has lost its primary key or its numbering, as after a move of the shop's database",
        "As the table's owner, run repair-mysql.sql or repair-postgresql.sql from examples/sql; another repair can lose or repeat emails. Do not run them if your application assigns the ids. See docs/operations/lost-key.md."),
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

  /** A failure whose fault is already known. */
  static final class Diagnosed extends DataAccessResourceFailureException {

    private static final long serialVersionUID = 1;

    private final transient Fault fault;

    Diagnosed(Fault fault) {
      super(fault.toString());
      this.fault = fault;
    }
  }

  private static final Pattern ABOUT_TLS =
      Pattern.compile(
          "(?i)\\b(ssl|tls)|certificate|hostnameverifier|(key|trust)store|channel ?binding");

  /** PgBouncer reports a rejected login as a protocol violation, and pgJDBC a missing password. */
  private static final Pattern ABOUT_LOGIN =
      Pattern.compile("authentication failed|no such user|server requested \\S+ authentication");

  /** Supabase's pooler reports an unknown project or user as an internal error. */
  private static final Pattern ABOUT_TENANT =
      Pattern.compile("(?i)tenant( or |/)user .*not found|no tenant identifier");

  private static final String NAME_THE_TENANT =
      "For Supabase's pooler, set orders.shop-outbox.username to kabar.PROJECT, with the project's reference, and copy the pooler's host from the dashboard into orders.shop-outbox.url.";

  /** The end of pgJDBC's message when it reaches only standbys, which has no code of its own. */
  private static final String NO_PRIMARY = "targetServerType: primary";

  private static final int PLUGIN_NOT_LOADED = 1524;

  private static final String CHANGE_THE_PLUGIN =
      "MySQL 8.4 no longer loads mysql_native_password. Check orders.shop-outbox.username, and run: alter user NAME identified with caching_sha2_password by 'PASSWORD'. That plugin needs TLS, or allowPublicKeyRetrieval=true in orders.shop-outbox.url. On MariaDB, install the account's plugin.";

  private static final String LISTEN =
      " It must listen on the URL's address: see listen_addresses (PostgreSQL) or the last bind-address (MySQL, MariaDB). For a database on the machine of a server folder, change neither, and use the host link: docs/guides/one-server.md#reach-a-mail-server-or-database-on-this-machine";

  /** The drivers have no code for a TLS failure, and often no cause either. */
  static Fault ofConnecting(SQLException failure) {
    Fault fault = of(failure);
    if (ABOUT_TENANT.matcher(fault.detail).find()) {
      return new Fault(Kind.LOGIN_REJECTED, fault.detail, NAME_THE_TENANT);
    }
    if (sqlCauses(failure).stream().anyMatch(sql -> sql.getErrorCode() == PLUGIN_NOT_LOADED)) {
      return new Fault(Kind.LOGIN_REJECTED, fault.detail, CHANGE_THE_PLUGIN);
    }
    if (fault.kind != Kind.UNAVAILABLE && fault.kind != Kind.FAILING) {
      return fault;
    }
    if (fault.detail.contains(NO_PRIMARY)) {
      return new Fault(
          Kind.UNAVAILABLE,
          fault.detail,
          "No host in orders.shop-outbox.url is a reachable primary. Check the network, TLS and the login at the primary, or finish the failover.");
    }
    Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
    if (root instanceof ConnectException) {
      return new Fault(Kind.UNAVAILABLE, fault.detail, Kind.UNAVAILABLE.fix + LISTEN);
    }
    boolean tls =
        switch (root) {
          case SocketException _,
              SocketTimeoutException _,
              UnknownHostException _,
              EOFException _ ->
              false;
          case SSLException _, GeneralSecurityException _ -> true;
          default -> ABOUT_TLS.matcher(fault.detail).find();
        };
    if (tls) {
      return new Fault(Kind.TLS_FAILED, fault.detail);
    }
    boolean login = ABOUT_LOGIN.matcher(fault.detail).find();
    return new Fault(login ? Kind.LOGIN_REJECTED : Kind.UNAVAILABLE, fault.detail);
  }

  public static Fault of(Throwable failure) {
    if (failure instanceof Diagnosed diagnosed) {
      return diagnosed.fault;
    }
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

  public static List<SQLException> sqlCauses(Throwable failure) {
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
  public static boolean isCausedByData(SQLException failure) {
    return String.valueOf(failure.getSQLState()).matches("(22|23|54)...");
  }

  /** Any failure of a database that the row's values do not explain. It never fails a row. */
  public static boolean isOutage(Throwable failure) {
    List<SQLException> causes = sqlCauses(failure);
    return causes.isEmpty()
        ? failure instanceof TransactionException
        : causes.stream().noneMatch(Fault::isCausedByData);
  }

  public String cause() {
    return kind.cause + " (" + detail + ").";
  }

  Fault withNote(String note) {
    return new Fault(kind, detail + "; " + note, fix);
  }

  @Override
  public String toString() {
    return cause() + " " + fix();
  }
}
