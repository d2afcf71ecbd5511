package id.kabar.notification;

import id.kabar.operators.diagnostics.DatabaseDiagnostic;
import id.kabar.operators.diagnostics.DiagnosticsController;
import id.kabar.operators.diagnostics.TaskDiagnostic;
import id.kabar.support.tasks.PeriodicTasks;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Adds {@code GET /diagnostics}, with the checks of the database and the tasks. */
@Configuration(proxyBeanMethods = false)
@Import({DiagnosticsController.class, DatabaseDiagnostic.class})
class Diagnostics {

  @Bean
  TaskDiagnostic taskDiagnostic(PeriodicTasks tasks, MeterRegistry meters) {
    meters.gauge("notification.tasks.failing", tasks, all -> all.failing().size());
    return new TaskDiagnostic(tasks::failing);
  }
}
