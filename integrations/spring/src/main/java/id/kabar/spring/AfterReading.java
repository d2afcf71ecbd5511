package id.kabar.spring;

import jakarta.mail.MessagingException;
import java.sql.SQLException;
import org.springframework.mail.MailSendException;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Sends an email when a read-only transaction ends, even in a rollback. After a commit, the caller
 * gets a failure and can retry, because the transaction has changed nothing. Otherwise Spring logs
 * it.
 */
final class AfterReading implements TransactionSynchronization {

  private final DeferredSend.Send send;
  private boolean attempted;

  AfterReading(DeferredSend.Send send) {
    this.send = send;
  }

  @Override
  public void afterCommit() {
    attempt();
  }

  @Override
  public void afterCompletion(int status) {
    if (!attempted) {
      attempt();
    }
  }

  private void attempt() {
    attempted = true;
    try {
      send.run();
    } catch (MessagingException | SQLException failure) {
      throw new MailSendException("Failed to send an email of a read-only transaction", failure);
    }
  }
}
