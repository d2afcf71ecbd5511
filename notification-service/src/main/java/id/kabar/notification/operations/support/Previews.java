package id.kabar.notification.operations.support;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;

import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.compose.EmailComposer;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventJson;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.event.Visibility;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.attachment.Download;
import id.kabar.notification.orderservice.attachment.Downloads;
import id.kabar.notification.orderservice.attachment.RequestAttachments;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.recovery.redelivery.Obstacle;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.HistoryQueries;
import id.kabar.notification.web.Problems;
import id.kabar.notification.web.TechnicalCauses;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/** Shows a recorded message, or renders an email with the current templates. */
@Component
class Previews {

  private final OrderService orders;
  private final HistoryQueries queries;
  private final EmailComposer composer;
  private final Downloads downloads;

  Previews(
      OrderService orders, HistoryQueries queries, EmailComposer composer, Downloads downloads) {
    this.orders = orders;
    this.queries = queries;
    this.composer = composer;
    this.downloads = downloads;
  }

  /** Renders nothing, because the page polls. The shop's copy would show the customer's email. */
  boolean isAvailable(EmailFacts email) {
    OrderEvent event = email.event();
    return event != null
        && !event.data().isEmpty() // order-service has not listed it
        && obstacleIn(event) == null
        && !(email.id() == null || email.isCopy() || email.isErased() || email.failedToRender())
        && composer.hasTemplates(event.type(), event.stored());
  }

  EmailPreview of(UUID aggregate, UUID emailId) {
    List<OrderEvent> events = orders.events(aggregate);
    OrderEvent event =
        queries
            .of(aggregate, events)
            .eventOf(emailId, events)
            .orElseThrow(() -> SupportProblems.of(Obstacle.NO_SUCH_EMAIL));
    Obstacle obstacle = obstacleIn(event);
    if (obstacle != null) {
      throw SupportProblems.of(obstacle);
    }
    byte[] data = EventJson.write(orders.complete(event).data());
    UUID eventId = requireNonNullElse(event.eventId(), emailId);
    Email email = render(new Envelope(eventId, aggregate, event.type(), data));
    Stream<AttachmentSummary> fixed =
        email.attachments().stream()
            .map(
                file ->
                    new AttachmentSummary(
                        file.name(), file.contentType(), file.content().length, true));
    return new EmailPreview(
        email.subject(),
        email.text(),
        email.html(),
        Stream.concat(fixed, orders.attachments(event).stream()).toList(),
        event.stored().content() instanceof Content.Message,
        images(email, new RequestAttachments(eventId, event.attachmentCount())));
  }

  private static @Nullable Obstacle obstacleIn(OrderEvent event) {
    if (event.isSecret()) {
      return Obstacle.SECRET;
    }
    if (event.stored().visibility() == Visibility.PRIVATE) {
      return Obstacle.PRIVATE;
    }
    if (event.dataExpiredAt() != null) {
      return Obstacle.CUSTOMER_DATA_EXPIRED;
    }
    if (Recipient.isErased(event.recipient())) {
      return Obstacle.ERASED;
    }
    return event.isDataExpired() ? Obstacle.DATA_EXPIRED : null;
  }

  /** Without the files that have expired, which the preview lists as such. */
  private Map<String, String> images(Email email, RequestAttachments requested) {
    if (!email.html().toLowerCase(Locale.ROOT).contains("cid:")) {
      return Map.of();
    }
    List<Attachment> files =
        switch (downloads.download(requested, Downloads.LARGE_TIMEOUT)) {
          case Download.Complete complete -> complete.files();
          case Download.Unavailable(String detail) -> throw new OrderLookupFailed(detail, false);
          default -> List.of();
        };
    return Stream.concat(email.attachments().stream(), files.stream())
        .filter(file -> file.contentId() != null)
        .collect(toMap(Attachment::contentId, Previews::dataUrl, (first, _) -> first));
  }

  private static String dataUrl(Attachment file) {
    return "data:"
        + file.baseType()
        + ";base64,"
        + Base64.getEncoder().encodeToString(file.content());
  }

  private Email render(Envelope event) {
    try {
      return composer.compose(event).orElseThrow(() -> SupportProblems.of(Obstacle.ERASED));
    } catch (RenderFailed | UnreadableRecord e) {
      throw TechnicalCauses.add(
          Problems.of(HttpStatus.CONFLICT, "render-failed", "Kabar cannot render this email."),
          e.getMessage());
    }
  }
}
