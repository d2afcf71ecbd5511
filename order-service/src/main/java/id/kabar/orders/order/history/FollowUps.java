package id.kabar.orders.order.history;

import id.kabar.orders.event.Event;
import id.kabar.orders.event.OrderCancelled;
import id.kabar.orders.event.OrderConfirmed;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.event.OrderRefunded;
import id.kabar.orders.event.OrderShipped;
import id.kabar.orders.event.OrderTrackingAdded;
import id.kabar.orders.event.PaidOrderCancelled;
import id.kabar.orders.order.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;

/** The tables of all events that an order's own row does not hold. */
@Component
record FollowUps(
    Refunds refunds,
    Shipments shipments,
    TrackingUpdates updates,
    Milestones milestones,
    PaidCancellations cancellations) {

  void save(Order order, OrderEvent event) {
    switch (event) {
      case OrderRefunded it -> refunds.save(new Refund(it));
      case OrderShipped it -> shipments.save(new Shipment(it));
      case OrderTrackingAdded it -> updates.save(new TrackingUpdate(it));
      case PaidOrderCancelled it -> cancellations.save(new PaidCancellation(it));
      case OrderConfirmed _, OrderPaid _, OrderCancelled _ -> {
        if (order.isPaidLater() || event.position().sequence() > 1) {
          milestones.save(new Milestone(event));
        }
      }
    }
  }

  /** The confirmations, payments and cancellations, none of which has details. */
  List<OrderEvent> milestonesOf(Order order) {
    List<FollowUp> all = new ArrayList<>(milestones.findByOrderId(order.id()));
    if (order.isCancelled()) {
      all.addAll(cancellations.findByOrderId(order.id()));
    }
    return all.stream().map(followUp -> followUp.toEvent(order)).toList();
  }

  List<OrderEvent> refundsAndParcelsWithoutDetails(Order order) {
    List<FollowUp> all = new ArrayList<>(refunds.findWithoutDetails(order.id()));
    all.addAll(shipments.findWithoutDetails(order.id()));
    all.addAll(updates.findWithoutDetails(order.id()));
    return all.stream().map(followUp -> followUp.toEvent(order)).toList();
  }

  Optional<Event> refundOrParcel(Order order, UUID eventId) {
    return Optional.<FollowUp>empty()
        .or(() -> shipments.findByOrderIdAndEventId(order.id(), eventId))
        .or(() -> refunds.findByOrderIdAndEventId(order.id(), eventId))
        .or(() -> updates.findByOrderIdAndEventId(order.id(), eventId))
        .map(followUp -> followUp.toEvent(order));
  }
}
