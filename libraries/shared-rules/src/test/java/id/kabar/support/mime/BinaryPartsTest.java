package id.kabar.support.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.MessagingException;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** In these emails, a vertical bar stands for the line end that the mail library writes. */
class BinaryPartsTest {

  private static final String TEXT = "Content-Type: text/plain||Hello";
  private static final String DAMAGED = binary("application/pdf", "a\nb");
  private static final List<String> LINE_ENDS = List.of("\r\n", "\n", "\r");

  @ParameterizedTest
  @ValueSource(strings = {"a\nb", "a\rb", "a\r\r\nb", "a\n\rb", "a\n"})
  void namesAPartWithALoneCrOrLf(String content) {
    for (String lineEnd : LINE_ENDS) {
      assertThat(damage(multipart("b", TEXT, binary("image/png", content)), lineEnd))
          .startsWith("part 2 (image/png) has the transfer encoding binary");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "content-transfer-encoding:BINARY",
        "CONTENT-TRANSFER-ENCODING : Binary ",
        "Content-Transfer-Encoding:|\tbinary",
        "Content-Transfer-Encoding: binary (raw)",
        "Content-Transfer-Encoding: (a (nested)| comment) binary",
        "Content-Transfer-Encoding: \"binary\""
      })
  void readsEverySpellingOfTheHeader(String header) {
    assertThat(damage(multipart("b", header + "|Content-Type: Application/PDF||a\nb")))
        .startsWith("part 1 (application/pdf)");
  }

  @Test
  void singlePartMustAlsoEndWithCrlf() {
    assertThat(damage(DAMAGED + "|")).startsWith("its body (application/pdf)");
    assertThat(damage(binary("application/pdf", "ab"))).startsWith("its body");
    assertThat(damage(binary("application/pdf", "a\r\nb\r\n"), "\n")).isNull();
    assertThat(damage(binary("application/pdf", ""), "\n")).isNull();
  }

  @Test
  void findsAPartInNestedMultipartsAndAttachedEmails() {
    String inner = multipart("inner", TEXT, DAMAGED);

    assertThat(damage(multipart("b", inner, TEXT))).startsWith("part 1.2 ");
    assertThat(damage(multipart("b", TEXT, attached(inner)))).startsWith("part 2.1.2 ");
    assertThat(damage(multipart("b", binary("message/global", DAMAGED)))).startsWith("part 1.1 ");
    assertThat(damage(multipart("b", "|" + DAMAGED).replace("mixed", "digest")))
        .startsWith("part 1.1 ");
  }

  @Test
  void quotesNeitherAFileNameNorAnUnusualType() {
    assertThat(damage(binary("image/png; name=ani.png", "\n"))).doesNotContain("ani");
    assertThat(damage(binary("ani@example.com", "\n"))).startsWith("its body has");
  }

  @Test
  void acceptsLinesOfTextAndEncodedFiles() {
    String email =
        multipart(
            "b",
            binary("text/csv", "a\nb\r"),
            "Content-Transfer-Encoding: binary||text by default\n",
            binary("message/rfc822", "Subject: a\n\nb\n"),
            binary("multipart/mixed; boundary=c", "--c\n\na\n--c--\n"),
            "Content-Type: text/plain||" + DAMAGED,
            "Content-Type: image/png|Content-Transfer-Encoding: base64 (not binary)||AAAA\nAAAA",
            "Content-Type: message/rfc822|Content-Transfer-Encoding: base64||"
                + "AAAA|".repeat(100_000),
            TEXT + "a|".repeat(200_000));

    LINE_ENDS.forEach(lineEnd -> assertThat(damage(email, lineEnd)).isNull());
  }

  @Test
  void acceptsExactlyThePartsThatKeepTheirBytes() throws MessagingException, IOException {
    var random = new Random(1);
    List<String> pieces = List.of("\r\n", "\r\n", "\r", "\n", "\0", "\377", ".", "--");
    int accepted = 0;
    for (int i = 0; i < 500; i++) {
      String content =
          random.ints(i % 6, 0, pieces.size()).mapToObj(pieces::get).collect(joining());
      String email = multipart("b", binary("image/png", content), TEXT + "\n");
      byte[] sent = RawMessage.parse(bytes(email, "\r\n")).toBytes();
      boolean intact = MimeTree.parse(sent).children().getFirst().contentAsLatin1().equals(content);

      assertThat(damage(email) == null)
          .as("%s", content.chars().boxed().toList())
          .isEqualTo(intact);
      accepted += intact ? 1 : 0;
    }
    assertThat(accepted).isBetween(100, 400);
  }

  @Test
  void doesNotAcceptWhatItCannotCheck() {
    String deep = Stream.iterate(DAMAGED, BinaryPartsTest::attached).skip(50).findFirst().get();

    assertThat(damage(deep)).endsWith("more than 20 levels of parts");
    assertThat(damage(manyParts(DAMAGED))).endsWith("more than 200 parts");
    assertThat(damage(multipart("b".repeat(201), DAMAGED))).endsWith("characters in a boundary");
    assertThat(damage(multipart("b", DAMAGED).replace("; boundary=b", ""))).endsWith("malformed");
    for (String lineEnd : List.of("\r\n", "\n", "\r", "\r\r\n")) {
      assertThat(damage(multipart("b", attached("A: b|".repeat(60_000) + DAMAGED)), lineEnd))
          .endsWith("bytes of headers in its parts");
    }
  }

  /** A parse would fail, because these emails have too many parts. */
  @Test
  void parsesNoOrdinaryEmailAndNoneThatHasCrlfLineEnds() {
    assertThat(damage(manyParts("Content-Transfer-Encoding: 8bit||binary"), "\n")).isNull();
    assertThat(damage(manyParts(binary("image/png", "a\r\nb")) + "|")).isNull();
  }

  private static String binary(String type, String content) {
    return "Content-Type: " + type + "|Content-Transfer-Encoding: binary||" + content;
  }

  private static String attached(String email) {
    return "Content-Type: message/rfc822||" + email;
  }

  private static String manyParts(String part) {
    return multipart("b", Collections.nCopies(1000, part).toArray(String[]::new));
  }

  private static String multipart(String boundary, String... parts) {
    return "Content-Type: multipart/mixed; boundary=%1$s||--%1$s|%2$s|--%1$s--"
        .formatted(boundary, String.join("|--" + boundary + "|", parts));
  }

  private static String damage(String email) {
    return damage(email, "\r\n");
  }

  private static String damage(String email, String lineEnd) {
    byte[] written = bytes(email, lineEnd);
    return BinaryParts.damage(written, RawMessage.parse(written));
  }

  private static byte[] bytes(String email, String lineEnd) {
    return email.replace("|", lineEnd).getBytes(ISO_8859_1);
  }
}
