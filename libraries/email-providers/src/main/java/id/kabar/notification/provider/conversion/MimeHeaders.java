package id.kabar.notification.provider.conversion;

import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.mime.AddressHeader;
import id.kabar.notification.provider.options.JsonHeader;
import id.kabar.notification.provider.sendgrid.SendGridUnsubscribes;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.addresses.StoredAddress;
import id.kabar.support.mime.RawMessage;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** Makes a shop's MIME message one email to one recipient, whatever its headers request. */
public final class MimeHeaders {

  /**
   * Headers from which a server may take a recipient, the envelope's sender or an idempotency key.
   * The copies of one email would share that key.
   */
  private static final Predicate<String> REMOVED =
      Pattern.compile(
              "(?i)bcc|resent-.*|apparently-to|x-mc-bccaddress|return-path|x-kabar-.*|.*kabar_event_id|.*idempotency-?key")
          .asMatchPredicate();

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, d MMM uuuu HH:mm:ss Z", Locale.US).withZone(ZoneOffset.UTC);

  private MimeHeaders() {}

  /**
   * Keeps To and Cc only for the recipient whom the shop has named, and only if they are
   * well-formed: a provider may reject every copy for one malformed address.
   */
  public static RawMessage addressedTo(String to, RawMessage stored) {
    RawMessage message = stored.without(REMOVED);
    for (String name : List.of("X-SMTPAPI", "X-MSYS-API")) {
      message = withoutRecipients(new JsonHeader(message, name));
    }
    String requested = stored.value(RawMessage.ENVELOPE_TO);
    Stream<String> intended =
        requested == null
            ? new AddressHeader(stored, "To").mailboxes().stream().map(Mailbox::address)
            : Stream.of(requested);
    return intended.map(StoredAddress::fold).anyMatch(StoredAddress.fold(to)::equals)
            && Stream.of("To", "Cc")
                .allMatch(name -> new AddressHeader(stored, name).isWellFormed())
        ? message
        : AddressHeader.onlyFor(to, message);
  }

  /** Adds a missing Message-ID or Date. */
  public static RawMessage identified(RawMessage message, String messageId, Instant date) {
    RawMessage dated =
        message.value("Date") == null ? message.with("Date", DATE.format(date)) : message;
    return message.messageId() == null ? dated.with("Message-ID", messageId) : dated;
  }

  /** SendGrid and SparkPost take further recipients from the JSON in a header. */
  private static RawMessage withoutRecipients(JsonHeader header) {
    ObjectNode given = header.read().orElse(null);
    if (given == null) {
      RenderWarnings.add("its " + header.name() + " was removed, because it is not a JSON object");
      return SendGridUnsubscribes.withoutMalformed(header);
    }
    ObjectNode kept = given.deepCopy().remove(List.of("to", "cc", "bcc", "archive"));
    if (kept.path("filters") instanceof ObjectNode filters) {
      filters.remove("bcc");
    }
    if (given.path("to").size() > 1) {
      kept.remove("sub"); // has the other recipients' values
    }
    if (kept.equals(given) && header.message().values(header.name()).size() <= 1) {
      return header.message();
    }
    if (!kept.equals(given)) {
      RenderWarnings.add(
          "the recipients in its "
              + header.name()
              + " were removed; each needs a request of their own");
    }
    return header.set(kept);
  }
}
