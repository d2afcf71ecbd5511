package id.kabar.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.boot.task.ThreadPoolTaskSchedulerBuilder;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;

class SchedulingTest {

  @Test
  void onlyDirectlySubmittedTasksRunDuringShutdown() {
    var context =
        new AnnotationConfigApplicationContext(
            ThreadPoolTaskSchedulerBuilder.class, Scheduling.class, Tasks.class);
    Tasks tasks = context.getBean(Tasks.class);
    await().pollInterval(Duration.ofMillis(5)).until(() -> tasks.annotatedStarts.get() > 0);

    context.close();

    assertThat(tasks.submittedRunsDuringStop).isGreaterThanOrEqualTo(Tasks.RUNS);
    assertThat(tasks.annotatedStarts).as("only the run from before the shutdown").hasValue(1);
    assertThat(tasks.annotatedEnds).as("that run is not interrupted").hasValue(1);
  }

  /** Stops in the phase in which the service finishes its emails. */
  static class Tasks implements SmartLifecycle {

    static final int RUNS = 20;

    final CountDownLatch stopping = new CountDownLatch(1);
    final AtomicInteger annotatedStarts = new AtomicInteger();
    final AtomicInteger annotatedEnds = new AtomicInteger();
    final AtomicInteger submittedRuns = new AtomicInteger();
    int submittedRunsDuringStop;

    Tasks(TaskScheduler scheduler) {
      var _ =
          scheduler.scheduleWithFixedDelay(submittedRuns::incrementAndGet, Duration.ofMillis(1));
    }

    /** The first run is in progress when the shutdown begins. */
    @Scheduled(fixedDelay = 1)
    void annotated() throws InterruptedException {
      annotatedStarts.incrementAndGet();
      stopping.await();
      annotatedEnds.incrementAndGet();
    }

    @Override
    public void start() {}

    @Override
    public void stop() {
      stopping.countDown();
      await().pollInterval(Duration.ofMillis(5)).until(() -> annotatedEnds.get() > 0);
      int submitted = submittedRuns.get();
      await()
          .pollInterval(Duration.ofMillis(5))
          .until(() -> submittedRuns.get() >= submitted + RUNS);
      submittedRunsDuringStop = submittedRuns.get() - submitted;
    }

    @Override
    public boolean isRunning() {
      return true;
    }

    @Override
    public int getPhase() {
      return 0;
    }
  }
}
