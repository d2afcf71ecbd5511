package id.kabar.spring;

import jakarta.mail.MessagingException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.transaction.support.TransactionSynchronization;

/** Sends an email if the transaction commits. A failure is logged, because the commit stands. */
final class DeferredSend implements TransactionSynchronization {

  interface Send {
    void run() throws MessagingException, SQLException;
  }

  private static final Log log = LogFactory.getLog(DeferredSend.class);

  private final Send send;
  private final Set<Object> laterSavepoints = new HashSet<>();
  private boolean committed;
  private boolean rolledBack;

  DeferredSend(Send send) {
    this.send = send;
  }

  @Override
  public void savepoint(Object savepoint) {
    laterSavepoints.add(savepoint);
  }

  @Override
  public void savepointRollback(Object savepoint) {
    rolledBack |= !laterSavepoints.contains(savepoint);
  }

  /** A method that joins an ended transaction gets this callback, and then an unknown status. */
  @Override
  public void afterCommit() {
    committed = true;
  }

  @Override
  public void afterCompletion(int status) {
    if (rolledBack || status == STATUS_ROLLED_BACK) {
      return;
    }
    if (status == STATUS_UNKNOWN && !committed) {
      log.error("An email was not sent, because the outcome of its transaction is unknown.");
      return;
    }
    try {
      send.run();
    } catch (MessagingException | SQLException | RuntimeException failure) {
      log.error("Failed to send an email after its transaction committed.", failure);
    }
  }
}
