package id.kabar.orders.operations.diagnostics;

import id.kabar.operators.diagnostics.DatabaseDiagnostic;
import id.kabar.operators.diagnostics.DiagnosticsController;
import id.kabar.operators.diagnostics.TaskDiagnostic;
import id.kabar.support.tasks.PeriodicTasks;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import org.springdoc.core.customizers.OperationCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Adds {@code GET /diagnostics}, with the checks of the database and the tasks. */
@Configuration(proxyBeanMethods = false)
@Import({DiagnosticsController.class, DatabaseDiagnostic.class})
class Diagnostics {

  /** The controller is shared with services that do not have the OpenAPI annotations. */
  @Bean
  OperationCustomizer describeDiagnostics() {
    return (operation, handler) ->
        handler.getBeanType() == DiagnosticsController.class
            ? operation
                .summary("Check the database and the access settings")
                .tags(List.of("operators"))
            : operation;
  }

  @Bean
  TaskDiagnostic taskDiagnostic(PeriodicTasks tasks, MeterRegistry meters) {
    meters.gauge("orders.tasks.failing", tasks, all -> all.failing().size());
    return new TaskDiagnostic(tasks::failing);
  }
}
