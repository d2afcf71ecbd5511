package id.kabar.notification.content.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.content.templates.DerivedBodies;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.attachment.Downloads;
import id.kabar.notification.orderservice.attachment.Message;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.notification.provider.sendgrid.SendGridUnsubscribes;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.support.mime.RawMessage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kabar changes in a MIME message at every provider. */
class MimeMessagesTest {

  private static final GivenContent SHOP =
      new GivenContent(
          "from",
          "Toko <shop@toko.example>",
          "shop.support-email",
          "help@toko.example",
          "allowed-senders",
          "billing@toko.example, @Tea.example",
          "kinds.message.copy-to",
          "books@toko.example");

  private static final String WRITTEN =
      """
      from:   =?utf-8?q?Caf=C3=A9?= <Billing@toko.example>
      To: "Budi, B." <budi@example.com>,
      \tcitra@example.com
      Cc: Dewi <dewi@example.com>
      Date: Thu, 31 Dec 2026 08:00:00 +0700
      Message-Id: <1@app>
      List-Id: <news.toko.example>
      Subject: Café
      """;

  private final UUID id = UUID.randomUUID();
  private final Downloads downloads = mock();
  private final EmailComposer composer = SHOP.composer(mock(OrderService.class), downloads);
  private final Envelope event =
      SHOP.kinds.read(
          EventTypes.REQUESTED,
          """
      {"eventId": "%s", "emailId": "%s", "kind": "message", "key": "1", "customerEmail": "ani@example.com",
       "occurredAt": "2026-12-01T10:00:00Z", "dataExpired": true, "messageBytes": 9, "mime": true}
      """
              .formatted(id, UUID.randomUUID())
              .getBytes(UTF_8));

  @Test
  void blindCopyGetsOnlyTheEventId() {
    assertThat(GivenMessage.text(sent(WRITTEN)))
        .isEqualTo(WRITTEN + "X-Kabar-Event-Id: " + id + "\n\nHalo\n");
  }

  @ParameterizedTest
  @CsvSource({
    "X-Track: opens=false; clicks=false, true",
    "X-Track: opens=default; clicks=false, true",
    "x-track: opens= false;clicks=true, true",
    "X-Track: =?utf-8?Q?opens=3Dfalse?=, true",
    "'X-Track: opens=true\nX-Track: opens=true;\n clicks=false', true",
    "X-Track: opens=true; clicks=default, false",
    "X-Tracking: opens=false, false"
  })
  void refusalOfTrackingReachesEveryKindOfProvider(String header, boolean untracked) {
    stored(header + "\n");

    RawEmail email = compose(event, SenderForm.OWN);

    assertThat(email.confidential()).isEqualTo(untracked);
    assertThat(DerivedBodies.CONVERTER.convert(email).confidential()).isEqualTo(untracked);
  }

  @Test
  void missingHeadersComeFromTheEventAndTheSettings() {
    assertThat(GivenMessage.text(sent("Subject: a\n")))
        .contains(
            "From: Toko <shop@toko.example>\n",
            "Date: Tue, 1 Dec 2026 10:00:00 +0000\n",
            "Message-ID: <" + id + "@toko.example>\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      Sales <SHOP@toko.example>            | Sales <SHOP@toko.example>     |
      any@tea.example                      | any@tea.example               |
      any@green.tea.example                | Toko <shop@toko.example>      | any@green.tea.example
      sales@toko.example                   | Toko <shop@toko.example>      | sales@toko.example
      "Ani, A." <ani@example.com>          | "Ani, A." <shop@toko.example> | "Ani, A." <ani@example.com>
      Dr: Ani <ani@example.com>            | "Dr: Ani" <shop@toko.example> | "Dr: Ani" <ani@example.com>
          Ani <ani@example.com                 | Ani <shop@toko.example>       | Ani <ani@example.com>
          Toko, Inc. <shop@toko.example>       | "Toko, Inc." <shop@toko.example> |
          webmaster@localhost                  | Toko <shop@toko.example>      |
      ani.@example.com                     | Toko <shop@toko.example>      | "ani."@example.com
      Ani <ani@bücher.example>             | Ani <shop@toko.example>       | Ani <ani@xn--bcher-kva.example>
      Ani <no address>                     | Ani <shop@toko.example>       |
      shop@toko.example, ceo@bank.example  | Toko <shop@toko.example>      | shop@toko.example, ceo@bank.example
      ceo@bank.example <shop@toko.example> | "ceo@bank.example" <shop@toko.example> |
      """)
  void keepsOnlyAPermittedSender(String written, String from, String replyTo) {
    RawMessage sent = sent("From: " + written + "\n");

    assertThat(sent.values("From")).containsExactly(from);
    assertThat(sent.value("Reply-To")).isEqualTo(replyTo);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # From                          | Reply-To          | X-Original-From
      Ani <ani@example.com>           | help@toko.example | Ani <ani@example.com>
      webmaster@localhost             | ''                | webmaster@localhost
      josé@example.com, b@example.com | help@toko.example | josé@example.com, b@example.com
      ani@example.com                 | ''                | ''
      billing@toko.example            | help@toko.example | ''
      """)
  void replacedSenderIsKeptInSomeHeader(String from, String replyTo, String noted) {
    assertThat(sent("From: " + from + "\nReply-To: " + replyTo + "\n").text("X-Original-From"))
        .isEqualTo(noted);
  }

  @Test
  void conversionKeepsTheNoteOfAnUnusableReplyAddress() {
    stored("Reply-To: a@toko.example, b@toko.example, josé@example.com\n");

    Email email = DerivedBodies.CONVERTER.convert(compose(event, SenderForm.OWN));

    assertThat(RawMessage.decoded(email.headers().get("X-Original-Reply-To")))
        .contains("b@", "josé@");
  }

  @Test
  void unusableAddressOfAVisitorCanStillBeRead() {
    assertThat(sent("From: josé@example.com\n").text("X-Original-From"))
        .isEqualTo("josé@example.com");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a@example.com; b@example.com | 0",
        "\"A \\\" b@c\" <a@example.com> | 1",
        "undisclosed-recipients:; | 1"
      })
  void keepsCcOnlyBesideAWellFormedTo(String to, int kept) {
    assertThat(sent("To: " + to + "\nCc: ani@example.com\n").values("Cc")).hasSize(kept);
  }

  @Test
  void keepsTheReplyAddressOfAReplacedSender() {
    assertThat(sent("From: a@example.com\nReply-To: <b@example.com>\n").values("Reply-To"))
        .containsExactly("<b@example.com>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Sender: x@other.example",
        "Return-Path: <x@other.example>",
        "From: x@other.example",
        "Resent-To: x@other.example",
        "BCC: x@other.example",
        "X-MC-BccAddress: x@other.example",
        "X-SMTPAPI: {\"to\": [\"x@other.example\"]}",
        "X-SMTPAPI: {to: ['x@other.example']}",
        "X-SMTPAPI: =?utf-8?q?{\"to\":[\"x@other.example\"]}?=",
        "X-SMTPAPI: {\"filters\": {\"bcc\": {\"settings\": {\"email\": \"x@other.example\"}}}}",
        "X-MSYS-API: {\"archive\": [\"x@other.example\"]}",
        "Resend-Idempotency-Key: other",
        "x-kabar-event-id: other",
        "X-PM-Metadata-KABAR_EVENT_ID: other"
      })
  void noHeaderAddsASenderARecipientOrAKey(String header) {
    assertThat(
            GivenMessage.text(
                sent(WRITTEN + "Reply-To: a@example.com\n" + header + "\n")
                    .without("X-Original-From")))
        .doesNotContain("other");
  }

  @ParameterizedTest
  @CsvSource({"asm_group_id, false", "category, true"})
  void malformedOptionsAboutUnsubscribesStillPreventTheBypass(String option, boolean bypass) {
    stored("X-SMTPAPI: {\"" + option + "\": 7,}\n");

    assertThat(SendGridUnsubscribes.mayBypass(compose(event, SenderForm.OWN))).isEqualTo(bypass);
  }

  @Test
  void malformedAddressOfAnotherRecipientIsNotShown() {
    RawMessage sent = sent("To: jo..hn@example.com\nCc: Ani <ani@example.com>\n");

    assertThat(sent.values("To")).containsExactly("Ani <ani@example.com>");
    assertThat(sent.values("Cc")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"X-Kabar-Envelope-To: budi@example.com\n", ""})
  void correctedAddressIsTheOnlyOneShown(String requested) {
    stored(WRITTEN + requested);

    assertThat(GivenMessage.text(compose(event, SenderForm.OWN).message()))
        .contains("\nTo: ani@example.com\n", "<1@app>")
        .doesNotContain("budi", "citra", "dewi");
  }

  @Test
  void resendHasANewIdAndDate() {
    stored(WRITTEN);
    UUID resend = UUID.randomUUID();

    RawMessage sent =
        compose(
                DerivedEvents.resend(
                    event, resend, "new@example.com", Instant.parse("2027-01-02T03:04:05Z")),
                SenderForm.OWN)
            .message();

    assertThat(sent.values("Message-ID")).containsExactly("<" + resend + "@toko.example>");
    assertThat(sent.values("Date")).containsExactly("Sat, 2 Jan 2027 03:04:05 +0000");
    assertThat(sent.values("To")).containsExactly("new@example.com");
  }

  @Test
  void rejectedSenderLosesItsAddressBeforeItsReplyAddress() {
    stored("From: Billing <billing@toko.example>\nReply-To: ani@example.com\n");
    RawEmail second = compose(event, SenderForm.CONFIGURED_ADDRESS);
    RawEmail third = compose(event, SenderForm.CONFIGURED);

    assertThat(composer.senderFallback(ParsedEvent.of(event), compose(event, SenderForm.OWN)))
        .contains(SenderForm.CONFIGURED_ADDRESS);
    assertThat(List.of(second.from(), second.replyTo()))
        .containsExactly("Billing <shop@toko.example>", "ani@example.com");
    assertThat(composer.senderFallback(ParsedEvent.of(event), second))
        .contains(SenderForm.CONFIGURED);
    assertThat(List.of(third.from(), third.replyTo()))
        .containsExactly("Toko <shop@toko.example>", "help@toko.example");
    assertThat(third.message().value("X-Original-Reply-To")).isEqualTo("ani@example.com");
    assertThat(composer.senderFallback(ParsedEvent.of(event), third)).isEmpty();
  }

  @Test
  void shopsCopyIsAnEmailOfItsOwn() {
    stored(WRITTEN);

    var copy =
        (Email)
            composer
                .compose(
                    EmailInput.alone(ParsedEvent.of(SHOP.kinds.shopCopies(event).getFirst())),
                    SenderForm.OWN,
                    false)
                .orElseThrow();

    assertThat(copy.to()).isEqualTo("books@toko.example");
    assertThat(copy.text()).contains("ani@example.com", "Halo");
    assertThat(copy.headers()).containsOnlyKeys("Auto-Submitted");
  }

  @ParameterizedTest
  @ValueSource(strings = {"toko.example", "*@toko.example", "@", "Toko <a@toko.example>"})
  void namesAnInvalidAllowedSender(String value) {
    assertThatThrownBy(() -> GivenSettings.email("allowed-senders", value))
        .rootCause()
        .hasMessageContainingAll("email.allowed-senders", "@tea.example");
  }

  private RawMessage sent(String headers) {
    stored(headers + "X-Kabar-Envelope-To: ani@example.com\n");
    return compose(event, SenderForm.OWN).message();
  }

  private void stored(String headers) {
    when(downloads.message(any(), any()))
        .thenReturn(Optional.of(new Message.Mime(GivenMessage.of(headers + "\nHalo"))));
  }

  private RawEmail compose(Envelope envelope, SenderForm sender) {
    return (RawEmail)
        composer.compose(EmailInput.alone(ParsedEvent.of(envelope)), sender, false).orElseThrow();
  }
}
