package id.kabar.benchmarks.simple;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

@Entity
@Table(name = "orders")
class Order {

  @Id UUID id = UUID.randomUUID();
  String customerEmail = "";
  long totalAmount;
  String status = "PENDING";
  @Nullable Instant paidAt;
}
