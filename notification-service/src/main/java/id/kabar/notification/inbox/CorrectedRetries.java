package id.kabar.notification.inbox;

import id.kabar.notification.orderservice.CorrectedOrderTasks;
import id.kabar.notification.store.DatabaseErrors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Retries a waiting email as soon as its address is corrected, however long its pause is. */
@Component
class CorrectedRetries {

  private static final Logger log = LoggerFactory.getLogger(CorrectedRetries.class);

  private final CorrectedOrderTasks tasks;
  private final FailedCalls failedCalls;

  CorrectedRetries(CorrectedOrderTasks tasks, FailedCalls failedCalls) {
    this.tasks = tasks;
    this.failedCalls = failedCalls;
  }

  @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
  void retry() {
    try {
      tasks.runCorrections(failedCalls::retryNow);
    } catch (DataAccessException e) { // Erasures warns of it, less often
      log.debug("Failed to retry the emails of corrected orders: {}", DatabaseErrors.describe(e));
    }
  }
}
