package id.kabar.support.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.springframework.boot.diagnostics.FailureAnalyzedException;

/**
 * Rejects a role that cannot create tables. On some managed servers even the database's owner
 * cannot, and only an administrator can change that. A migrated database is not checked, because
 * its administrator may have revoked the privilege deliberately.
 */
final class SchemaPrivileges {

  /** There is no current schema if the role may not use any schema on its search path. */
  private static final String MISSING =
      """
      select quote_ident(current_user), quote_ident(nspname), current_database(), pg_get_userbyid(nspowner)
      from pg_namespace
      where nspname = coalesce(current_schema(), 'public')
        and not (has_schema_privilege(oid, 'usage') and has_schema_privilege(oid, 'create'))
        and to_regclass('flyway_schema_history') is null
      """;

  private SchemaPrivileges() {}

  static void requireCreate(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet missing = statement.executeQuery(MISSING)) {
      if (missing.next()) {
        String role = missing.getString(1);
        String schema = missing.getString(2);
        throw new FailureAnalyzedException(
            "The role %s cannot create tables in the schema %s, which belongs to %s."
                .formatted(role, schema, missing.getString(4)),
            "Connect to the database %s as the server's administrator and run: grant usage, create on schema %s to %s"
                .formatted(missing.getString(3), schema, role));
      }
    }
  }
}
