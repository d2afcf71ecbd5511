package id.kabar.notification.content.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.attachment.Downloads;
import id.kabar.notification.orderservice.attachment.Message;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.support.mime.RawMessage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

class MessageEmailsTest {

  private static final GivenContent SHOP =
      new GivenContent(
          "from", "Toko Sari <shop@toko.example>",
          "shop.support-email", "help@toko.example",
          "kinds.message.copy-to", "books@toko.example");

  private final UUID id = UUID.randomUUID();
  private final Downloads downloads = mock(Downloads.class);
  private GivenContent content = SHOP;

  @Test
  void addsNoLayoutAndEvaluatesNoTemplateEvenUnderTheNameOfAKind() {
    given(
        "'subject': '{{orderNumber}} 注文', 'text': ' {{>footer}}\\r\\n', 'html': '<p>{{data.a}}',"
            + " 'headers': {'References': '<a@b>'}");

    Email email = compose(event("'kind': 'receipt'"));

    assertThat(email)
        .isEqualTo(
            new Email(
                "Toko Sari <shop@toko.example>",
                "ani@example.com",
                "{{orderNumber}} 注文",
                " {{>footer}}\r\n",
                "<p>{{data.a}}",
                "help@toko.example",
                Map.of("References", "<a@b>", "Auto-Submitted", "auto-generated"),
                List.of(),
                false,
                false,
                RawMessage.EMPTY));
  }

  @Test
  void derivesTheTextWithTheLinksOfTheHtml() {
    given(
        "'subject': 'a', 'html': '<style>p{}</style><p>Hi<p><a href=https://s.example/?a=1&amp;b=2>Pay</a>'");

    assertThat(compose(event()).text()).isEqualTo("Hi\n\nPay <https://s.example/?a=1&b=2>\n");
  }

  @Test
  void derivesHtmlInWhichTheTextStaysTextAndALinkStaysWhole() {
    given("'subject': 'a', 'text': '<b>Hi</b>\\nOpen https://s.example/r/a-_b?c=1&d=%2F.'");

    assertThat(compose(event()).html())
        .contains("&lt;b&gt;Hi&lt;/b&gt;<br>", "href=\"https://s.example/r/a-_b?c=1&amp;d=%2F\"");
  }

  @Test
  void unclosedTagsDoNotMultiplyTheDerivedText() {
    String link = "<p><a href=https://s.example/" + "a".repeat(1000) + "><b><i><u>";
    given("'subject': 'a', 'html': '" + link + "<p>b".repeat(100_000) + "'");
    var warnings = new RenderWarnings();

    Email email = warnings.during(() -> compose(event()));

    assertThat(email.text().length()).isBetween(100_000, 1_200_000);
    assertThat(warnings.list())
        .containsExactly(
            "its derived text omits the links after the first 1 MiB",
            "its derived text ends after 100000 HTML elements");
  }

  @Test
  void derivedTextKeepsWhitespaceOnlyInsidePreAndCausesNoWarning() {
    given(
        "'subject': 'a', 'html': 'a  b<pre>c  <b>d  e</b><pre>f</pre>g  h</pre>i  j"
            + " <a href=#top>k</a> <a href=tel:12>l</a>'");
    var warnings = new RenderWarnings();

    assertThat(warnings.during(() -> compose(event())).text())
        .isEqualTo("a b\nc  d  e\nf\ng  h\ni j k l <12>\n");
    assertThat(warnings.list()).isEmpty();
  }

  @Test
  void onlyAPrivateMessageIsConfidentialAndEveryAttemptHasTheSameReferenceId() {
    given("'subject': 'a', 'text': 'b'");
    Envelope ofPrivate = event("'kind': 'message', 'private': true");

    assertThat(compose(ofPrivate).confidential()).isTrue();
    assertThat(compose(ofPrivate).headers()).contains(entry("X-Entity-Ref-ID", id.toString()));
    assertThat(compose(ofPrivate)).isEqualTo(compose(ofPrivate));
    assertThat(compose(event()).confidential()).isFalse();
    assertThat(compose(event()).headers()).doesNotContainKey("X-Entity-Ref-ID");
  }

  @Test
  void refusalOfTrackingMakesAnOrdinaryMessageUntracked() {
    given("'subject': 'a', 'text': 'b', 'headers': {'X-Track': 'opens=false; clicks=default'}");

    assertThat(compose(event()).confidential()).isTrue();
  }

  @Test
  void subjectChangesOnlyWhereAMailClientWouldDecodeIt() {
    given("'subject': '2+2=? from =?utf-8?B?QmNj?=', 'text': 'a'");

    assertThat(compose(event()).subject()).isEqualTo("2+2=? from = ?utf-8?B?QmNj?=");
  }

  @Test
  void usesTheSubjectIfNoBodyHasText() {
    given("'subject': 'Invoice', 'html': '<img src=cid:a>'");
    assertThat(compose(event()).text()).isEqualTo("Invoice");

    given("'subject': 'Invoice'");
    assertThat(compose(event()).html()).contains("Invoice");
  }

  @Test
  void takesTheNameAndReplyAddressButNotTheSendersAddress() {
    given("'subject': 'a', 'text': 'a', 'fromName': 'Tea, Inc.', 'replyTo': '山田, 様 <y@x.example>'");

    Email email = compose(event());

    assertThat(email.from()).isEqualTo("\"Tea, Inc.\" <shop@toko.example>");
    assertThat(email.replyTo()).isEqualTo("\"山田, 様\" <y@x.example>");
    assertThat(composer().hasBrandSender(email)).isTrue();
    assertThat(composer().hasOwnSender(ParsedEvent.of(event()), email))
        .as("a rejection of the shop's own sender suspends sending")
        .isFalse();
  }

  @Test
  void rejectedNameOrReplyAddressGivesWayToTheConfiguredOnes() {
    given("'subject': 'a', 'text': 'a', 'fromName': 'Ani', 'replyTo': 'ani.@example.com'");

    var second =
        composer()
            .compose(EmailInput.alone(ParsedEvent.of(event())), SenderForm.CONFIGURED, false)
            .orElseThrow();

    assertThat(compose(event()).replyTo()).isEqualTo("\"ani.\"@example.com");
    assertThat(composer().senderFallback(ParsedEvent.of(event()), compose(event())))
        .contains(SenderForm.CONFIGURED);
    assertThat(second.from()).isEqualTo("Toko Sari <shop@toko.example>");
    assertThat(second.replyTo()).isEqualTo("help@toko.example");
    assertThat(composer().senderFallback(ParsedEvent.of(event()), second)).isEmpty();
  }

  @Test
  void privateNewsletterStaysBulk() {
    given("'subject': 'a', 'text': 'a'");

    assertThat(compose(event("'kind': 'message', 'private': true, 'bulk': true")).bulk()).isTrue();
    assertThat(compose(event()).bulk()).isFalse();
  }

  @Test
  void brandGivesTheAddressAndAMissingBrandWaits(@TempDir Path folder) throws IOException {
    GivenContent.write(folder.resolve("brands/tea/brand.properties"), "from=post@tea.example");
    content = GivenContent.in(folder);
    given("'subject': 'a', 'text': 'a', 'fromName': 'Tea'");
    Envelope ofBrand = event("'kind': 'message', 'brand': 'tea'");

    assertThat(compose(ofBrand).from()).isEqualTo("Tea <post@tea.example>");
    assertThat(composer().hasOwnSender(ParsedEvent.of(ofBrand), compose(ofBrand))).isTrue();
    assertThatThrownBy(() -> compose(event("'kind': 'message', 'brand': 'tae'")))
        .isInstanceOf(RenderFailed.class)
        .hasMessageContaining("brands/tae/brand.properties");
  }

  @Test
  void onlyAMessageThatIsNotPrivateHasACopy() {
    given("'subject': 'a', 'text': 'b', 'headers': {'List-Unsubscribe': '<https://s.example>'}");
    Envelope copy = content.kinds.shopCopies(event()).getFirst();

    assertThat(compose(copy).headers()).doesNotContainKey("List-Unsubscribe");
    assertThat(compose(copy).to()).isEqualTo("books@toko.example");
    assertThat(compose(copy).text()).contains("ani@example.com").endsWith("b");
    assertThat(content.kinds.shopCopies(event("'kind': 'message', 'private': true"))).isEmpty();
  }

  @Test
  void copyOfAPrivateMessageThatAnOlderVersionQueuedIsNotSent() {
    given("'subject': 'a', 'text': 'b'");
    Envelope copy =
        event(
            "'kind': 'message', 'private': true, 'copyOf': '%s', 'copyTo': 'books@toko.example'"
                .formatted(UUID.randomUUID()));

    assertThatThrownBy(() -> compose(copy)).isInstanceOf(UnreadableRecord.class);
  }

  @Test
  void erasedMessageYieldsNoEmail() {
    when(downloads.message(any(), any())).thenReturn(Optional.empty());

    assertThat(composer().compose(event())).isEmpty();
  }

  @Test
  void messageFromTheDownloadOfItsClaimIsNotDownloadedAgain() {
    var input = EmailInput.alone(ParsedEvent.of(event()));
    when(downloads.sharedMessage(id, new Content.Fields(9), input.download()))
        .thenReturn(Optional.of(new Message.Fields("shared", "a", null, null, null, Map.of())));

    var email = (Email) composer().compose(input, SenderForm.OWN, false).orElseThrow();

    assertThat(email.subject()).isEqualTo("shared");
    verify(downloads, never()).message(any(), any());
  }

  @Test
  void headersAreTheSameInEveryAttempt() {
    given("'subject': 'a', 'html': '<p>b', 'headers': {'List-Unsubscribe': '<https://s.example>'}");

    assertThat(compose(event())).isEqualTo(compose(event()));
    assertThat(compose(event()).headers())
        .contains(entry("List-Unsubscribe", "<https://s.example>"));
  }

  private void given(String fields) {
    Message message = JsonMapper.shared().readValue(json(fields), Message.Fields.class);
    when(downloads.message(id, new Content.Fields(9))).thenReturn(Optional.of(message));
  }

  private Envelope event() {
    return event("'kind': 'message'");
  }

  private Envelope event(String fields) {
    return content.kinds.read(
        EventTypes.REQUESTED,
        json(
            "'eventId': '%s', 'emailId': '%s', 'key': '1', 'customerEmail': 'ani@example.com', 'dataExpired': true, 'messageBytes': 9, %s"
                .formatted(id, UUID.randomUUID(), fields)));
  }

  private static byte[] json(String fields) {
    return ("{" + fields.replace('\'', '"') + "}").getBytes(UTF_8);
  }

  private Email compose(Envelope event) {
    return composer().compose(event).orElseThrow();
  }

  private EmailComposer composer() {
    return content.composer(mock(OrderService.class), downloads);
  }
}
