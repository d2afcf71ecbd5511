package id.kabar.notification.operations.alerts;

import static java.util.Objects.requireNonNull;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Shows the pages' answer in {@code kabar doctor}. */
@Component
record FlowDiagnostic(FlowMonitor monitor, Messages messages) implements Diagnostic {

  /** Their own checks decide whether they are errors: a pause, for example, is none. */
  private static final Set<Alert> RATED_ELSEWHERE =
      EnumSet.of(
          Alert.SENDING_SUSPENDED,
          Alert.LEDGER_NOT_VERIFIED,
          Alert.SHOP_OUTBOX_LATE,
          Alert.TASK_FAILING);

  @Override
  public String name() {
    return "flow";
  }

  @Override
  public List<Finding> run() {
    Flow flow = monitor.observe();
    String failed =
        "The provider did not accept the latest emails, to three or more recipients. `kabar emails` lists them.";
    return switch (flow.state()) {
      case FLOWING ->
          List.of(
              Finding.ok(
                  flow.latestEmailsFailed()
                      ? failed
                      : "Kabar has found no delay between the shop and the provider."));
      case DELAYED -> findings("Emails are delayed", flow);
      case UNKNOWN ->
          findings(
              flow.onlyTasksFail()
                  ? "No delay is known, but a background task fails"
                  : "Kabar cannot tell whether emails are being sent",
              flow);
      case PARTLY_CHECKED ->
          List.of(
              Finding.warning(
                  "Without reconciliation, Kabar cannot detect a delay in the outbox or in Kafka."
                      + (flow.latestEmailsFailed() ? " " + failed : ""),
                  "Set notification.reconciliation.enabled=true."));
    };
  }

  private List<Finding> findings(String headline, Flow flow) {
    String start = headline + messages.since(requireNonNull(flow.since()));
    return flow.causes().stream()
        .map(
            cause -> {
              String problem = cause.problem() + ". " + StringUtils.capitalize(cause.detail());
              // Kabar does not know whether a doubt has caused the delay.
              boolean besideDelay = cause.doubt() && flow.state() == Flow.State.DELAYED;
              String message = besideDelay ? problem : start + " " + problem;
              return RATED_ELSEWHERE.contains(cause.code())
                  ? Finding.warning(message, cause.fix())
                  : Finding.error(message, cause.fix());
            })
        .toList();
  }
}
