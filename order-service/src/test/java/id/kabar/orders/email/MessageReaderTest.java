package id.kabar.orders.email;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import id.kabar.orders.api.Requests;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.ErrorResponseException;

class MessageReaderTest {

  @Test
  void keepsTheContentAsItWasWritten() {
    String fields =
        "'subject': '注文 \\u2066#1042\\u2069', 'text': '  {{a}}\\r\\n.\\n', 'html': ' <p>😀</p>\\n'";

    FieldsMessage message = read(fields);

    assertThat(message.subject()).isEqualTo("注文 \u2066#1042\u2069");
    assertThat(message.text()).isEqualTo("  {{a}}\r\n.\n");
    assertThat(message.html()).isEqualTo(" <p>😀</p>\n");
    assertThat(warnings(fields)).isEmpty();
  }

  @Test
  void repairsWhatAnEmailCannotCarry() {
    String fields =
        "'subject': 'a\\r\\nBcc: x', 'text': 'a\\u0000\\ud800', 'fromName': 'Tea <x>%s'"
            .formatted("e".repeat(100));

    FieldsMessage message = read(fields);

    assertThat(message.subject()).isEqualTo("a Bcc: x");
    assertThat(message.text()).isEqualTo("a\uFFFD\uFFFD");
    assertThat(message.fromName()).startsWith("Tea  x e").hasSize(100);
    assertThat(warnings(fields))
        .containsOnlyKeys("message.subject", "message.text", "message.fromName");
  }

  @Test
  void missingSubjectCostsNoEmail() {
    assertThat(read("'subject': ' ', 'text': 'a'").subject()).isEqualTo("(no subject)");
    assertThat(warnings("'text': 'a'")).containsOnlyKeys("message.subject");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ' help@shop.example '                     | help@shop.example
          'Tea, Inc. <help@tee.bücher.example>'     | Tea, Inc. <help@tee.xn--bcher-kva.example>
          '山田 <help@shop.example>'                 | 山田 <help@shop.example>
          """)
  void replyToIsOneAddressWithAnOptionalName(String given, String expected) {
    assertThat(read("'text': 'a', 'replyTo': " + given).replyTo()).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'help'",
        "'a@shop.example, b@shop.example'",
        "'A <a@shop.example>, B <b@shop.example>'",
        "'A\\r\\nBcc: x <a@shop.example>'",
        "'jörg@shop.example'",
        "['a@shop.example']",
        "7",
        "true"
      })
  void invalidReplyToIsDroppedWithAWarning(String given) {
    String fields = "'subject': 'a', 'text': 'a', 'replyTo': " + given;

    assertThat(read(fields).replyTo()).isNull();
    assertThat(warnings(fields)).containsOnlyKeys("message.replyTo");
  }

  @Test
  void keepsOnlyKnownHeadersAndUnfoldsThem() {
    String fields =
        """
        'subject': 'a', 'text': 'a', 'headers': {
          'list-unsubscribe': '<https://shop.example/u>', 'Bcc': 'x@example.com', 'In-Reply-To': '<ä@b>',
          'x-track': 'opens=false',
          'LIST-UNSUBSCRIBE-POST': 'List-Unsubscribe=One-Click', 'References': '<a@b>\\r\\n <c@d>'}
        """;

    assertThat(read(fields).headers())
        .containsOnly(
            entry("List-Unsubscribe", "<https://shop.example/u>"),
            entry("List-Unsubscribe-Post", "List-Unsubscribe=One-Click"),
            entry("X-Track", "opens=false"),
            entry("References", "<a@b> <c@d>"));
    assertThat(warnings(fields).get("message.headers"))
        .contains("except for", "lost In-Reply-To")
        .doesNotContain("Bcc");
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", ""})
  void longReferencesKeepTheFirstIdAndTheLatest(String separator) {
    String ids =
        IntStream.range(100, 200)
            .mapToObj(i -> "<" + i + "@shop.example>")
            .collect(joining(separator));

    assertThat(read("'text': 'a', 'headers': {'References': '" + ids + "'}").header("References"))
        .startsWith("<100@shop.example> <15")
        .endsWith("<198@shop.example>" + separator + "<199@shop.example>")
        .hasSizeBetween(850, 870);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <img src=\\"cid:logo@shop\\">                | false
          <img src=cid:logo%40shop> acid:x cid:y     | false
          <img src=cid:logo@shop><img src=CID:other> | true
          <p style=background:url(cid:100%)>         | true
          """)
  void warnsOfAnImageWithoutItsFile(String html, boolean warned) {
    String message = "'subject': 'a', 'html': '" + html + "'";
    String logo = "'attachments': [{'name': 'a.txt', 'content': 'YQ==', 'cid': 'logo@shop'}]";

    assertThat(Requests.warnings(request("'message': {" + message + "}, " + logo), SendEmail.class))
        .hasSize(warned ? 1 : 0);
    assertThat(warnings(message).get("message.html")).contains("cid:", "contentId");
  }

  @Test
  void customersMistypedAddressDoesNotCostTheStaffTheirEmail() {
    String fields = "'customerEmail': 'ani@gmail.c', 'message': {'subject': 'a', 'text': 'a'}";

    assertThat(Requests.warnings(request(fields), SendEmail.class))
        .containsOnlyKeys("customerEmail");
  }

  @Test
  void emptyOptionalFieldsAreAbsent() {
    assertThat(warnings("'subject': 'a', 'text': 'a', 'html': null, 'replyTo': '', 'headers': []"))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'message': 'Subject: a'                        | message      | or with mime
          'message': {'subject': 'a'}                    | message.text | is required unless
          'message': {'subject': 'a', 'html': ' '}       | message.text | is required unless
          'message': {'text': 'a', 'html': ['<p>']}      | message.html | must be a string
          'message': {'text': 'a', 'from': 'a@b.example'} | message.from | fromName sets the name
          'message': {'text': 'a', 'cc': 'a@b.example'}  | message.cc   | a key of their own
          'message': {'text': 'a', 'body': 'a'}          | message.body | use subject, text, html, fromName
          'reference': 1042                              | kind         | is required
          """)
  void rejectsWhatCannotBeSent(String fields, String field, String error) {
    Map<String, String> errors = Requests.errors(request(fields), SendEmail.class);

    assertThat(errors).containsOnlyKeys(field);
    assertThat(errors.get(field)).contains(error);
  }

  @Test
  void limitCountsTheBytesOfSubjectAndBothBodies() {
    String fields = "'subject': 'a', 'text': '%s', 'html': '%s'";
    String half = "ä".repeat(256 * 1024);

    assertThat(read(fields.formatted(half, half.substring(1) + "b")).text()).isEqualTo(half);
    assertThatThrownBy(() -> read(fields.formatted(half, half)))
        .isInstanceOf(ErrorResponseException.class)
        .hasMessageContainingAll("413", "1 MiB");
  }

  private static FieldsMessage read(String fields) {
    return (FieldsMessage)
        Requests.read(request("'message': {" + fields + "}"), SendEmail.class).message();
  }

  private static Map<String, String> warnings(String fields) {
    return Requests.warnings(request("'message': {" + fields + "}"), SendEmail.class);
  }

  private static String request(String fields) {
    return "{'key': 1, 'to': 'ani@example.com', " + fields + "}";
  }
}
