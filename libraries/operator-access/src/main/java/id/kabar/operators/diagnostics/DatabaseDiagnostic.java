package id.kabar.operators.diagnostics;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/**
 * Checks that PostgreSQL is a supported version, accepts writes, cannot lose a commit, and sorts
 * text as it did when it built the indexes.
 */
public final class DatabaseDiagnostic implements Diagnostic {

  private static final int OLDEST_VERSION = 15;
  private static final int NEWEST_VERSION = 19;
  private static final String UNKNOWN_DATABASE = "3D000";

  /** Any role can count the rows of pg_stat_replication; only their details are hidden. */
  private static final String SERVER =
      """
      select current_setting('server_version_num')::int / 10000 as version,
             current_setting('transaction_read_only')::boolean as read_only,
             current_setting('fsync')::boolean as fsync,
             current_setting('synchronous_commit') as synchronous_commit,
             current_setting('synchronous_standby_names') <> '' as requires_standby,
             (select count(*) from pg_stat_replication) as standbys,
             quote_ident(datname) as database,
             datcollversion as recorded_collation,
             pg_database_collation_actual_version(oid) as actual_collation
      from pg_database
      where datname = current_database()
      """;

  private final DataSource database;

  DatabaseDiagnostic(DataSource database) {
    this.database = database;
  }

  /** What the server reports to this service's sessions. */
  record Server(
      int version,
      boolean readOnly,
      boolean fsync,
      String synchronousCommit,
      boolean requiresStandby,
      int standbys) {}

  @Override
  public String name() {
    return "database";
  }

  @Override
  public List<Finding> run() {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(SERVER)) {
      row.next();
      var server =
          new Server(
              row.getInt("version"),
              row.getBoolean("read_only"),
              row.getBoolean("fsync"),
              row.getString("synchronous_commit"),
              row.getBoolean("requires_standby"),
              row.getInt("standbys"));
      Optional<Finding> collation =
          collation(
              row.getString("database"),
              row.getString("recorded_collation"),
              row.getString("actual_collation"));
      return Stream.concat(assess(server).stream(), collation.stream()).toList();
    } catch (SQLException e) {
      return List.of(
          Finding.error(
              "PostgreSQL is unavailable: "
                  + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
              UNKNOWN_DATABASE.equals(e.getSQLState())
                  ? "If the database was dropped, stop its services, create it with databases/orders.sql or databases/notifications.sql, and restore it; see docs/operations/backup-and-failover.md#if-a-restore-fails. Otherwise check spring.datasource.url."
                  : "Check the server, and spring.datasource.url, .username and .password."));
    }
  }

  static List<Finding> assess(Server server) {
    return List.of(version(server.version()), durability(server));
  }

  /**
   * Kabar's indexes use the database's default collation, or "C", which never changes. A library
   * such as musl has no version, and PostgreSQL cannot refresh a version from or to null.
   */
  static Optional<Finding> collation(
      String database, @Nullable String recorded, @Nullable String actual) {
    if (Objects.equals(recorded, actual)) {
      return Optional.empty();
    }
    String repair =
        recorded == null || actual == null
            ? "Dump the database, and restore it into a new one."
            : "As its owner, run `REINDEX DATABASE CONCURRENTLY %1$s`, then `ALTER DATABASE %1$s REFRESH COLLATION VERSION`."
                .formatted(database);
    return Optional.of(
        Finding.warning(
            "The collation of the database %s has changed from version %s to %s: searches, erasures and checks for duplicates can miss rows."
                .formatted(
                    database,
                    Objects.toString(recorded, "unknown"),
                    Objects.toString(actual, "unknown")),
            repair + " Afterwards, repeat the erasures that were made since the change."));
  }

  private static Finding version(int version) {
    String name = "PostgreSQL " + version;
    String fix = "Use PostgreSQL " + OLDEST_VERSION + " to " + NEWEST_VERSION + ".";
    if (version < OLDEST_VERSION) {
      return Finding.error(name + " is not supported.", fix);
    }
    return version > NEWEST_VERSION
        ? Finding.warning(name + " has not been tested with this version of Kabar.", fix)
        : Finding.ok(name + " is supported.");
  }

  private static Finding durability(Server server) {
    if (server.readOnly()) {
      return Finding.error(
          "The database is read-only.",
          "Point spring.datasource.url at the primary, or turn default_transaction_read_only off.");
    }
    if (!server.fsync() || server.synchronousCommit().equals("off")) {
      String setting = server.fsync() ? "synchronous_commit" : "fsync";
      return Finding.error(
          setting + " is off: a crash can lose committed transactions.",
          "Set " + setting + " = on.");
    }
    if (server.requiresStandby() && !server.synchronousCommit().equals("local")) {
      return server.standbys() > 0
          ? Finding.ok("Replication is synchronous.")
          : Finding.error(
              "Commits wait for a synchronous standby, but none is connected.",
              "Start the standby, or clear synchronous_standby_names.");
    }
    return server.standbys() > 0
        ? Finding.warning(
            "Replication is asynchronous: a failover can lose the latest commits.",
            "Set synchronous_standby_names and synchronous_commit = on.")
        : Finding.singleCopy(
            "No standby is connected: losing the disk loses all commits since the last backup.",
            "Add a synchronous standby, unless your database service replicates its storage.");
  }
}
