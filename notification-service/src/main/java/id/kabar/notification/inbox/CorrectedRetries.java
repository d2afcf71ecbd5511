package id.kabar.notification.inbox;

import id.kabar.notification.orderservice.CorrectedOrderTasks;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Retries a waiting email as soon as its address is corrected, however long its pause is. */
@Component
class CorrectedRetries {

  private final CorrectedOrderTasks tasks;
  private final FailedCalls failedCalls;

  CorrectedRetries(CorrectedOrderTasks tasks, FailedCalls failedCalls) {
    this.tasks = tasks;
    this.failedCalls = failedCalls;
  }

  @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.SECONDS)
  void retry() {
    tasks.runCorrections(failedCalls::retryNow);
  }
}
