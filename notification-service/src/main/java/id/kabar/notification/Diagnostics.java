package id.kabar.notification;

import id.kabar.operators.diagnostics.DatabaseDiagnostic;
import id.kabar.operators.diagnostics.DiagnosticsController;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Adds {@code GET /diagnostics} and the check of the database. */
@Configuration(proxyBeanMethods = false)
@Import({DiagnosticsController.class, DatabaseDiagnostic.class})
class Diagnostics {}
