package id.kabar.benchmarks.simple;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.Table;
import org.jspecify.annotations.Nullable;

@Entity
@Table(indexes = @Index(columnList = "published, id"))
class OutboxMessage {

  @Id @GeneratedValue @Nullable Long id;
  String orderId = "";

  @Column(length = 1_000)
  String payload = "";

  boolean published;
}
