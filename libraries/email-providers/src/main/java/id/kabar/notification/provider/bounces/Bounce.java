package id.kabar.notification.provider.bounces;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.support.addresses.StoredAddress;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetHeaders;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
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

  /** The address in {@code rfc822; ani@example.com} and in {@code Ani <ani@example.com>}. */
  private static final Pattern BEFORE_ADDRESS = Pattern.compile("(?s)^.*<|^[\\w -]*;");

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
      return StringUtils.truncate(diagnostic + " " + code, 2_000);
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
    var parts = new MimeMultipart(mime.getDataHandler().getDataSource());
    for (int i = 0; i < parts.getCount(); i++) {
      var part = parts.getBodyPart(i);
      if (part.isMimeType("message/delivery-status")
          || part.isMimeType("message/global-delivery-status")) {
        return new Bounce(
            statusesIn(part.getInputStream().readAllBytes()),
            i + 1 < parts.getCount()
                ? new InternetHeaders(parts.getBodyPart(i + 1).getInputStream(), true)
                : new InternetHeaders());
      }
    }
    throw new MessagingException("The report has no delivery status");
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
  Optional<DeliveryReport> toReport(Instant arrival) {
    UUID event =
        DeliveryReport.parseEventId(StringNode.valueOf(field(returned, RawMessage.EVENT_ID)));
    if (event == null) {
      return Optional.empty();
    }
    String envelope = field(returned, RawMessage.ENVELOPE_TO);
    String own = address(envelope.isEmpty() ? field(returned, "To") : envelope);
    for (Status status : statuses) {
      if (status.hasFailed() && !own.isEmpty() && status.recipient.equals(own)) {
        String detail = BounceReason.detail("Returned by a mail server", status.reply());
        return Optional.of(
            MailboxAction.FAILED.report(event, arrival, status.kindOfFailure(), detail));
      }
    }
    if (statuses.stream().anyMatch(Status::hasFailed)) {
      String detail = "Failed at another address";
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
    return requireNonNullElse(fields.getHeader(name, null), "").replaceAll("\\s+", " ").strip();
  }

  private static String address(String field) {
    return StoredAddress.fold(
        BEFORE_ADDRESS.matcher(field).replaceFirst("").replaceAll("[>\"]", "").strip());
  }
}
