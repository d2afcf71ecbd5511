package id.kabar.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.model.SimulatedProvider.Message;
import id.kabar.support.mime.RawMessage;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Writes a message as a whole email, and checks the bytes that the provider gets. */
final class MimeMessages {

  private static final String ARCHIVE = "archive@example.com";

  /** The headers that may differ from those written. */
  private static final List<String> ADAPTED =
      List.of(
          "From", "To", "Cc", "Bcc", "Date", "Message-ID", "X-Kabar-Event-Id", "X-Original-From");

  private MimeMessages() {}

  /** The same content and file, with the customer in To. */
  static Report of(Report message) {
    return write(message, "first", "normal");
  }

  /** It is bulk only if it is private and no secret. */
  static Report withBulkHeader(Report message) {
    return write(message, "first", "bulk");
  }

  /** Only the Base64 names the customer. */
  static Report bccCopy(Report message) {
    message.body.put("to", ARCHIVE);
    return of(message);
  }

  static Report write(Report report, String version, String precedence) {
    Map<String, String> content = Messages.contentOf(report, version);
    Customer customer = report.customer;
    String email =
        """
      From: webmaster@localhost
      To: %s
      Cc: sales@example.com
      Bcc: %s
      Subject: %s
      Date: Tue, 1 Dec 2026 10:00:00 +0700
      Message-ID: <%sid-%s@shop.example>
      Precedence: %s
      X-Tag: receipt
      X-Metadata-shop: 1
      X-SMTPAPI: {"asm_group_id": 7}
      Content-Type: multipart/mixed; boundary=files

      --files
      Content-Type: multipart/alternative; boundary=bodies

      --bodies

      %s
      --bodies
      Content-Type: text/html

      %s
      --bodies--
      --files
      Content-Disposition: attachment; filename=%s.txt

      %s
      --files--
      """
            .formatted(
                customer.address(),
                ARCHIVE,
                content.get("subject"),
                customer.marker(),
                report.position(),
                precedence,
                content.get("text"),
                content.get("html"),
                Expiries.tokenOf(report),
                customer.marker());
    report.body.remove("attachments");
    put(report, email);
    return report;
  }

  /** Puts the customer's current address into To; leaves another report as it is. */
  static void readdress(Report report) {
    base64Of(report)
        .map(each -> new String(Base64.getDecoder().decode(each), UTF_8))
        .map(each -> each.replaceFirst("(?m)^To: .*", "To: " + report.customer.address()))
        .forEach(each -> put(report, each));
  }

  private static void put(Report report, String email) {
    report.body.put(
        "message", Map.of("mime", Base64.getEncoder().encodeToString(email.getBytes(UTF_8))));
  }

  /** What a search of the shop's table must look for; nothing for another report. */
  static Stream<String> base64Of(Report report) {
    return report.body.get("message") instanceof Map<?, ?> message
        ? Stream.ofNullable((String) message.get("mime"))
        : Stream.empty();
  }

  static boolean isCcOrBcc(Report report) {
    return isMime(report)
        && Stream.of(ARCHIVE, Messages.STAFF).anyMatch(it -> it.equals(report.text("to")));
  }

  static boolean isMime(Report report) {
    return base64Of(report).findAny().isPresent();
  }

  static void check(Message message, Report report, boolean resent) {
    RawMessage sent = message.mime();
    Guarantee.MESSAGE_ARRIVES_AS_WRITTEN.require(
        isMime(report) == (sent != null), () -> report + " arrived in the other form");
    if (sent == null) {
      return;
    }
    RawMessage written =
        RawMessage.parse(Base64.getDecoder().decode(base64Of(report).findAny().orElseThrow()));
    Guarantee.MESSAGE_ARRIVES_AS_WRITTEN.require(
        text(sent.without(ADAPTED::contains)).equals(text(written.without(ADAPTED::contains)))
            && Stream.of("Message-ID", "Date")
                .allMatch(name -> sent.values(name).equals(written.values(name)) != resent)
            && sent.values("X-Original-From").equals(written.values("From"))
            && message.key().toString().equals(sent.value("X-Kabar-Event-Id")),
        () -> report + " arrived as " + text(sent));
    boolean bulk =
        "bulk".equals(written.value("Precedence"))
            && Stream.of("orderNumber", "reference", "secret").noneMatch(report.body::containsKey);
    Guarantee.MESSAGE_ARRIVES_AS_WRITTEN.require(
        message.content().bulk() == bulk, () -> report + " must have bulk=" + bulk);
    checkRecipients(message.content().to(), sent, written, report);
  }

  /** Nobody but the recipient whom the shop has named may learn of the other addresses. */
  private static void checkRecipients(
      String to, RawMessage sent, RawMessage written, Report report) {
    List<String> shown =
        Stream.of("To", "Cc", "Bcc").flatMap(name -> sent.values(name).stream()).toList();
    boolean named = to.equals(Objects.requireNonNullElse(report.text("to"), written.text("To")));
    boolean mayBeOverwritten = report.customer.has(Report.Type.ERASURE_OF_FORMER_ADDRESS);
    Guarantee.RIGHT_RECIPIENT.require(
        (named && shown.equals(List.of(written.text("To"), written.text("Cc"))))
            || ((!named || mayBeOverwritten) && shown.equals(List.of(to))),
        () -> report + " went to " + to + " and shows " + shown);
  }

  private static String text(RawMessage message) {
    return new String(message.toBytes(), UTF_8);
  }
}
