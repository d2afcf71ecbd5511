package id.kabar.orders.email;

import static id.kabar.orders.email.GivenMessages.mime;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import id.kabar.orders.api.Requests;
import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.values.customer.EmailAddress;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class MimeReaderTest {

  private static final String ENVELOPE = "X-Kabar-Envelope-To: ani@xn--bcher-kva.example\r\n";

  @Test
  void storesTheSameBytesWithoutHiddenRecipientsAndKabarsHeaders() {
    String email =
        """
        subject:  café
        BCC: a@example.com,
         b@example.com
        Resent-Bcc : c@example.com
        x-kabar-envelope-to: d@example.com
        X-Kabar-Key: 7
        List-Id: <a>

        Bcc: é
        """;
    String base64 = Base64.getUrlEncoder().encodeToString(email.getBytes(ISO_8859_1));

    assertThat(stored("'message': {'mime': '" + base64 + "', 'text': null}").content())
        .asString(ISO_8859_1)
        .isEqualTo("subject:  café\r\nList-Id: <a>\r\n" + ENVELOPE + "\r\nBcc: é\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\ufeff", "From shop@example.com Thu Dec  3 10:00:00 2026\n"})
  void oneUsualHeaderAfterAnyPreambleMakesAnEmail(String preamble) {
    for (String header : List.of("From : a", "To: <", "Subject:", "Content-Type: text/plain")) {
      assertThat(stored(mime(preamble + header + "\n\na")).content())
          .asString(UTF_8)
          .isEqualTo(header + "\r\n" + ENVELOPE + "\r\na\r\n");
    }
  }

  @Test
  void doubledCarriageReturnsDoNotMoveBccIntoTheBody() {
    assertThat(stored(mime("From a\r\r\nTo: a\r\r\nBcc: b\r\r\n\r\r\nHalo")).content())
        .asString(UTF_8)
        .isEqualTo("To: a\r\n" + ENVELOPE + "\r\nHalo\r\n");
  }

  @Test
  void bodyMayLookLikeHeaders() {
    assertThat(stored(mime("Subject: Contact form\n\nFrom: Ani\n\nDate: today")).content())
        .asString(UTF_8)
        .endsWith("From: Ani\r\n\r\nDate: today\r\n");
  }

  static Stream<Arguments> notEmails() {
    return Stream.of(
        arguments("'message': {'mime': 'Subject: z0ne'}", "encode the whole email as Base64"),
        arguments("'message': {'mime': '/tmp/z0ne.eml'}", "never fetches"),
        arguments("'message': {'mime': ''}", "is empty"),
        arguments("'message': {'mime': {'type': 'Buffer'}}", "must be a string"),
        arguments(mime("{\"subject\": \"z0ne\"}"), "it is JSON"),
        arguments(mime("\n<html>z0ne"), "it is HTML"),
        arguments(mime("%PDF-1.7\nz0ne"), "it is a PDF"),
        arguments(mime("U3ViamVjdDogejBuZQoKYQ=="), "encoded twice"),
        arguments(mime("Subject: a\\n\\nz0ne\n"), "in place of each line end"),
        arguments(mime("From: a\n\nTo: b,\n\n c\n\nBcc: z0ne\n\n\n\nHalo"), "converted twice"),
        arguments(mime("To: a\r\n\r\nMIME-Version: 1.0\r\n\r\n\r\n\r\nz0ne"), "converted twice"),
        arguments(mime("Code: z0ne"), "does not start with headers"),
        arguments(mime("Subject: a\nDear z0ne"), "an empty line must precede the body"),
        arguments(mime("To: z0ne\n".repeat(30_000)), "within 262144 bytes"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("notEmails")
  void namesWhyItIsNoEmailWithoutQuotingIt(String message, String cause) {
    Map<String, String> errors = Requests.errors(request(message), SendEmail.class);

    assertThat(errors).containsOnlyKeys("message.mime");
    assertThat(errors.get("message.mime")).contains(cause).doesNotContain("z0ne");
  }

  @Test
  void excludesOtherContent() {
    String fields =
        mime("Subject: a")
            .replace("}", ", 'html': 'b'}, 'attachments': [{'name': 'a.txt', 'content': 'YQ=='}]");

    assertThat(Requests.errors(request(fields), SendEmail.class))
        .containsOnlyKeys("message.html", "attachments");
  }

  @Test
  void lineEndsCannotDoubleTheStoredSize() {
    assertThatThrownBy(() -> stored(mime("Subject: a" + "\n".repeat(4 * 1024 * 1024))))
        .hasMessageContainingAll("413", "CRLF");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "Budi, S." <budi@example.com>, c@example.com      | budi@example.com
          root@localhost, Team: budi@example.com;           | budi@example.com
          budi@example.com, Ani <ANI@xn--bcher-kva.example> |
          undisclosed-recipients:;                          |
          "<(@                                              |
          """)
  void copyIsAboutTheFirstAddressOfTo(String header, String customer) {
    String message = mime("To: " + header);

    assertThat(read(message).concerns())
        .isEqualTo(customer == null ? null : new EmailAddress(customer));
    assertThat(read(message + ", 'customerEmail': 'd@example.com'").concerns().value())
        .isEqualTo("d@example.com");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          list-unsubscribe | <mailto:u@shop.example> | "secret": false                | true  |
          Precedence       | Bulk                    | "secret": false                | true  |
          Precedence       | first-class             | "secret": false                | false |
          Precedence       | bulk                    | "secret": true                 | false |
          Precedence       | bulk                    | "secret": true, "reference": 7 | false |
          Precedence       | bulk                    | "reference": 7                 | false | café
          Precedence       | bulk                    | "orderNumber": 7               | false | café
          """)
  void bothFormsAgreeOnBulkAndOnTheSubjectForLists(
      String header, String value, String fields, boolean bulk, String subject) {
    for (String message :
        List.of(
            mime("Subject: =?utf-8?q?caf=C3=A9=00?=\n" + header + ": " + value),
            "'message': {'subject': 'café', 'text': 'a', 'headers': {'%s': '%s'}}"
                .formatted(header, value))) {
      NewAttachments.Message stored = stored(message + ", " + fields);

      assertThat(stored.bulk()).isEqualTo(bulk);
      assertThat(stored.subject()).isEqualTo(subject);
    }
  }

  private static NewAttachments.Message stored(String fields) {
    SendEmail request = read(fields);
    return request.stored(request.message(), false, _ -> false);
  }

  private static SendEmail read(String fields) {
    return Requests.read(request(fields), SendEmail.class);
  }

  private static String request(String fields) {
    return "{'key': 1, 'to': 'ani@bücher.example', " + fields + "}";
  }
}
