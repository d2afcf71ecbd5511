package id.kabar.orders.order;

enum OrderStatus {
  PENDING,
  PAID,
  CANCELLED
}
