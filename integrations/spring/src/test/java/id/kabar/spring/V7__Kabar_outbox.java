package id.kabar.spring;

import java.sql.SQLException;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;

/** The README's Flyway migration. */
public class V7__Kabar_outbox extends BaseJavaMigration {
  @Override
  public void migrate(Context context) throws SQLException {
    KabarSchema.create(context.getConnection());
  }
}
