package id.kabar.orders.shopoutbox.connection;

import id.kabar.support.database.SqlFile;

/** The statements of {@link TableAccess}. */
final class TableAccessSql {

  static final String POLICIES = SqlFile.read(TableAccessSql.class, "policies.sql");

  /** Supabase and PostgREST give anon and authenticated to the callers of their public API. */
  static final String PUBLIC_ROLES =
      """
      select name
      from (select 'public' union select rolname from pg_roles where rolname in ('anon', 'authenticated')) role (name)
      where has_any_column_privilege(name, 'kabar_outbox', 'select, insert, update')
         or has_table_privilege(name, 'kabar_outbox', 'delete, truncate')
      order by name
      """;

  static final String ROW_SECURITY_IS_ACTIVE = "select row_security_active('kabar_outbox')";

  /** Unlike an identity column, the default of a serial one needs a right on its sequence. */
  static final String MISSING_INSERT_RIGHTS =
      """
      select 'insert on kabar_outbox'
      where not has_table_privilege('kabar_outbox', 'insert')
      union all
      select 'usage on sequence ' || name
      from pg_attribute, pg_get_serial_sequence('kabar_outbox', 'id') name
      where attrelid = 'kabar_outbox'::regclass and attname = 'id' and atthasdef
        and not has_sequence_privilege(name, 'usage, update')
      """;

  static final String INSERT_NOTHING =
      "insert into kabar_outbox (id) select 0 from dual where false";

  static final String ROLE = "select quote_ident(current_user)";

  static final String ACCOUNT = "select concat('`', replace(current_user(), '@', '`@`'), '`')";

  static final String DATABASE = "select database()";

  static final String GRANTS = "show grants";

  private TableAccessSql() {}
}
