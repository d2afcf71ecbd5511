package id.kabar.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.model.SimulatedProvider.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Makes requested emails expire or keeps them secret, and checks both. */
final class Expiries {

  /** Limit: an email that was claimed in time is still sent. */
  private static final Duration CLAIM_LIFETIME = Duration.ofMinutes(10);

  private final World world;
  private final Shop shop;
  private final Views views;
  private final Duplicates duplicates;

  Expiries(World world, Shop shop, Views views, Duplicates duplicates) {
    this.world = world;
    this.shop = shop;
    this.views = views;
    this.duplicates = duplicates;
  }

  /** It expires within the next steps, or in the first or second hour that passes. */
  Report expiring(Customer customer, Step step) {
    Report report = shop.request(customer, "note");
    int seconds = step.pick(List.of(1800, 10, 5400)).orElseThrow();
    report.body.put("expiresAt", world.time.instant().plusSeconds(seconds).toString());
    return report;
  }

  Report secret(boolean byRow, Step step) {
    Report report = expiring(shop.newCustomer(byRow), step);
    report.body.put("secret", true);
    report.body.put("data", Map.of("email", report.email.toString(), "name", tokenOf(report)));
    return report;
  }

  /** Also the name of its file. */
  static String tokenOf(Report report) {
    return report.customer.marker() + "file";
  }

  static boolean isExpired(Report report, Instant time) {
    return report.body.containsKey("expiresAt")
        && !Instant.parse(report.text("expiresAt")).isAfter(time);
  }

  void check(Message message, Report report) {
    Guarantee.NO_EMAIL_AFTER_EXPIRY.require(
        !isExpired(report, message.at().minus(CLAIM_LIFETIME)), report::toString);
    Guarantee.SECRET_IS_KEPT.require(
        !report.body.containsKey("secret")
            || world.relay.eventsOf(report.email).contains(message.key()),
        () -> report + " was resent");
  }

  void checkAfterRecovery() {
    shop.reports().stream()
        .filter(each -> each.body.containsKey("secret"))
        .forEach(this::checkStores);
    if (shop.reports().stream().anyMatch(each -> each.body.containsKey("expiresAt"))) {
      views.list("state=EXPIRED").forEach(this::checkNotShownAsUnsent);
    }
  }

  /** Limit: it searches the tables, because no route could prove this. */
  private void checkStores(Report report) {
    String token = tokenOf(report);
    List<String> traces = Stream.concat(Stream.of(token), MimeMessages.base64Of(report)).toList();
    // The scheduled tasks have run within this time.
    boolean deleted = isExpired(report, world.time.instant().minusSeconds(60));
    List<String> tables =
        Stream.of(world.shopDatabase, world.orders, world.notifications)
            .flatMap(database -> database.tablesWith(traces).stream())
            .toList();
    Guarantee.SECRET_IS_KEPT.require(
        deleted
            ? tables.isEmpty()
            : List.of("kabar_outbox", "email_request", "attachment").containsAll(tables),
        () -> report + " is in " + tables);
    Guarantee.SECRET_IS_KEPT.require(
        world.kafka.since(Instant.EPOCH).stream()
            .noneMatch(each -> new String(each.value(), UTF_8).contains(token)),
        () -> report + " is in Kafka");
  }

  private void checkNotShownAsUnsent(JsonNode email) {
    Instant received = Instant.parse(email.required("at").asString());
    boolean accepted =
        world.provider.accepted().stream()
            .filter(each -> each.key().equals(Views.idOf(email)))
            .filter(each -> !duplicates.isForgottenAt(received, each, shop.reportOf(each.email())))
            .anyMatch(each -> duplicates.hasLeftATrace(each, each, shop.reportOf(each.email())));
    Guarantee.LEDGER_IS_TRUE.require(
        !accepted || !email.required("situation").asString().equals("EXPIRED"),
        () -> "accepted, but shown as unsent: " + email);
  }
}
