package id.kabar.notification.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Identifies an email by order number, kind and reference. order-service accepts each combination
 * once, so a second event id for it means that order-service has lost the first. Keys are stored.
 */
public final class ReportKey {

  /** Field that distinguishes the shop's copies of one email; the first copy has none. */
  static final String COPY_MARK = "copyMark";

  private ReportKey() {}

  /** Returns null for a resend, an order without a number, and a plugin's type of event. */
  public static @Nullable UUID of(Envelope email) {
    StoredEvent event = StoredEvent.of(email.data());
    String number = event.text("orderNumber");
    String reference =
        switch (email.type()) {
          case "id.kabar.OrderConfirmed.v1",
              "id.kabar.OrderPaid.v1",
              "id.kabar.OrderCancelled.v1",
              "id.kabar.PaidOrderCancelled.v1" ->
              "";
          case "id.kabar.OrderRefunded.v1",
              "id.kabar.OrderShipped.v1",
              "id.kabar.OrderTrackingAdded.v1" ->
              event.text("reference");
          default ->
              email.type().startsWith("id.kabar.EmailRequested.v1/") ? event.text("key") : null;
        };
    if (reference == null
        || event.lineage().isResend()
        || (number == null && !event.isStandalone())) {
      return null;
    }
    String role =
        event.lineage().isCopy()
            ? "copy" + requireNonNullElse(event.text(COPY_MARK), "")
            : "original";
    String name = String.join("\n", role, email.type(), requireNonNullElse(number, ""), reference);
    return UUID.nameUUIDFromBytes(name.getBytes(UTF_8));
  }
}
