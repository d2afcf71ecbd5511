package id.kabar.notification.provider.bounces;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.support.addresses.StoredAddress;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.BodyPart;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.InternetHeaders;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;
import tools.jackson.databind.node.StringNode;

/**
 * A delivery status notification (RFC 3464 and RFC 6533).
 *
 * @param statuses one for each recipient
 * @param returned the headers of the email that it is about
 */
record Bounce(List<Status> statuses, InternetHeaders returned) {

  private static final Pattern REPORT = Pattern.compile("(?i)multipart/report");
  private static final Pattern OTHER_REPORT =
      Pattern.compile("(?i)report-type\\s*+=\\s*+\"?+(?!(global-)?delivery-status)");

  // Anyone can write to the mailbox, and the parsers are slow on longer input.
  private static final int MAX_FIELD_LENGTH = 2_000;
  private static final int MAX_STATUS_BYTES = 8 * 1024;
  private static final int MAX_BOUNDARY_LENGTH = 200;
  private static final int MAX_PARTS = 20;

  /** What the mail server did for one recipient. */
  record Status(String recipient, String action, String code, String diagnostic) {

    boolean hasFailed() {
      return action.startsWith("failed");
    }

    boolean isDelayed() {
      return action.startsWith("delayed");
    }

    ReportKind kindOfFailure() {
      // Google gives up on a domain that does not exist, but with a temporary code.
      boolean unknown = BounceReason.of(reply()).orElse(null) == BounceReason.ADDRESS_UNKNOWN;
      return ReportKind.ofBounce(code.startsWith("5") || unknown, reply());
    }

    String reply() {
      return diagnostic + " " + code;
    }
  }

  /** Whether a message with this type is a bounce, unlike a read receipt or a reply. */
  static boolean hasType(String contentType) {
    return REPORT.matcher(contentType.strip()).lookingAt()
        && !OTHER_REPORT.matcher(contentType).find();
  }

  /** Reads a message of that type, whose end may be missing. Throws if it is malformed. */
  static Bounce parse(byte[] message) throws MessagingException, IOException {
    var mime = new MimeMessage((Session) null, new ByteArrayInputStream(message));
    String type = StringUtils.truncate(mime.getContentType(), MAX_FIELD_LENGTH);
    String boundary = "--" + new ContentType(type).getParameter("boundary");
    if (boundary.length() > MAX_BOUNDARY_LENGTH
        || StringUtils.countOccurrencesOf(new String(message, ISO_8859_1), boundary) > MAX_PARTS) {
      throw new MessagingException("The report has too many parts, or too long a boundary");
    }
    var parts = new MimeMultipart(mime.getDataHandler().getDataSource());
    for (int i = 0; i < parts.getCount(); i++) {
      BodyPart part = parts.getBodyPart(i);
      if (part.isMimeType("message/delivery-status")
          || part.isMimeType("message/global-delivery-status")) {
        List<Status> statuses = statusesIn(contentOf(part).readNBytes(MAX_STATUS_BYTES));
        return new Bounce(
            statuses.isEmpty() ? failedRecipientsOf(mime) : statuses,
            i + 1 < parts.getCount()
                ? new InternetHeaders(contentOf(parts.getBodyPart(i + 1)), true)
                : new InternetHeaders());
      }
    }
    throw new MessagingException("The report has no delivery status");
  }

  /** Jakarta Mail decodes no part of a type message/*, although RFC 6533 allows it for its own. */
  private static InputStream contentOf(BodyPart part) throws MessagingException, IOException {
    String encoding = ((MimeBodyPart) part).getEncoding();
    return encoding != null
            && StringUtils.startsWithIgnoreCase(part.getContentType(), "message/global")
        ? MimeUtility.decode(((MimeBodyPart) part).getRawInputStream(), encoding)
        : part.getInputStream();
  }

  /** Some of Google's reports name the recipients only here, and state no cause. */
  private static List<Status> failedRecipientsOf(MimeMessage report) throws MessagingException {
    return addressesIn(requireNonNullElse(report.getHeader("X-Failed-Recipients", ","), ""))
        .stream()
        .map(recipient -> new Status(recipient, "failed", "", ""))
        .toList();
  }

  private static List<Status> statusesIn(byte[] part) throws MessagingException {
    List<Status> statuses = new ArrayList<>();
    for (var groups = new ByteArrayInputStream(part); groups.available() > 0; ) {
      var fields = new InternetHeaders(groups, true);
      if (fields.getHeader("Action") != null) {
        statuses.add(
            new Status(
                address(field(fields, "Final-Recipient")),
                field(fields, "Action").toLowerCase(Locale.ROOT),
                field(fields, "Status"),
                field(fields, "Diagnostic-Code")));
      }
    }
    return statuses;
  }

  /** Empty unless it reports a failure or a delay, and returns an email of Kabar. */
  Optional<DeliveryReport> toReport(Instant arrival) throws MessagingException {
    UUID event =
        DeliveryReport.parseEventId(StringNode.valueOf(field(returned, RawMessage.EVENT_ID)));
    if (event == null) {
      return Optional.empty();
    }
    String envelope = field(returned, RawMessage.ENVELOPE_TO);
    List<String> own =
        envelope.isEmpty() ? addressesIn(field(returned, "To")) : List.of(address(envelope));
    for (Status status : statuses) {
      if (status.hasFailed() && own.contains(status.recipient)) {
        String detail = BounceReason.detail("Returned by a mail server", status.reply());
        return Optional.of(
            MailboxAction.FAILED.report(event, arrival, status.kindOfFailure(), detail));
      }
    }
    if (statuses.stream().anyMatch(Status::hasFailed)) {
      String detail = "Failed, possibly at another address";
      return Optional.of(
          MailboxAction.FORWARDED.report(event, arrival, ReportKind.ACCEPTED, detail));
    }
    return statuses.stream()
        .filter(Status::isDelayed)
        .findFirst()
        .map(status -> BounceReason.detail("", status.reply()))
        .map(detail -> MailboxAction.DELAYED.report(event, arrival, ReportKind.DELAYED, detail));
  }

  static String field(InternetHeaders fields, String name) {
    String value = requireNonNullElse(fields.getHeader(name, null), "");
    return StringUtils.truncate(value.replaceAll("\\s+", " ").strip(), MAX_FIELD_LENGTH);
  }

  private static List<String> addressesIn(String header) throws MessagingException {
    return Stream.of(
            InternetAddress.parseHeader(StringUtils.truncate(header, MAX_FIELD_LENGTH), false))
        .map(each -> address(each.getAddress()))
        .toList();
  }

  /** Takes {@code rfc822; <ani@example.com>} too. */
  private static String address(String field) {
    return StoredAddress.fold(field.replaceAll("^[\\w -]*+;|[<>\"]", "").strip());
  }
}
