package id.kabar.orders.email;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.attachment.Attachments;
import id.kabar.orders.attachment.MessageForm;
import id.kabar.orders.event.EmailRequested;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.VisibleOrders;
import id.kabar.orders.security.Caller;
import id.kabar.orders.values.customer.EmailAddress;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Finds requested emails, and rebuilds their events as they would be published now. */
@Component
@Transactional(readOnly = true)
public class RecordedEmails {

  static final int MAX_LISTED = 100;

  private final EmailRequests emails;
  private final VisibleOrders orders;
  private final Attachments attachments;
  private final Caller caller;
  private final Clock clock;

  RecordedEmails(
      EmailRequests emails,
      VisibleOrders orders,
      Attachments attachments,
      Caller caller,
      Clock clock) {
    this.emails = emails;
    this.orders = orders;
    this.attachments = attachments;
    this.caller = caller;
    this.clock = clock;
  }

  /** The event of the email that has this id, or whose event has it. */
  public Optional<EmailRequested> event(UUID id) {
    return emails.findByIdOrEventId(id).map(email -> email.toEvent(orderOf(email)));
  }

  Optional<SecretView> secret(UUID id) {
    caller.requireSecrets();
    return emails
        .findByIdOrEventId(id)
        .filter(email -> email.visibility() == Visibility.SECRET)
        .map(email -> email.reveal(clock.instant()));
  }

  Optional<EmailView> find(UUID id) {
    return emails.findByIdOrEventId(id).map(this::view);
  }

  /** The newest emails that match every given value. It takes an address, a key or a reference. */
  List<EmailView> list(
      @Nullable EmailAddress to,
      @Nullable String kind,
      @Nullable String key,
      @Nullable String reference) {
    List<EmailRequest> found;
    if (to != null) {
      found =
          emails.findByRecipient(to.spellings(), to.pattern(), kind, key, reference, MAX_LISTED);
    } else if (key == null) {
      found = emails.findByReference(requireNonNull(reference), kind, Limit.of(MAX_LISTED));
    } else if (kind != null) {
      found = emails.findByKindAndKey(kind, key).stream().toList();
    } else {
      found = emails.findByKeyOrderByCreatedAtDesc(key, Limit.of(MAX_LISTED));
    }
    return found.stream()
        .filter(email -> reference == null || reference.equals(email.reference))
        .map(this::view)
        .toList();
  }

  private EmailView view(EmailRequest email) {
    return switch (email.content()) {
      case Content.Template data -> view(email, null, data.expired());
      case Content.Message _ ->
          attachments
              .messageOf(email.eventId)
              .map(stored -> view(email, stored.form(), !stored.available()))
              .orElseGet(() -> view(email, null, true));
    };
  }

  private EmailView view(EmailRequest email, @Nullable MessageForm form, boolean removed) {
    boolean expired =
        email.visibility() == Visibility.SECRET ? email.isExpired(clock.instant()) : removed;
    return EmailView.of(email, orderOf(email), attachments.of(email.eventId), form, expired);
  }

  private @Nullable Order orderOf(EmailRequest email) {
    return email.orderId == null ? null : orders.find(email.orderId);
  }
}
