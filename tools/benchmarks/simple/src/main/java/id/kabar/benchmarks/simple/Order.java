package id.kabar.benchmarks.simple;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

@Entity
@Table(name = "simple_order")
class Order {

  @Id UUID id = UUID.randomUUID();
  String customerEmail = "";
  long totalAmount;
  String status = "PENDING";
}
