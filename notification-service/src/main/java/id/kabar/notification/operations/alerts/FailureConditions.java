package id.kabar.notification.operations.alerts;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.deadletter.DeadLetterQueries;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.RejectedReports;
import id.kabar.notification.recovery.deliveryreports.MailboxReports;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Observes the single emails and reports that have failed. None of them delays other emails. */
@Component
record FailureConditions(
    FailureMetrics failures,
    DeadLetterQueries deadLetters,
    OrderService orders,
    MailboxReports bounces) {

  List<Observation> ofEmails() {
    List<Observation> found = new ArrayList<>();
    found.add(
        Observation.counted(
            Alert.EMAILS_EXPIRED,
            "Expired in the last hour",
            deadLetters.countExpiredInLastHour()));
    failures
        .latest()
        .map(
            sample ->
                Observation.counted(
                    Alert.DEAD_LETTERS_OPEN,
                    "Emails that need an operator",
                    sample.needingOperator()))
        .ifPresent(found::add);
    if (bounces.wasPolled()) {
      Optional<String> cause = bounces.problem();
      found.add(new Observation(Alert.BOUNCES_UNREADABLE, cause.isPresent(), cause.orElse("")));
    }
    return found;
  }

  /** Empty while order-service is unavailable. */
  Optional<RejectedReports> rejectedReports() {
    return lookUp(() -> orders.rejectedReports(null));
  }

  /** A failed row is usually a rejected report too, so both are one incident. */
  Optional<Observation> ofReports(RejectedReports rejected) {
    int reports = rejected.open() - rejected.wrongRecipients().open();
    Optional<Long> rows =
        lookUp(orders::shopOutbox)
            .filter(outbox -> outbox.problem() == null)
            .map(outbox -> outbox.failed() - rejected.wrongRecipients().rows());
    var observed = Observation.counted(Alert.REPORTS_REJECTED, "Open rejected reports", reports);
    if (rows.orElse(0L) > 0) {
      String detail = " Failed rows of the shop's outbox: " + rows.orElseThrow() + ".";
      return Optional.of(new Observation(Alert.REPORTS_REJECTED, true, observed.detail() + detail));
    }
    return rows.isPresent() || observed.holds() ? Optional.of(observed) : Optional.empty();
  }

  /** Adds the emails that order-service has rejected to those that the provider has. */
  Optional<WrongAddresses> wrongAddresses(RejectedReports.WrongRecipients rejected) {
    Instant at = requireNonNullElse(rejected.latestAt(), Instant.EPOCH);
    return failures
        .latest()
        .map(FailureMetrics.Sample::wrongAddresses)
        .map(wrong -> wrong.plus(rejected.open(), rejected.lastHour(), rejected.lastHour(), at));
  }

  Observation ofRate(WrongAddresses wrong) {
    return new Observation(
        Alert.MANY_WRONG_ADDRESSES,
        wrong.areUnusual(failures::countSentInLastHour),
        "Wrong addresses in the last hour: " + wrong.lastHour() + ".");
  }

  private static <T> Optional<T> lookUp(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (OrderLookupFailed loggedByTheClient) {
      return Optional.empty();
    }
  }
}
