package id.kabar.support.tasks;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.task.SimpleAsyncTaskSchedulerCustomizer;
import org.springframework.boot.task.ThreadPoolTaskSchedulerCustomizer;
import org.springframework.context.annotation.Bean;

/** Applies {@link PeriodicTasks} to both kinds of scheduler that Spring Boot builds. */
@AutoConfiguration
class TaskAutoConfiguration {

  @Bean
  PeriodicTasks periodicTasks() {
    return new PeriodicTasks(System::nanoTime);
  }

  @Bean
  ScheduledRuns scheduledRuns(PeriodicTasks tasks) {
    return new ScheduledRuns(tasks);
  }

  @Bean
  ThreadPoolTaskSchedulerCustomizer threadPoolErrorHandler(ScheduledRuns runs) {
    return scheduler -> scheduler.setErrorHandler(runs);
  }

  @Bean
  SimpleAsyncTaskSchedulerCustomizer virtualThreadErrorHandler(ScheduledRuns runs) {
    return scheduler -> scheduler.setErrorHandler(runs);
  }
}
