package id.kabar.notification.provider.bounces;

import static id.kabar.notification.provider.bounces.GivenBounces.EVENT;
import static id.kabar.notification.provider.bounces.GivenBounces.RETURNED;
import static id.kabar.notification.provider.bounces.GivenBounces.UNKNOWN;
import static id.kabar.notification.provider.bounces.GivenBounces.bounce;
import static id.kabar.notification.provider.bounces.GivenBounces.status;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BounceTest {

  private static final Instant ARRIVAL = Instant.parse("2027-01-05T10:00:00Z");

  @ParameterizedTest
  @CsvSource({
    "failed, 5.1.1, 550 5.1.1 <ani@example.com>: User unknown, BOUNCED, ADDRESS_UNKNOWN",
    "Failed, 5.4.4, Host or domain name not found, BOUNCED, ADDRESS_UNKNOWN",
    "failed, 4.0.0, DNS Error: Domain name not found, BOUNCED, ADDRESS_UNKNOWN",
    "failed, 5.0.0, 550 No, BOUNCED,",
    "failed, 5.2.2, 552 5.2.2 Mailbox full, FAILED, MAILBOX_FULL",
    "failed, 5.7.1, 554 5.7.1 Message rejected as spam, FAILED, BLOCKED",
    "failed, 4.4.1, Connection timed out, FAILED,",
    "delayed, 4.2.2, 452 4.2.2 Mailbox full, DELAYED, MAILBOX_FULL",
    "delayed, 5.0.0, 550 No, DELAYED,"
  })
  void classifiesByActionAndReplyWithoutKeepingTheText(
      String action, String code, String reply, ReportKind kind, BounceReason reason)
      throws Exception {
    var report =
        read(bounce(status("ani@example.com", action, code, reply), RETURNED)).orElseThrow();

    assertThat(report.kind()).isEqualTo(kind);
    assertThat(report.eventId()).isEqualTo(EVENT);
    assertThat(report.at()).isEqualTo(ARRIVAL);
    assertThat(BounceReason.of(report.detail())).isEqualTo(Optional.ofNullable(reason));
    assertThat(report.toString()).doesNotContain("ani@", reply);
  }

  @Test
  void idConsistsOfTheActionTheEventAndTheArrival() throws Exception {
    assertThat(read(bounce(UNKNOWN, RETURNED)).orElseThrow().id())
        .isEqualTo("mailbox:FAILED:" + EVENT + ":1799143200");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <ANI@Example.com> | To: ani@example.com                                    | FAILED
          ani@example.com   | To: "Ani; <ani@home.example>" <ani@example.com>        | FAILED
          ani@example.com   | To: ani@example.com (Ani)                              | FAILED
          ani@example.com   | To: budi@example.com, ani@example.com                  | FAILED
          saša@example.com  | To: saša@example.com                                   | FAILED
          bcc@example.com   | To: ani@example.com\\nX-Kabar-Envelope-To: bcc@example.com | FAILED
          ani@example.com   | To: ani@example.com\\nX-Kabar-Envelope-To: cc@example.com  | FORWARDED
          ani@home.example  | To: ani@example.com                                    | FORWARDED
          rani@example.com  | To: ani@example.com                                    | FORWARDED
          <>                | Subject: Halo                                          | FORWARDED
          """)
  void blamesTheAddressOnlyIfItIsTheEmailsOwn(String failed, String headers, MailboxAction action)
      throws Exception {
    String returned = headers.translateEscapes() + "\nX-Kabar-Event-Id: " + EVENT + "\n";

    var report =
        read(bounce(status(failed, "failed", "5.1.1", "User unknown"), returned)).orElseThrow();

    assertThat(action.isOfReport(report.id())).as(report.id()).isTrue();
    assertThat(report.kind().isFailure()).isEqualTo(action == MailboxAction.FAILED);
    assertThat(BounceReason.of(report.detail()).isPresent()).isEqualTo(report.kind().isFailure());
  }

  @Test
  void findsItsOwnRecipientAmongSeveral() throws Exception {
    String other = status("budi@example.com", "failed", "5.2.2", "Mailbox full");

    assertThat(read(bounce(other + "\n" + UNKNOWN, RETURNED)).orElseThrow().kind())
        .isEqualTo(ReportKind.BOUNCED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ani@example.com                         | FAILED    | FAILED
          budi@example.com,\\n <ANI@example.com>   | FAILED    | FAILED
          ani@home.example                        | FORWARDED | ACCEPTED
          """)
  void readsTheFailedRecipientsOfAReportWithAnEmptyStatus(
      String failed, MailboxAction action, ReportKind kind) throws Exception {
    String header = "X-Failed-Recipients: " + failed.translateEscapes() + "\n";
    String empty = bounce("", RETURNED).replace("Reporting-MTA: dns; mail.toko.example\n\n", "");

    var report = read(header + empty).orElseThrow();

    assertThat(action.isOfReport(report.id())).as(report.id()).isTrue();
    assertThat(report.kind()).isEqualTo(kind);
    assertThat(BounceReason.of(report.detail())).isEmpty();
    assertThat(read(empty)).isEmpty();
  }

  @Test
  void statusOverrulesTheFailedRecipients() throws Exception {
    String delayed = bounce(status("ani@example.com", "delayed", "4.4.1", "Timeout"), RETURNED);

    assertThat(read("X-Failed-Recipients: ani@example.com\n" + delayed).orElseThrow().kind())
        .isEqualTo(ReportKind.DELAYED);
  }

  @ParameterizedTest
  @CsvSource({
    "message/global, base64",
    "Message/Global-Headers, BASE64",
    "message/global, quoted-printable",
    "message/global, 8bit"
  })
  void decodesTheInternationalParts(String returnedType, String encoding) throws Exception {
    String status = status("saša@example.com", "failed", "5.1.1", "User unknown");
    String header = "\nContent-Transfer-Encoding: " + encoding;
    String message =
        bounce(encoded(status, encoding), encoded(RETURNED.replace("ani", "saša"), encoding))
            .replace("Reporting-MTA: dns; mail.toko.example\n\n", "")
            .replace("message/delivery-status", "message/global-delivery-status" + header)
            .replace("message/rfc822", returnedType + header);

    assertThat(read(message).orElseThrow().kind()).isEqualTo(ReportKind.BOUNCED);
  }

  @Test
  void ignoresAnEncodingThatThePartsTypeForbids() throws Exception {
    String mislabeled = "message/rfc822\nContent-Transfer-Encoding: base64";

    assertThat(read(bounce(UNKNOWN, RETURNED).replace("message/rfc822", mislabeled))).isPresent();
  }

  private static String encoded(String text, String encoding) throws Exception {
    var bytes = new ByteArrayOutputStream();
    try (var encoder = MimeUtility.encode(bytes, encoding)) {
      encoder.write(text.getBytes(UTF_8));
    }
    return bytes.toString(UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"delivered", "relayed", "expanded"})
  void ignoresOtherActions(String action) throws Exception {
    assertThat(read(bounce(status("ani@example.com", action, "2.0.0", "Ok"), RETURNED))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"To: ani@example.com\n", "X-Kabar-Event-Id: 1\n", "Subject: Fwd\n\n%s"})
  void believesOnlyAnEventIdInTheReturnedHeaders(String returned) throws Exception {
    assertThat(read(bounce(UNKNOWN, returned.replace("%s", RETURNED)))).isEmpty();
  }

  @Test
  void readsAMessageWhoseEndIsCutOff() throws Exception {
    assertThat(read(bounce(UNKNOWN, RETURNED + "\nHalo").replace("\n--b--\n", ""))).isPresent();
  }

  @Test
  void rejectsAMessageThatWouldTakeLongToParse() {
    String bounce = bounce(UNKNOWN, RETURNED);
    String dashes = "-".repeat(500);

    for (String message :
        List.of(
            bounce.replace("--b--", "--b\n\n".repeat(100) + "--b--"),
            bounce.replace("\"b\"", dashes).replace("--b", "--" + dashes))) {
      assertThatThrownBy(() -> read(message)).hasMessageContaining("too many parts");
    }
  }

  @Test
  void readsOnlyTheStartOfAStatusAndOfAField() throws Exception {
    String statuses =
        status("a".repeat(5_000), "failed", "5.1.1", "No") + "\n".repeat(9_000) + UNKNOWN;

    assertThat(Bounce.parse(bounce(statuses, RETURNED).getBytes(UTF_8)).statuses())
        .singleElement()
        .matches(status -> status.recipient().length() < 2_100);
  }

  @Test
  void rejectsAReportWithoutAStatus() {
    assertThatThrownBy(() -> read(bounce(UNKNOWN, RETURNED).replace("message/delivery", "text/x")))
        .isInstanceOf(MessagingException.class);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          multipart/report; report-type=delivery-status; boundary=b     | true
          Multipart/Report; boundary=b; Report-Type = "delivery-status" | true
          multipart/report; report-type=global-delivery-status          | true
          multipart/report; boundary=b                                  | true
          multipart/report; report-type="disposition-notification"      | false
          multipart/report; report-type=feedback-report                 | false
          multipart/mixed; boundary="multipart/report"                  | false
          text/plain                                                    | false
          """)
  void onlyADeliveryReportIsWorthDownloading(String type, boolean bounce) {
    assertThat(Bounce.hasType(type)).isEqualTo(bounce);
  }

  private static Optional<DeliveryReport> read(String message) throws Exception {
    return Bounce.parse(message.getBytes(UTF_8)).toReport(ARRIVAL);
  }
}
