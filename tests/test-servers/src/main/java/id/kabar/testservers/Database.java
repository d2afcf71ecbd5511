package id.kabar.testservers;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * One database, as one role sees it; as a bean, the one that Spring Boot connects to. Only {@link
 * #connect()} opens a new session. The other methods reuse connections, so their statements must
 * leave no open transaction, setting or temporary table.
 */
public record Database(String jdbcUrl, String user, String password)
    implements JdbcConnectionDetails {

  @Override
  public String getJdbcUrl() {
    return jdbcUrl;
  }

  @Override
  public String getUsername() {
    return user;
  }

  @Override
  public String getPassword() {
    return password;
  }

  /** The same database as another of Kabar's roles. */
  public Database as(String role) {
    return new Database(jdbcUrl, role, role);
  }

  public Connection connect() throws SQLException {
    return DriverManager.getConnection(jdbcUrl, user, password);
  }

  /** Runs one or several statements, for fixtures. */
  public void execute(String sql) {
    jdbc().execute(sql);
  }

  /**
   * The columns in which a text in small letters occurs, of all tables and whatever their types.
   */
  public List<String> columnsWith(String text) {
    String questions =
        """
        select string_agg(format('select distinct unnest(array_remove(array[%s], null)) from %I', matches, table_name), ' union all ')
        from (
          select table_name, string_agg(
            format('case when strpos(lower(%s), %L) > 0 then %L end',
              case data_type when 'bytea' then format('encode(%I, ''escape'') collate "C"', column_name)
                             else format('%I::text', column_name) end,
              '{text}', table_name || '.' || column_name),
            ', ') as matches
          from information_schema.columns
          where table_schema = 'public'
          group by table_name) tables
        """;
    return texts(texts(questions.replace("{text}", text.replace("'", "''"))).getFirst());
  }

  /** The first column of what a query finds. */
  public List<String> texts(String question) {
    return jdbc().queryForList(question, String.class);
  }

  public JdbcClient client() {
    return JdbcClient.create(jdbc());
  }

  /**
   * Closes the idle connections of all roles, before the database is copied or its sessions are
   * counted.
   */
  public void disconnect() {
    ReusedConnections.closeIdle(jdbcUrl);
  }

  private JdbcTemplate jdbc() {
    return new JdbcTemplate(new ReusedConnections(this));
  }

  @Override
  public String toString() {
    return user + "@" + jdbcUrl;
  }
}
