package id.kabar.notification.deadletter;

import id.kabar.support.database.SqlFile;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Records the actions of operators that no transition audits in its own statement. */
@Component
public class AuditLog {

  private static final String INSERT = SqlFile.read(AuditLog.class, "audit.sql");

  private final JdbcClient jdbc;

  AuditLog(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  public void record(AuditEntry entry) {
    jdbc.sql(INSERT).paramSource(entry).update();
  }

  /** Records that an operator has seen customer data, in a dead letter or in the named place. */
  public void addressShown(String operator, @Nullable Long deadLetter, @Nullable String where) {
    record(new AuditEntry(operator, "SHOW", deadLetter, where, 1, null, null));
  }
}
