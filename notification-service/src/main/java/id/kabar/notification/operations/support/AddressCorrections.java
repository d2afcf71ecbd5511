package id.kabar.notification.operations.support;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.recovery.redelivery.RedeliveryRejected;
import id.kabar.notification.recovery.redelivery.RedeliveryRequest;
import id.kabar.notification.recovery.redelivery.Replacements;
import id.kabar.notification.status.HistoryQueries;
import id.kabar.notification.web.Problems;
import id.kabar.support.addresses.StoredAddress;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.ErrorResponseException;

/** Corrects an order's address for an operator. order-service stores and audits the correction. */
@Component
class AddressCorrections {

  private static final Logger log = LoggerFactory.getLogger(AddressCorrections.class);

  private static final String NOTHING_RESENT =
      "The address was corrected, but this request sent nothing again. ";

  /**
   * An operator's request.
   *
   * @param to the right address
   * @param sendFailed whether to resend the emails that bounced or were rejected; the reason is
   *     then optional
   */
  record Request(@Nullable String to, @Nullable String reason, @Nullable Boolean sendFailed) {}

  /**
   * A correction that order-service has accepted.
   *
   * @param resent the result of {@link Replacements#afterCorrection}; null without {@code
   *     sendFailed}
   */
  record Made(StoredAddress address, @Nullable Long resent) {

    /** Null if the order could not be read. */
    @Nullable Boolean isReplacedIn(@Nullable Order order) {
      return order == null ? null : !order.customerEmail().matches(address.exactPattern());
    }

    /** The resends follow the correction that has replaced this one. */
    @Nullable Long resentIn(@Nullable Order order) {
      return resent != null && Boolean.TRUE.equals(isReplacedIn(order)) ? Long.valueOf(0) : resent;
    }
  }

  private final OrderService orders;
  private final CorrectedOrders corrected;
  private final HistoryQueries queries;
  private final Replacements replacements;

  AddressCorrections(
      OrderService orders,
      CorrectedOrders corrected,
      HistoryQueries queries,
      Replacements replacements) {
    this.orders = orders;
    this.corrected = corrected;
    this.queries = queries;
    this.replacements = replacements;
  }

  /**
   * Corrects the address of the subject's order.
   *
   * @param email the email whose address the operator found to be wrong, if the request names one
   */
  Made correct(HistorySubject subject, @Nullable UUID email, Request request, String operator) {
    requireCustomersAddress(subject, subject.selected(email));
    UUID order = subject.aggregateId();
    boolean sendFailed = Boolean.TRUE.equals(request.sendFailed());
    String reason =
        sendFailed
            ? requireNonNullElse(
                Problems.optionalReason(request.reason()), RedeliveryRequest.NO_REASON)
            : Problems.reason(request.reason());
    String typed = requireNonNullElse(request.to(), "");
    String valid = TypedAddress.read(typed);
    // First, or an email that is claimed before the response would go to the old address.
    corrected.add(List.of(order));
    orders.correctAddress(order, valid, operator, reason);
    corrected.refresh(); // reads its digest, in case order-service loses the correction
    log.info("Operator {} corrected the address of order {}", operator, order);
    StoredAddress address = TypedAddress.spellings(typed);
    if (!sendFailed) {
      return new Made(address, null);
    }
    var resent = new AtomicLong();
    thenSend(() -> resent.set(replacements.afterCorrection(order, address, operator, reason)));
    return new Made(address, resent.get());
  }

  /**
   * Runs what follows a correction. If that fails, the problem states that the correction stands.
   */
  static void thenSend(Runnable send) {
    try {
      send.run();
    } catch (RedeliveryRejected e) {
      ErrorResponseException problem = SupportProblems.of(e);
      problem.setDetail(NOTHING_RESENT + problem.getBody().getDetail());
      throw problem;
    } catch (OrderLookupFailed e) {
      throw SupportProblems.unavailable(NOTHING_RESENT + "Repeat the request.", e);
    }
  }

  /** The warehouse's new address must not become the customer's. */
  private void requireCustomersAddress(HistorySubject subject, @Nullable UUID email) {
    if (!(subject instanceof HistorySubject.OfOrder)) {
      throw notTheCustomers("This email has no order whose address could be corrected.");
    }
    if (email != null) {
      List<OrderEvent> events = orders.events(subject.aggregateId());
      if (queries
          .of(subject.aggregateId(), events)
          .eventOf(email, events)
          .filter(OrderEvent::hasOtherRecipient)
          .isPresent()) {
        throw notTheCustomers("This email does not go to the order's customer.");
      }
    }
  }

  private static RuntimeException notTheCustomers(String cause) {
    return Problems.of(
        HttpStatus.CONFLICT,
        "address-not-correctable",
        cause
            + " Resend it to another address instead, unless it is secret or private: `kabar order ID --resend --to ADDRESS --reason TEXT`.");
  }
}
