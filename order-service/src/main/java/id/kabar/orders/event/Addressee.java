package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.values.customer.EmailAddress;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The fields of an event that name its recipient: those of an order, or an address alone. */
public sealed interface Addressee permits OrderSnapshot, Addressee.Standalone {

  EmailAddress customerEmail();

  /** The recipient of an email without an order. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  record Standalone(
      EmailAddress customerEmail,
      @Nullable String customerLocale,
      @Nullable String brand,
      @Nullable Instant dataExpiredAt)
      implements Addressee {}
}
