package id.kabar.testservers;

import id.kabar.localstack.servers.PostgresServer;
import id.kabar.localstack.servers.Provisioning;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One shared PostgreSQL 18 per JVM, started at first use: a container where a Docker engine
 * answers, an embedded process elsewhere; {@code -Dkabar.test-servers=embedded|containers} decides.
 * It syncs every commit, as in production, and has the restrictions of managed servers. It is gone
 * when the JVM is.
 */
public abstract sealed class TestPostgres permits EmbeddedPostgres, ContainerPostgres {

  /**
   * Inherited by every new database. As on Azure, its owner does not own the schema public and has
   * only what the scripts in databases/ grant. As on Aurora, WAL functions fail.
   */
  private static final String MANAGED_TEMPLATE =
      """
      create role cloud_admin;
      alter schema public owner to cloud_admin;
      grant create on schema public to order_service, notification_service;
      do $$ begin
        execute (
          select 'revoke execute on function ' || string_agg(oid::regprocedure::text, ', ') || ' from public'
          from pg_proc
          where proname ~ '^pg_(control_|current_wal|last_wal|last_xact_replay|walfile)');
      end $$
      """;

  private static final StartedOnce<TestPostgres> SHARED =
      new StartedOnce<>(() -> prepared(Mode.decision()));

  private final AtomicInteger databases = new AtomicInteger();

  private static TestPostgres prepared(Mode.Decision decision) {
    TestPostgres postgres =
        switch (decision.mode()) {
          case EMBEDDED -> new EmbeddedPostgres();
          case CONTAINERS -> new ContainerPostgres();
        };
    postgres.asSuperuser(Provisioning::roles);
    Database template = postgres.superuser("template1");
    template.execute(MANAGED_TEMPLATE);
    template.disconnect();
    System.out.println(decision.announce("PostgreSQL", postgres.admin().jdbcUrl()));
    return postgres;
  }

  public static TestPostgres shared() {
    return SHARED.get();
  }

  /**
   * Starts a server on which only the caller writes, for a test that counts buffers. A transaction
   * in any database of a server, including autovacuum's, delays the cleanup of dead rows. The
   * caller stops it.
   */
  public static TestPostgres isolated() {
    TestPostgres postgres = prepared(Mode.decision());
    postgres.admin().execute("alter system set autovacuum = off");
    postgres.admin().execute("select pg_reload_conf()");
    return postgres;
  }

  /**
   * A new, empty database.
   *
   * @param name the start of its name; a number is added
   * @param owner order_service or notification_service; its password is its name. A database of
   *     order_service lets the relay in too, as in production.
   */
  public Database freshDatabase(String name, String owner) {
    String database = name + "_" + databases.incrementAndGet();
    asSuperuser(connection -> Provisioning.database(connection, database, owner));
    return new Database(jdbcUrl(database), owner, owner);
  }

  /** A new database with the content of one that has no open connection. */
  public Database copyOf(Database original) {
    original.disconnect();
    String template = original.jdbcUrl().replaceFirst(".*/(\\w+).*", "$1");
    String copy = template + "_" + databases.incrementAndGet();
    admin()
        .execute(
            "create database %s template %s owner %s".formatted(copy, template, original.user()));
    return new Database(jdbcUrl(copy), original.user(), original.password());
  }

  abstract String jdbcUrl(String database);

  /** The superuser on the database {@code postgres}. */
  public Database admin() {
    return superuser("postgres");
  }

  private Database superuser(String database) {
    return new Database(jdbcUrl(database), PostgresServer.SUPERUSER, PostgresServer.SUPERUSER);
  }

  /** A test that stops the shared server starts it again. */
  public abstract void stop();

  /** On the same port, with the same data; returns when it serves. */
  public abstract void start();

  private interface SqlAction {
    void on(Connection connection) throws SQLException;
  }

  private void asSuperuser(SqlAction action) {
    try (Connection connection = admin().connect()) {
      action.on(connection);
    } catch (SQLException e) {
      throw new IllegalStateException("PostgreSQL could not be prepared for the test", e);
    }
  }
}
