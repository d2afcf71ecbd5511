package id.kabar.relay.operator;

import id.kabar.support.addresses.Reasons;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Records who did what to the outbox, and why, in the transaction that does it. */
@Component
record AuditLog(JdbcClient jdbc) {

  void add(String operator, String action, String selected, int count, @Nullable String reason) {
    jdbc.sql(OperatorSql.AUDIT)
        .param(operator)
        .param(action)
        .param(selected)
        .param(count)
        .param(Reasons.maskedOrNull(reason))
        .update();
  }
}
