package id.kabar.orders.order;

public enum OrderStatus {
  PENDING,
  PAID,
  CANCELLED
}
