package id.kabar.model;

import static id.kabar.model.Guarantee.DATA_EXPIRES_ON_TIME;
import static id.kabar.model.Guarantee.EXPIRED_EMAIL_IS_UNAVAILABLE;
import static id.kabar.model.Guarantee.EXPIRY_IS_NO_ERASURE;

import java.net.URI;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.http.HttpMethod;
import tools.jackson.databind.JsonNode;

/**
 * Follows the expiry of personal data. The model knows the earliest and the latest time at which an
 * order or email may expire, and learns from order-service what has happened in between.
 */
final class ExpiredData {

  static final String PLACEHOLDER = "expired@kabar.invalid";

  private static final String ERASED = "erased@kabar.invalid";

  private final World world;
  private final Shop shop;
  private final Views views;
  private final Ledger ledger;

  ExpiredData(World world, Shop shop, Views views, Ledger ledger) {
    this.world = world;
    this.shop = shop;
    this.views = views;
    this.ledger = ledger;
  }

  /** Call it after each run of the job. */
  void follow() {
    if (world.time.instant().isBefore(VirtualTime.START.plus(Retention.FILES))) {
      return; // saves the requests in most sequences
    }
    for (Customer customer : shop.customers()) {
      List<Report> recorded = customer.reports.stream().filter(each -> each.inKabar).toList();
      if (customer.hasOrderInKabar()) {
        shownAddress(customer).ifPresent(shown -> followOrder(customer, recorded, shown));
      }
      for (Report email : recorded.stream().filter(Report::hasOwnRecipient).toList()) {
        emailOf(email).ifPresent(shown -> followEmail(email, shown.required("to").asString()));
      }
    }
  }

  private void followOrder(Customer customer, List<Report> recorded, String shown) {
    if (hasJustExpired(customer, customer.isExpired(), recorded, shown)) {
      recorded.stream().filter(each -> !each.hasOwnRecipient()).forEach(this::markExpired);
    }
  }

  private void followEmail(Report email, String shown) {
    if (hasJustExpired(email.customer, email.hasExpiredData(), List.of(email), shown)) {
      markExpired(email);
    }
  }

  private void markExpired(Report report) {
    report.dataExpiredAt = world.time.instant();
  }

  private boolean hasJustExpired(
      Customer customer, boolean expiredBefore, List<Report> records, String shown) {
    if (shown.equals(ERASED) && customer.mayBeErased()) {
      return false;
    }
    EXPIRY_IS_NO_ERASURE.require(!shown.equals(ERASED), () -> records + " are shown as erased");
    Instant cutOff = world.time.instant().minus(Retention.PERSONAL_DATA);
    boolean expired = shown.equals(PLACEHOLDER);
    if (expiredBefore) {
      DATA_EXPIRES_ON_TIME.require(expired, () -> records + " have " + shown + " again");
    } else if (expired) {
      DATA_EXPIRES_ON_TIME.require(
          records.stream().flatMap(this::earliestRecordOf).allMatch(cutOff::isAfter),
          () -> records + " have expired early");
    } else {
      DATA_EXPIRES_ON_TIME.require(
          records.stream().anyMatch(each -> !latestRecordOf(each).isBefore(cutOff))
              || isPostponed(customer),
          () -> records + " have not expired");
    }
    return expired && !expiredBefore;
  }

  /** Empty if a newer report may have left this one without an effect. */
  private Stream<Instant> earliestRecordOf(Report report) {
    if (report.overtaken || report.isErasure() || wasLostWithAnErasure(report)) {
      return Stream.empty();
    }
    Instant earliest =
        report.email != null
            ? world.relay.firstEventAt(report.email)
            : Collections.min(List.of(report.polledAt, report.recordedAt));
    boolean mayBeOutranked =
        report.is(Report.Type.CORRECTION)
            ? report.customer.latestCorrectionInKabar().orElseThrow() != report
            : report.email == null && report.outOfTurn;
    return Stream.of(earliest).filter(time -> !mayBeOutranked && !time.equals(Instant.MAX));
  }

  /** A later erasure empties a correction's row, so a restore cannot recover it from there. */
  private static boolean wasLostWithAnErasure(Report report) {
    return report.is(Report.Type.CORRECTION)
        && !report.recoveredAt.equals(Instant.MAX)
        && report.customer.reports.stream()
            .dropWhile(each -> each != report)
            .anyMatch(each -> each.is(Report.Type.ERASURE) && each.lost);
  }

  private static Instant latestRecordOf(Report report) {
    return report.recoveredAt.equals(Instant.MAX)
        ? report.recordedAt
        : Collections.max(List.of(report.recordedAt, report.recoveredAt));
  }

  /** Limit: the job waits for unpublished events, and until an operator accepts a restore. */
  private boolean isPostponed(Customer customer) {
    return world.relay.unpublished().stream()
            .flatMap(event -> Stream.ofNullable(world.relay.emails().get(event)))
            .anyMatch(email -> email.customer().equals(customer.number))
        || world.orderService.get("/shop-outbox").hasNonNull("unchecked");
  }

  /** Also after a correction. A late payment can give an expired cancellation a new email. */
  boolean isExpired(EmailName email) {
    return shop.reports().stream()
        .filter(each -> each.hasExpiredData() && each.possibleEmails().contains(email))
        .anyMatch(each -> world.relay.firstEventAt(email).isBefore(each.dataExpiredAt));
  }

  void checkNotResent(EmailName email) {
    EXPIRED_EMAIL_IS_UNAVAILABLE.require(!isExpired(email), () -> email + " is sent again");
  }

  void checkViews() {
    List<Customer> expired = shop.customers().stream().filter(Customer::hasOnceExpired).toList();
    if (!expired.isEmpty() && world.link.up) {
      expired.stream().filter(each -> !each.mayBeErased()).forEach(this::checkNotErased);
      world.relay.emails().forEach(this::checkNoPreview);
    }
  }

  /** An erasure that misses a standalone email still finds the waiting emails and dead letters. */
  private void checkNotErased(Customer customer) {
    String erasedIds =
        world
            .orderService
            .get("/corrected-orders?cursor=" + new UUID(0, 0))
            .required("erasedOrderIds")
            .toString();
    EXPIRY_IS_NO_ERASURE.require(
        pageOf(customer).stream().noneMatch(erasedIds::contains),
        () -> customer + " is listed as erased");
    EXPIRY_IS_NO_ERASURE.require(
        customer.has(Report.Type.ERASURE)
            || views.list("state=ERASED").stream()
                .map(email -> ledger.nameOf(Views.idOf(email)))
                .noneMatch(email -> email.customer().equals(customer.number)),
        () -> "an email of " + customer + " is shown as erased");
  }

  private void checkNoPreview(UUID event, EmailName email) {
    if (isExpired(email)) {
      String page = pageOf(shop.reportOf(email).customer).orElseThrow();
      URI preview = URI.create("/orders/" + page + "/emails/" + event + "/preview");
      int status =
          world.notificationService.exchange(HttpMethod.GET, preview, new byte[0]).getStatus();
      EXPIRED_EMAIL_IS_UNAVAILABLE.require(
          List.of(404, 409).contains(status), () -> "the preview of " + email + " is " + status);
    }
  }

  /** The id of their order, or of their standalone email. */
  private Optional<String> pageOf(Customer customer) {
    return (customer.hasOrder() ? world.orderOf(customer) : emailOf(customer.reports.getFirst()))
        .map(each -> each.required("id").asString());
  }

  private Optional<String> shownAddress(Customer customer) {
    return world.orderOf(customer).map(order -> order.required("customerEmail").asString());
  }

  private Optional<JsonNode> emailOf(Report request) {
    return world
        .orderService
        .get("/emails?key=" + request.email)
        .required("emails")
        .valueStream()
        .findAny();
  }
}
