package id.kabar.spring;

import static org.springframework.transaction.support.TransactionSynchronizationManager.isActualTransactionActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isCurrentTransactionReadOnly;

import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.logging.LogFactory;
import org.springframework.transaction.IllegalTransactionStateException;

/** Reports the callers whose emails cannot join a transaction. */
final class UnprotectedSends {

  private static final Pattern INFRASTRUCTURE =
      Pattern.compile(
          "^(java|jdk|jakarta|io\\.micrometer|org\\.(apache|springframework(?!\\.samples)))\\."
              + "|^id\\.kabar\\.spring\\.(KabarMailSender|UnprotectedSends)$|\\$\\$");

  /** Most applications send through one service, so the first frame does not identify a caller. */
  private static final int FRAMES = 8;

  private final DistinctWarnings warnings =
      new DistinctWarnings(LogFactory.getLog(UnprotectedSends.class));
  private final TransactionPhases phases;
  private final boolean reject;

  UnprotectedSends(TransactionPhases phases, boolean reject) {
    this.phases = phases;
    this.reject = reject;
  }

  void report() {
    String message = "Kabar cannot protect an email that is sent " + causeAndFix();
    warnings.warn(message + " This caller is logged once:" + caller());
    if (reject) {
      // Not a MailException, which applications commonly catch.
      throw new IllegalTransactionStateException(
          message + " It was not sent, because kabar.mail.require-transaction is set.");
    }
  }

  private String causeAndFix() {
    if (phases.isOpen()) {
      return "in a transaction that it cannot join: a crash right after the commit loses it. Use a"
          + " JDBC or JPA transaction manager bean, and name its DataSource in kabar.mail.data-source.";
    }
    if (isActualTransactionActive() && isCurrentTransactionReadOnly()) {
      return "in a read-only transaction. It also takes a second connection, so concurrent calls"
          + " can exhaust the pool. Remove readOnly from the transaction.";
    }
    return "outside a transaction: a crash before the call loses it. Make the change and send its"
        + " email in one @Transactional method, without @Async or an after-commit listener.";
  }

  private static String caller() {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .filter(frame -> !INFRASTRUCTURE.matcher(frame.getClassName()).find())
                    .limit(FRAMES)
                    .map(frame -> " at " + frame)
                    .collect(Collectors.joining(",")));
  }
}
