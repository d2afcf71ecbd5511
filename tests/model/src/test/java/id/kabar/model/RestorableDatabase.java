package id.kabar.model;

import id.kabar.support.database.SqlFile;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestPostgres;
import java.time.Clock;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * A real schema on real PostgreSQL. Only the clock and the server's identity are replaced, and a
 * backup is a copy of every table's rows, so that a restore takes milliseconds.
 */
final class RestorableDatabase implements AutoCloseable {

  /** A state of the database, and the server that it was on. */
  record Backup(String rows, int server) {}

  private static final int RESETS_PER_VACUUM = 20;

  private final VirtualPool pool;
  private final JdbcClient jdbc;
  private final SingleConnectionDataSource superuserConnection;
  private final JdbcTemplate superuser;
  private final Backup empty;

  private int server;
  private int lastServer;
  private int resets;

  RestorableDatabase(String name, String owner, Clock clock, Consumer<DataSource> schema) {
    Database database = TestPostgres.shared().freshDatabase(name, owner);
    Database admin = TestPostgres.shared().admin();
    superuserConnection =
        new SingleConnectionDataSource(database.jdbcUrl(), admin.user(), admin.password(), true);
    superuser = new JdbcTemplate(superuserConnection);
    superuser.execute(SqlFile.read(RestorableDatabase.class, "virtual-clock.sql"));
    pool = new VirtualPool(database, clock, () -> server);
    jdbc = JdbcClient.create(pool);
    schema.accept(pool);
    superuser.execute(SqlFile.read(RestorableDatabase.class, "backups.sql"));
    empty = backup();
  }

  VirtualPool pool() {
    return pool;
  }

  JdbcClient jdbc() {
    return jdbc;
  }

  /** For the shop's own statements, which do not depend on Kabar's privileges. */
  JdbcClient superuser() {
    return JdbcClient.create(superuser);
  }

  /** The statement must keep the order and types of all columns. */
  void alter(String statement) {
    superuser.execute(statement);
    superuser.execute(SqlFile.read(RestorableDatabase.class, "backups.sql"));
  }

  Backup backup() {
    return new Backup(superuser.queryForObject("select pg_temp.back_up()", String.class), server);
  }

  /** The names of the tables in which one of these texts occurs, also as bytes. */
  List<String> tablesWith(List<String> texts) {
    return superuser.queryForList(
        """
        select distinct key
        from jsonb_each_text(pg_temp.back_up()), unnest(?::text[]) as text
        where strpos(value, text) > 0 or strpos(value, encode(convert_to(text, 'UTF8'), 'hex')) > 0
        """,
        String.class,
        (Object) texts.toArray(String[]::new));
  }

  /** As after a restart, or a failover that loses nothing. */
  void changeServer() {
    server = ++lastServer;
  }

  /** Returns to that state on the server that it was on, which has not restarted. */
  void returnTo(Backup backup) {
    superuser.update("call pg_temp.restore(?::jsonb)", backup.rows());
    server = backup.server();
  }

  void reset() {
    returnTo(empty);
    if (++resets % RESETS_PER_VACUUM == 0) {
      superuser.execute("vacuum");
    }
  }

  @Override
  public void close() {
    pool.close();
    superuserConnection.destroy();
  }
}
