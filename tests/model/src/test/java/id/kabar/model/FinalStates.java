package id.kabar.model;

import id.kabar.support.database.SqlFile;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Checks with a trigger that SENT is final in the ledger, and that ERASED can become only SENT.
 *
 * <p>Limit: it watches notification-service's table, because a state can change twice in one step.
 */
final class FinalStates {

  private final JdbcClient superuser;

  FinalStates(RestorableDatabase notifications) {
    notifications.alter(SqlFile.read(FinalStates.class, "final-states.sql"));
    superuser = notifications.superuser();
  }

  void reset() {
    superuser.sql("select setval('model.forbidden_transitions', 1, false)").query().singleValue();
  }

  void check() {
    Guarantee.FINAL_STATE_STAYS.require(
        !superuser
            .sql("select is_called from model.forbidden_transitions")
            .query(Boolean.class)
            .single(),
        () -> "a statement tried to reopen an email; -Dlogging.level.root=warn shows its error");
  }
}
