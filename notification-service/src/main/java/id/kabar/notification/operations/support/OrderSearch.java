package id.kabar.notification.operations.support;

import id.kabar.notification.event.Addresses;
import id.kabar.notification.operations.support.list.EmailPage.ListedEmail;
import id.kabar.notification.operations.support.list.Found;
import id.kabar.notification.operations.support.list.FoundRows;
import id.kabar.notification.orderservice.InputRejected;
import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderDirectory;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.orderservice.RejectedReport;
import id.kabar.notification.orderservice.RejectedReports;
import id.kabar.notification.orderservice.RequestedEmail;
import id.kabar.notification.web.MaskedAddress;
import id.kabar.notification.web.Problems;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds orders and requested emails by what an operator typed. */
@Component
class OrderSearch {

  /** An order in a search result; the customer is masked. */
  record FoundOrder(
      UUID id,
      @Nullable String orderNumber,
      String status,
      long totalAmount,
      String currency,
      Instant createdAt,
      @Nullable Instant paidAt,
      String customer) {

    static FoundOrder of(Order order) {
      return new FoundOrder(
          order.id(),
          order.orderNumber(),
          order.status(),
          order.totalAmount(),
          order.currency(),
          order.createdAt(),
          order.paidAt(),
          MaskedAddress.of(order.customerEmail()));
    }
  }

  /**
   * A requested email in a search result. Its id leads to its history.
   *
   * @param to masked
   * @param orderId null for a standalone email
   * @param latest its row in the list, or that of its latest resend
   */
  record FoundEmail(
      UUID id,
      String kind,
      String key,
      @Nullable String reference,
      String to,
      @Nullable UUID orderId,
      @Nullable String orderNumber,
      Instant createdAt,
      @Nullable ListedEmail latest) {

    static FoundEmail of(RequestedEmail email, @Nullable ListedEmail latest) {
      return new FoundEmail(
          email.id(),
          email.kind(),
          email.key(),
          email.reference(),
          MaskedAddress.of(email.to()),
          email.orderId(),
          email.orderNumber(),
          email.createdAt(),
          latest);
    }
  }

  /**
   * The newest first.
   *
   * @param rejectedReports of an order number that has no order, because its payment was rejected
   * @param otherRejectedReports those with the address, or with the number as an email's reference
   * @param moreOrders whether the address also has older orders
   * @param moreEmails whether older emails may match too
   * @param moreRejectedReports whether either list of reports may be incomplete
   */
  record FoundOrders(
      List<FoundOrder> orders,
      List<FoundEmail> emails,
      List<RejectedReport> rejectedReports,
      List<RejectedReport> otherRejectedReports,
      boolean moreOrders,
      boolean moreEmails,
      boolean moreRejectedReports) {}

  private record Reports(List<RejectedReport> list, boolean more) {}

  private final OrderService orders;
  private final OrderDirectory directory;
  private final FoundRows rows;

  OrderSearch(OrderService orders, OrderDirectory directory, FoundRows rows) {
    this.orders = orders;
    this.directory = directory;
    this.rows = rows;
  }

  /**
   * An empty argument is not searched for. A key can look like an address or an order number, and
   * an order number also finds the emails that have it as their reference.
   */
  FoundOrders find(String address, String orderNumber, String key, boolean subjects) {
    if (address.isEmpty() ? orderNumber.isEmpty() && key.isEmpty() : !orderNumber.isEmpty()) {
      throw Problems.badRequest(
          "Specify one of the parameters customer, orderNumber and key; key may accompany either of the others.");
    }
    List<OrderService.Emails> lists = new ArrayList<>();
    if (!key.isEmpty()) {
      lists.add(orders.emailsByKey(key));
    }
    List<Order> found = List.of();
    List<RejectedReport> rejected = List.of();
    List<RejectedReport> others = List.of();
    boolean moreOrders = false;
    boolean moreReports = false;
    try {
      if (!address.isEmpty()) {
        Reports reports = rejectedReports(address);
        others = reports.list();
        moreReports = reports.more();
        OrderService.Orders latest = ordersOf(address);
        found = latest.orders();
        moreOrders = latest.next() != null;
        lists.add(orders.emailsTo(address));
      } else if (!orderNumber.isEmpty()) {
        lists.add(orders.emailsByReference(orderNumber));
        Reports reports = rejectedReports(orderNumber);
        others =
            reports.list().stream().filter(it -> orderNumber.equals(it.emailReference())).toList();
        moreReports = reports.more() && !others.isEmpty();
        found = orders.ordersByNumber(orderNumber);
        if (found.isEmpty()) {
          RejectedReports ofNumber = orders.rejectedReports(orderNumber);
          rejected = ofNumber.reports();
          moreReports |= ofNumber.more();
        }
      }
    } catch (InputRejected invalid) {
      // If anything was found, the text was a key or a rejected address.
      if (lists.stream().allMatch(it -> it.emails().isEmpty()) && others.isEmpty()) {
        throw invalid;
      }
    }
    List<RequestedEmail> emails =
        lists.stream().flatMap(it -> it.emails().stream()).distinct().toList();
    var latest =
        rows.of(
            emails.stream()
                .map(it -> new Found(it.id(), it.eventId(), it.orderId(), it.createdAt()))
                .toList(),
            subjects);
    return new FoundOrders(
        found.stream().map(FoundOrder::of).toList(),
        emails.stream()
            .sorted(Comparator.comparing(RequestedEmail::createdAt).reversed())
            .map(it -> FoundEmail.of(it, latest.get(it.id())))
            .sorted(Comparator.comparing(it -> it.latest() != null && it.latest().ccOrBcc()))
            .toList(),
        rejected,
        others,
        moreOrders,
        lists.stream().anyMatch(OrderService.Emails::more),
        moreReports);
  }

  private Reports rejectedReports(String text) {
    try {
      OrderDirectory.Matches found = directory.search(text, false);
      return new Reports(found.rejectedReports(), found.moreRejectedReports());
    } catch (OrderServiceException e) {
      if (e.status() == 400) { // no report has such a text
        return new Reports(List.of(), false);
      }
      throw new OrderLookupFailed(e.getMessage(), false);
    }
  }

  private OrderService.Orders ordersOf(String address) {
    if (!Addresses.isValid(address)) {
      throw new InputRejected(InputRejected.Reason.INVALID_CUSTOMER_ADDRESS);
    }
    return orders.ordersOf(address);
  }
}
