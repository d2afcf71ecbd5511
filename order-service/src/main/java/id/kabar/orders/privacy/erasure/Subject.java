package id.kabar.orders.privacy.erasure;

import static java.util.Objects.requireNonNullElse;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An order or a requested email that an erasure lists for the operator. */
@Schema(name = "FormerlyAddressed", description = "An order, or a requested email")
record Subject(UUID id, @Nullable String orderNumber, @Nullable String kind, @Nullable String key) {

  String describe() {
    return kind != null ? "email " + id : "order " + requireNonNullElse(orderNumber, id);
  }
}
