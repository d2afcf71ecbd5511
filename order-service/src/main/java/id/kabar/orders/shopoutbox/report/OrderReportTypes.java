package id.kabar.orders.shopoutbox.report;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.intake.rejection.RejectedReports;
import id.kabar.orders.order.correction.CorrectionRow;
import id.kabar.orders.order.request.CorrectAddress;
import id.kabar.orders.order.request.OrderRequests;
import id.kabar.orders.order.request.PlaceOrder;
import id.kabar.orders.order.request.RefundOrder;
import id.kabar.orders.order.request.ReportCancellation;
import id.kabar.orders.order.request.ShipOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Makes the routes that take an order number available as rows of the shop's outbox. */
@Configuration(proxyBeanMethods = false)
class OrderReportTypes {

  private final Disputes disputes;

  OrderReportTypes(Disputes disputes) {
    this.disputes = disputes;
  }

  @Bean
  ReportType<PlaceOrder> orderReport(OrderRequests requests) {
    return new ReportType<>("order", PlaceOrder.class, requests::place);
  }

  @Bean
  ReportType<PlaceOrder> paymentReport(OrderRequests requests) {
    return new ReportType<>("payment", PlaceOrder.class, requests::pay);
  }

  @Bean
  ReportType<ReportCancellation> cancellationReport(
      OrderRequests requests, RejectedReports rejected) {
    return new ReportType<>(
        "cancellation",
        ReportCancellation.class,
        (body, row) -> {
          requireKnownCustomer(body.orderNumber(), body.customerEmail() != null);
          rejected.requireNoRejectedPayment(body.orderNumber());
          return requests.cancel(body, row);
        });
  }

  @Bean
  ReportType<RefundOrder> refundReport(OrderRequests requests) {
    return new ReportType<>(
        "refund",
        RefundOrder.class,
        (body, row) -> {
          requireKnownCustomer(body.orderNumber(), body.customerEmail() != null);
          return requests.refund(null, body, row);
        });
  }

  @Bean
  ReportType<ShipOrder> shipmentReport(OrderRequests requests) {
    return new ReportType<>(
        "shipment",
        ShipOrder.class,
        (body, row) -> {
          requireKnownCustomer(body.orderNumber(), body.customerEmail() != null);
          return requests.ship(null, body, row);
        });
  }

  @Bean
  ReportType<CorrectAddress> correctionReport(CorrectionsFirst corrections) {
    return new ReportType<>(
        CorrectionsFirst.TYPE,
        CorrectAddress.class,
        (body, row) -> corrections.apply(body, CorrectionRow.of(row), List.of()));
  }

  private void requireKnownCustomer(@Nullable String orderNumber, boolean namesCustomer) {
    if (!namesCustomer) {
      disputes.requireNone(requireNonNull(orderNumber));
    }
  }
}
