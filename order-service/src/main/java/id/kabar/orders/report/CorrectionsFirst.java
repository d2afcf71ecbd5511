package id.kabar.orders.report;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.JsonBodies;
import id.kabar.orders.api.Problem;
import id.kabar.orders.customer.ErasedAddress;
import id.kabar.orders.order.OrderRejection;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.correction.OrderCorrections;
import id.kabar.orders.order.payment.OrderPayments;
import id.kabar.orders.order.request.CorrectAddress;
import id.kabar.orders.order.request.PlaceOrder;
import id.kabar.orders.recovery.RowOrigin;
import id.kabar.orders.rejection.RejectedReports;
import id.kabar.orders.rejection.Report;
import id.kabar.orders.report.RelatedRow.Kind;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;
import org.springframework.web.ErrorResponseException;

/**
 * Applies corrections ahead of their turn, so that no event has the replaced address. At its own
 * turn, such a row is a repeat. An order still starts with the reported address, from which its
 * event ids are derived.
 */
@Component
record CorrectionsFirst(
    ReportType<CorrectAddress> correction,
    OrderCorrections corrections,
    OrderPayments payments,
    RejectedReports rejected,
    JsonBodies bodies)
    implements CorrectionRows {

  @Override
  public Recorded<?> applyBefore(
      Object request, RowOrigin own, Supplier<Recorded<?>> useCase, List<RelatedRow> related) {
    if (related.isEmpty()) {
      return useCase.get();
    }
    if (request instanceof PlaceOrder order) {
      if (payments.isOfAnotherCustomer(order.toNewOrder())) {
        return useCase.get(); // rejects it
      }
      payments.placeIfAbsent(order.toNewOrder());
    }
    applyWaiting(own, related);
    Recorded<?> result = useCase.get();
    if (result.created() && !(request instanceof CorrectAddress)) {
      related.forEach(this::requireResolved);
    }
    return result;
  }

  @Override
  public void placeAsBefore(Object request, ErasedAddress first) {
    if (request instanceof PlaceOrder order && !first.eventIds().isEmpty()) {
      payments.placeIfAbsent(order.toNewOrder(), first);
    }
  }

  private void applyWaiting(RowOrigin own, List<RelatedRow> related) {
    for (RelatedRow row : related) {
      try {
        if (row.kind() == Kind.WAITING_CORRECTION) {
          correction.useCase().apply(read(row, CorrectAddress.class), own.withKey(row.key()));
        } else if (row.kind() == Kind.ORDER_OR_PAYMENT
            && payments.isOfAnotherCustomer(read(row, PlaceOrder.class).toNewOrder())) {
          return;
        }
      } catch (OrderRejection | ErrorResponseException _) {
        // The row gets this error at its own turn. A correction stays unresolved.
      }
    }
  }

  private <T> T read(RelatedRow row, Class<T> type) {
    return bodies
        .read(requireNonNullElse(row.payload().get(), new byte[0]), type, "orderNumber")
        .request();
  }

  private void requireResolved(RelatedRow row) {
    if (row.kind() != Kind.ORDER_OR_PAYMENT
        && !corrections.isResolved(row.orderNumber(), row.key())) {
      throw Problem.ADDRESS_IN_DOUBT.exception(doubt(row));
    }
  }

  @Override
  public void keepRejected(RelatedRow failed) {
    if (!rejected.hasRow(failed.key())
        && !corrections.isResolved(failed.orderNumber(), failed.key())) {
      rejected.add(
          new Report(correction.name(), null, failed.orderNumber(), null),
          Problem.ADDRESS_IN_DOUBT.detail(doubt(failed)),
          failed.key());
    }
  }

  private static String doubt(RelatedRow row) {
    return "The correction in row # was not applied, so the order's address is in doubt. Run `kabar shop-outbox --retry #`, or `--dismiss #` if the address is right. Then run `kabar shop-outbox --retry-all`."
        .replace("#", Long.toString(row.id()));
  }
}
