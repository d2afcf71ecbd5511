package id.kabar.spring;

import static org.springframework.transaction.support.TransactionSynchronizationManager.getResource;
import static org.springframework.transaction.support.TransactionSynchronizationManager.getResourceMap;
import static org.springframework.transaction.support.TransactionSynchronizationManager.getSynchronizations;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isActualTransactionActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isCurrentTransactionReadOnly;
import static org.springframework.transaction.support.TransactionSynchronizationManager.isSynchronizationActive;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;

/**
 * Records whether each connection's transaction is still open. Spring reports a transaction as
 * active during its after-commit callbacks too, when nothing would commit another insert.
 */
final class TransactionPhases
    implements BeanPostProcessor, TransactionExecutionListener, PriorityOrdered {

  enum Phase {
    OPEN,
    /** Committed or rolled back, but the thread still holds the connection. */
    ENDED,
    /** As OPEN, but read-only. */
    READING,
    /** As ENDED, but read-only. */
    FINISHED_READING,
    /** No transaction of a transaction manager bean, or its outcome is unknown. */
    NONE
  }

  // Weak, because Spring has no callback after it has unbound a connection.
  private final Map<Object, Phase> phases = Collections.synchronizedMap(new WeakHashMap<>());

  Phase current(DataSource dataSource) {
    Object holder = getResource(dataSource);
    return holder == null ? Phase.NONE : phases.getOrDefault(holder, Phase.NONE);
  }

  /** Whether the thread is in a writable transaction, on any database. */
  boolean isCommitPending() {
    return isActualTransactionActive()
        && isSynchronizationActive()
        && !isCurrentTransactionReadOnly()
        && getSynchronizations().stream()
            .noneMatch(
                each -> each instanceof EndRecorder end && phases.get(end.holder) == Phase.ENDED);
  }

  /**
   * Excludes a method that has joined an ended transaction, for which Spring simulates a commit.
   */
  boolean isOpen() {
    var bound = getResourceMap().values().stream().map(phases::get).toList();
    return isCommitPending() && (bound.contains(Phase.OPEN) || !bound.contains(Phase.ENDED));
  }

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (bean instanceof ConfigurableTransactionManager manager
        && !manager.getTransactionExecutionListeners().contains(this)) {
      var listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
      listeners.add(this);
      manager.setTransactionExecutionListeners(listeners);
    }
    return bean;
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure == null
        && transaction instanceof DefaultTransactionStatus status
        && status.isNewTransaction()
        && status.isNewSynchronization()
        && status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc
        && jdbc.hasConnectionHolder()) {
      phases.put(jdbc.getConnectionHolder(), status.isReadOnly() ? Phase.READING : Phase.OPEN);
      Phase end = status.isReadOnly() ? Phase.FINISHED_READING : Phase.ENDED;
      registerSynchronization(new EndRecorder(jdbc.getConnectionHolder(), end));
    }
  }

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  /** Runs before the application's own callbacks. */
  private final class EndRecorder implements TransactionSynchronization, PriorityOrdered {

    private final ConnectionHolder holder;
    private final Phase end;

    EndRecorder(ConnectionHolder holder, Phase end) {
      this.holder = holder;
      this.end = end;
    }

    @Override
    public void afterCommit() {
      phases.put(holder, end);
    }

    @Override
    public void afterCompletion(int status) {
      phases.put(holder, status == STATUS_UNKNOWN ? Phase.NONE : end);
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }
  }
}
