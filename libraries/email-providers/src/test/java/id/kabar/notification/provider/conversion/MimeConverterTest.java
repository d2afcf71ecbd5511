package id.kabar.notification.provider.conversion;

import static id.kabar.notification.provider.GivenMime.multipart;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.GivenMime;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.ses.SesLinks;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MimeConverterTest {

  private static final String RECEIPT =
      "To: Ani <ani@example.com>\nSubject: =?utf-8?b?5rOo5paH?=\nList-Id: <a.toko.example>\n"
          + multipart(
              "mixed",
              multipart(
                  "alternative",
                  "Content-Type: text/plain; charset=iso-8859-2\nContent-Transfer-Encoding: quoted-printable\n\nz=B3",
                  multipart(
                      "related",
                      "Content-Type: text/html\n\n<a href=é><img src=cid:logo>",
                      "Content-Type: image/png\nContent-ID: <logo>\nContent-Transfer-Encoding: base64\n\nYWJj")),
              "Content-Type: text/plain\nContent-Disposition: attachment; filename*=utf-8''caf%C3%A9.txt\n\nterms");

  private final RenderWarnings warnings = new RenderWarnings();

  @Test
  void carriesBodiesFilesAndHeadersWithoutAWarning() {
    Email email = convert(RECEIPT);

    assertThat(email.withAttachments(List.of()))
        .usingRecursiveComparison()
        .isEqualTo(
            new Email(
                "billing@toko.example",
                "ani@example.com",
                "注文",
                "zł",
                "<a href=é><img src=cid:logo>",
                null,
                Map.of("List-Id", "<a.toko.example>", "Message-ID", "<1@app>"),
                List.of(),
                false,
                false,
                RawMessage.EMPTY));
    assertThat(email.attachments())
        .extracting(Attachment::name, Attachment::contentId, it -> new String(it.content(), UTF_8))
        .containsExactly(tuple("part.png", "logo", "abc"), tuple("café.txt", null, "terms"));
    assertThat(warnings.list()).isEmpty();
  }

  @Test
  void warnsOfEachThingThatItCannotCarry() {
    Email email =
        convert(
            "Cc: b@example.com\nReply-To: a@example.com, b@example.com\nX-Tag: 1\nx-tag: 2\n"
                + multipart(
                    "signed",
                    multipart(
                        "alternative",
                        "\nHalo",
                        "Content-Type: text/calendar; method=REQUEST\n\nBEGIN"),
                    "Content-Type: application/pkcs7-signature\n\nAA"));

    assertThat(email.attachments())
        .extracting(Attachment::name, Attachment::contentType)
        .containsExactly(tuple("invite.ics", "text/calendar; method=REQUEST"));
    assertThat(String.join("\n", warnings.list()))
        .contains("signature", "invitation", "To and Cc", "Reply-To", "x-tag");
  }

  @Test
  void textAfterTheBodyIsNotHiddenAsAnAlternative() {
    Email email = convert(multipart("mixed", "Content-Type: text/html\n\n<p>Halo", "\nLog"));

    assertThat(email.text()).contains("Halo");
    assertThat(email.attachments()).extracting(Attachment::name).containsExactly("part.txt");
  }

  @Test
  void readsLooselyWrittenMailAsAMailClientDoes() {
    Email email =
        convert(
            multipart(
                "related",
                "Content-Type: text/plain; charset=iso-8859-1\nContent-Transfer-Encoding: quoted-printable\n\n5 =80",
                "Content-Type: text/html\n\n<p>5",
                "Content-Type: multipart/x-zip\nContent-Disposition: attachment; filename=\"café.zip\"\n\na"));

    assertThat(List.of(email.text(), email.html())).containsExactly("5 €", "<p>5");
    assertThat(email.attachments()).extracting(Attachment::name).containsExactly("café.zip");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          Content-Disposition: attachment; filename=Invoice 1042.pdf                 | Invoice 1042.pdf
          Content-Disposition: attachment; filename=März.pdf ; size=1                | März.pdf
          Content-Disposition: attachment; filename=Invoice (2).pdf                  | Invoice (2).pdf
          Content-Disposition: attachment; filename=(1) b.pdf                        | (1) b.pdf
          Content-Disposition: attachment; filename==?utf-8?q?M=C3=A4rz.pdf?=        | März.pdf
          Content-Disposition: attachment; filename="a; b=c d.pdf"; read-date=1 May  | a; b=c d.pdf
          Content-Disposition: attachment; filename=a.pdf (a comment)                | a.pdf
          Content-Disposition: attachment; filename*=shift_jis''%87%40.pdf           | ①.pdf
          Content-Type: application/pdf; name=27" screen, black.pdf                  | 27" screen, black.pdf
          """)
  void readsAFileNameAsAMailClientDoes(String header, String name) {
    assertThat(convert(multipart("mixed", "\nHalo", header + "\n\na")).attachments())
        .extracting(Attachment::name)
        .containsExactly(name);
  }

  @Test
  void readsABoundaryWithoutQuotes() {
    assertThat(
            convert("Content-Type: multipart/mixed; boundary=-=_a\n\n---=_a\n\nHalo\n---=_a--")
                .text())
        .isEqualTo("Halo");
  }

  @ParameterizedTest
  @CsvSource({"Shift_JIS, h0CHig==, ①㈱", "iso-2022-jp, GyRCLSEtahsoQg==, ①㈱", "latin1, gA==, €"})
  void readsABodyInTheSupersetOfItsCharset(String charset, String base64, String text) {
    String headers =
        "Content-Transfer-Encoding: base64\nContent-Type: text/plain; charset=" + charset;

    assertThat(convert(headers + "\n\n" + base64).text()).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s <a@example.com>",
        "\"%s\" <a@example.com>",
        "%s <a@example.com>, b@example.com"
      })
  void joinsASplitLetterInAName(String form) {
    String header = "Reply-To: " + form.formatted("=?utf-8?q?Ren=C3?= =?utf-8?q?=A9?=");

    assertThat(convert(header + "\n\nHalo").replyTo()).isEqualTo("René <a@example.com>");
  }

  @ParameterizedTest
  @CsvSource({
    "<shop logo.gif>, shop logo.gif",
    "<shop logo.gif>, shop%20logo.gif",
    "<märz.gif>, m%C3%A4rz.gif",
    "=?utf-8?q?=3Cm=C3=A4rz.gif=3E?=, märz.gif"
  })
  void showsAnImageWhoseIdIsInvalid(String id, String url) {
    String html = "<img src=\"cid:%s\"><img src=\"cid:%s\">";
    Email email =
        convert(
            multipart(
                "related",
                "Content-Type: text/html\n\n" + html.formatted(url, "shop logo.gif 2"),
                "Content-Type: image/gif\nContent-ID: " + id + "\n\na",
                "Content-Type: image/gif\nContent-ID: <shop logo.gif 2>\n\nb"));

    List<String> ids = email.attachments().stream().map(Attachment::contentId).toList();
    assertThat(ids).doesNotContainNull().doesNotHaveDuplicates();
    assertThat(email.html()).isEqualTo(html.formatted(ids.toArray()));
  }

  @Test
  void shortensLongReferencesInTheMiddle() {
    Email email =
        convert("References: <first@a>" + "\n <middle@a>".repeat(200) + " <last@a>\n\nHalo");

    assertThat(email.headers().get("References"))
        .startsWith("<first@a> <middle@a>")
        .endsWith("<last@a>")
        .hasSizeLessThan(987);
  }

  @Test
  void privateMessageCannotSwitchTrackingOn() {
    Email email =
        GivenMime.CONVERTER.convert(
            GivenMime.email("X-PM-TrackLinks: HtmlAndText\n\nHalo", true, false));

    assertThat(email.confidential()).isTrue();
    assertThat(email.headers()).containsOnlyKeys("Message-ID");
  }

  @Test
  void limitsDepthPartsAndHeaders() {
    String deep = "\nHalo";
    for (int i = 0; i < 21; i++) {
      deep = multipart("mixed", deep);
    }
    Map.of(
            deep,
            "20 levels",
            multipart("mixed", Collections.nCopies(201, "\na").toArray(String[]::new)),
            "200 parts",
            multipart("mixed", "a:\n".repeat(70_000) + "\nb"),
            "bytes of headers")
        .forEach(
            (message, limit) ->
                assertThatThrownBy(() -> convert(message))
                    .isInstanceOf(NotConvertible.class)
                    .hasMessageContaining(limit));
  }

  @Test
  void staffGetAnEncryptedMessageAsAFile() {
    RawEmail raw = GivenMime.email(multipart("encrypted", "\nVersion: 1", "\nAA"));

    assertThat(GivenMime.CONVERTER.forStaff(raw).text()).contains("encrypted");
    assertThat(GivenMime.CONVERTER.forStaff(raw).attachments().getFirst().content())
        .isEqualTo(raw.message().toBytes());
  }

  @Test
  void damagedMessageAlwaysYieldsAnEmailFromTheConfiguredSender() {
    var random = new Random(6);
    var brand = Mailbox.parse("shop@toko.example");
    var sender = new MimeSender(brand, null, brand::hasSameAddress);
    for (int i = 0; i < 100; i++) {
      RawMessage message =
          GivenMime.message(RECEIPT.substring(0, 140) + damaged(RECEIPT.substring(140), random));
      for (String header : List.of("From", "Reply-To", "Sender", "To", "Cc")) {
        message =
            message.with(header, damaged("\"Ani A\" <ani@example.com>, g: b@c.example;", random));
      }
      message =
          sender.applyTo(
              MimeHeaders.addressedTo("ani@example.com", SesLinks.untracked(message)),
              SenderForm.OWN);

      Email email =
          GivenMime.CONVERTER.forStaff(
              new RawEmail(message, brand, "ani@example.com", false, false));

      assertThat(message.values("From"))
          .singleElement()
          .asString()
          .matches(".*shop@toko.example>?");
      assertThat(Mailbox.parse(email.from()).address()).isEqualTo(brand.address());
      assertThat(email.text()).isNotBlank();
    }
  }

  private static String damaged(String text, Random random) {
    String marks = "\"<>()[]\\,;:@=*'% \n-é";
    var result = new StringBuilder(text);
    for (int i = 0; i < 4; i++) {
      int at = random.nextInt(result.length());
      result.replace(
          at, at + random.nextInt(8), String.valueOf(marks.charAt(random.nextInt(marks.length()))));
    }
    return result.toString();
  }

  private Email convert(String text) {
    return warnings.during(() -> GivenMime.CONVERTER.convert(GivenMime.email(text)));
  }
}
