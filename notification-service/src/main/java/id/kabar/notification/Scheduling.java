package id.kabar.notification;

import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.config.ScheduledTaskHolder;

/**
 * The scheduler of all periodic tasks. {@code @Scheduled} methods stop when the shutdown begins. A
 * task that is submitted to the scheduler directly runs until its owner cancels it, so that it can
 * serve the emails that are still in flight.
 */
@Configuration(proxyBeanMethods = false)
@EnableScheduling
class Scheduling {

  /**
   * Gives every task a thread. With virtual threads, Spring Boot's own scheduler runs all
   * fixed-delay tasks on one, so a task that waits for Kafka would delay the others. These are
   * platform threads, because waking virtual ones costs an idle service more CPU time.
   */
  @Bean
  @Primary // a plugin may declare its own
  TaskScheduler taskScheduler(ThreadPoolTaskSchedulerBuilder builder) {
    return builder
        .poolSize(64) // more than there are tasks, including those of plugins
        .additionalCustomizers(
            scheduler -> {
              scheduler.setDaemon(true);
              scheduler.setContinueExistingPeriodicTasksAfterShutdownPolicy(true);
            })
        .build();
  }

  /** Does not interrupt a running method; the scheduler waits for it. */
  @EventListener
  void cancelScheduledMethods(ContextClosedEvent closed) {
    closed.getApplicationContext().getBeansOfType(ScheduledTaskHolder.class).values().stream()
        .flatMap(holder -> holder.getScheduledTasks().stream())
        .forEach(task -> task.cancel(false));
  }
}
