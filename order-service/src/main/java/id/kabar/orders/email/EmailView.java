package id.kabar.orders.email;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.orders.attachment.AttachmentView;
import id.kabar.orders.attachment.MessageForm;
import id.kabar.orders.order.Order;
import id.kabar.orders.values.customer.EmailAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** What Kabar has recorded of an email. */
record EmailView(
    UUID id,
    UUID eventId,
    String kind,
    String key,
    @Schema(type = "string", example = "ani@example.com") EmailAddress to,
    @Nullable UUID orderId,
    @Nullable String orderNumber,
    @Schema(description = "Null for the default brand") @Nullable String brand,
    @Schema(description = "The request's language; null if it had none") @Nullable String locale,
    @Nullable JsonNode data,
    @Schema(
            description =
                "Whether the data or the message was removed after its retention, or a secret has expired")
        boolean dataExpired,
    List<AttachmentView> attachments,
    Instant createdAt,
    @Nullable Instant expiresAt,
    @Schema(description = "If true, data and attachments are not shown") boolean secret,
    @Schema(
            description =
                "Present if the shop has written the content. Without mime, GET /events/{eventId}/message returns it")
        @JsonInclude(Include.NON_DEFAULT)
        boolean message,
    @Schema(description = "Present if GET /events/{eventId}/mime returns its content")
        @JsonInclude(Include.NON_NULL)
        @Nullable Boolean mime,
    @Schema(description = "Present if the message and its attachments are not shown")
        @JsonProperty("private")
        @JsonInclude(Include.NON_DEFAULT)
        boolean isPrivate,
    @JsonInclude(Include.NON_NULL) @Nullable String reference,
    @Schema(description = "The customer whom an email to staff is about")
        @JsonInclude(Include.NON_NULL)
        @Nullable String customerEmail,
    @Schema(description = "Present if its recipient's personal data has expired")
        @JsonInclude(Include.NON_NULL)
        @Nullable Instant dataExpiredAt) {

  static EmailView of(
      EmailRequest email,
      @Nullable Order order,
      List<AttachmentView> files,
      @Nullable MessageForm form,
      boolean dataExpired) {
    return new EmailView(
        email.id,
        email.eventId,
        email.kind,
        email.key,
        email.recipient(order),
        email.orderId,
        order == null ? null : order.orderNumber(),
        email.brand(order),
        email.locale,
        email.data,
        dataExpired,
        email.visibility().isConfidential() ? List.of() : files,
        email.createdAt,
        email.expiresAt,
        email.visibility() == Visibility.SECRET,
        email.content() instanceof Content.Message,
        form == MessageForm.MIME ? true : null,
        email.isMarkedPrivate(),
        email.reference,
        email.concerns,
        email.dataExpiredAt(order));
  }
}
