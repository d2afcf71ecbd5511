package id.kabar.systemtests;

import id.kabar.faulttesting.history.Sources;
import id.kabar.testservers.Database;
import id.kabar.testservers.MySqlServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * A shop's database that has {@code kabar_outbox}.
 *
 * @param owner the shop's own role
 * @param reader Kabar's role, which can only select, insert, update and delete rows of that table
 */
record ExampleDatabase(Database owner, Database reader) {

  /** Creates it on the stack's PostgreSQL. The owner's name and password are {@code name}. */
  static ExampleDatabase onPostgres(Kabar kabar, String name) throws IOException {
    Sources sources = kabar.databases().sources();
    Database admin = new Database(sources.orders(), sources.user(), sources.password());
    Database owner = new Database(kabar.stack().jdbcUrl(name), name, name);
    Database reader = owner.as(name + "_kabar");
    admin.execute("create role %1$s login password '%1$s'".formatted(owner.user()));
    admin.execute("create role %1$s login password '%1$s'".formatted(reader.user()));
    admin.execute("create database %1$s owner %1$s".formatted(name));
    owner.execute(Files.readString(Script.CHECKOUT.resolve("examples/sql/postgresql.sql")));
    owner.execute("grant select, insert, update, delete on kabar_outbox to " + reader.user());
    return new ExampleDatabase(owner, reader);
  }

  /** The owner's name and password are {@code name}. */
  static ExampleDatabase on(MySqlServer server, String name) throws IOException {
    Database owner = server.createDatabase(name);
    owner.execute(Files.readString(Script.CHECKOUT.resolve("examples/sql/mysql.sql")));
    return new ExampleDatabase(
        owner,
        server.createUser(name, name + "_kabar", "select, insert, update, delete on kabar_outbox"));
  }

  /** Returns the owner's connection as a URL, which frameworks read. */
  String url() {
    URI jdbc = URI.create(owner.jdbcUrl().substring("jdbc:".length()));
    return "%s://%s:%s@127.0.0.1:%s%s"
        .formatted(
            jdbc.getScheme().replace("mariadb", "mysql"),
            owner.user(),
            owner.password(),
            jdbc.getPort(),
            jdbc.getPath());
  }

  /** Runs SQL as the shop. */
  JdbcClient.StatementSpec sql(String sql) {
    return owner.client().sql(sql);
  }

  int count(String query) {
    return sql(query).query(Integer.class).single();
  }

  /** Returns the number of rows of {@code kabar_outbox} that have this status. */
  int rows(String status) {
    return sql("select count(*) from kabar_outbox where status = ?")
        .param(status)
        .query(Integer.class)
        .single();
  }
}
