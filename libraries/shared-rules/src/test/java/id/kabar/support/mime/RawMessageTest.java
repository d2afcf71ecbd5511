package id.kabar.support.mime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.sun.management.ThreadMXBean;
import jakarta.mail.internet.InternetAddress;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RawMessageTest {

  @Test
  void keepsEveryByteThatIsNotEdited() {
    String email = "subject:caf\u00e9 \r\n\t x\r\nTO : a@b.example\r\nX-A: 1\r\n\r\n\u00ff\r\n\r\n";

    assertThat(text(parse(email))).isEqualTo(email);
    assertThat(text(parse(email).with("To", "c@d.example")))
        .isEqualTo(email.replace("TO : a@b", "To: c@d"));
  }

  @Test
  void endsEveryLineWithCrlf() {
    assertThat(text(parse("A: 1\nB: 2\r\rone\r\ntwo")))
        .isEqualTo("A: 1\r\nB: 2\r\n\r\none\r\ntwo\r\n");
    assertThat(text(parse("A: 1"))).isEqualTo("A: 1\r\n\r\n");
  }

  @Test
  void repairsLineEndsThatWereConvertedTwice() {
    var email = parse("A: 1\r\r\nBcc: a@b.example\r\r\r\nB: 2\r\n\r\r\none\r\r\n\r\r\ntwo\r\r");

    assertThat(text(email.without("Bcc"))).isEqualTo("A: 1\r\nB: 2\r\n\r\none\r\n\r\ntwo\r\n\r\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          =?UTF-8?Q?Gr=C3?= =?utf-8?B?vMOfZQ==?=         | Grüße
          [Shop]=?UTF-8?B?w6k=?=!                        | [Shop]é!
          =?utf-8?q?a?==?utf-8?q?b?= c =?utf-8?q?d_e?=   | ab c d e
          =?utf-8?b?w6k?= =?iso-8859-2?q?=B3?=           | éł
          =?UTF-8?Q?Passwort_vergessen??=                | Passwort vergessen?
          =?utf-16?b?/v8AYQ==?= =?utf-16?b?/v8AYg==?=    | ab
          =?iso-2022-jp?q?=1B$B-?= =?iso-2022-jp?q?!?=   | ①
          =?utf-8?q?1+1_%41=5f?= =?utf-8?q?=4?=          | 1+1 %41_ =?utf-8?q?=4?=
          =?utf8?q?=F0?==?utf8?q?=9F?==?utf8?q?=8D=B5?=  | 🍵
          =?utf-8*de?q?zwei Worte?=                      | zwei Worte
          =?iso-8859-1?q?5_=80?= =?latin1?q?=80?=        | 5 €€
          =?Shift_JIS?B?h0CHig==?=                       | ①㈱
          =?ISO-2022-JP?B?GyRCLSEtahsoQg==?=             | ①㈱
          =?euc-jp?q?=AD=A1?= =?ks_c_5601-1987?q?=8Cc?=  | ①똠
          =?utf-8?q?a?= =?nope?q?b?= =?utf-8?b?c?=       | a =?nope?q?b?= =?utf-8?b?c?=
          =?utf-8?q?=3D=3Futf-8=3Fq=3Fa=3F=3D?=          | =?utf-8?q?a?=
          """)
  void readsEncodedWordsAsAMailClientDoes(String written, String read) {
    assertThat(RawMessage.decoded(written)).isEqualTo(read);
  }

  /** Allocation shows repeated work, whatever the machine's speed. */
  @ParameterizedTest
  @CsvSource({
    "=?utf-8?q?=FF?=, \uFFFD",
    "=?utf-8?q?=C3?=, \uFFFD",
    "=?utf-8?b?77+9?=, \uFFFD",
    "=?utf-8?q?=A9=C3?=, é",
    "=?nope?q?a?=, =?nope?q?a?=",
    "=?utf-8?q?a, =?utf-8?q?a"
  })
  void decodesALongHeaderWithBoundedWorkPerWord(String word, String read) {
    int words = 20_000;
    var thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    RawMessage.decoded(word); // loads the charsets
    long before = thread.getCurrentThreadAllocatedBytes();

    String text = RawMessage.decoded(word.repeat(words));

    assertThat((thread.getCurrentThreadAllocatedBytes() - before) / words).isLessThan(4000);
    assertThat(text).contains(read.repeat(words - 1));
  }

  @Test
  void removesEverySpellingOfAHeader() {
    var email = parse("A: 1\rbcc: a@b.example,\n c@d.example\nBCC\t: e@f.example\n\nBcc: body\n");

    assertThat(text(email.without("Bcc"))).isEqualTo("A: 1\r\n\r\nBcc: body\r\n");
  }

  @Test
  void editRemovesOnlyASignatureThatItBreaks() {
    var email = parse("DKIM-Signature: bh=cc; h = From :\n To:Sender; b=x\nTo: a\nCc: b\n\n");

    assertThat(email.without("Cc").without("Sender").with("X-A", "1").names())
        .contains("DKIM-Signature");
    assertThat(email.with("To", "c").names()).containsExactly("To", "Cc");
    assertThat(email.without("to").names()).containsExactly("Cc");
    assertThat(email.with("Sender", "c").names()).doesNotContain("DKIM-Signature");
  }

  @Test
  void valueCannotAddAHeader() {
    byte[] edited = parse("A: 1\n\n").with("B", "x\r\nBcc: a@b.example").toBytes();

    assertThat(RawMessage.parse(edited).names()).containsExactly("A", "B");
  }

  @Test
  void decodesTextOntoOneLine() {
    var email = parse("A: =?utf-8?q?caf=C3=A9=0A?=\n =?utf-8?q?x?=\nB: =?nope?q?x?=\n\n");

    assertThat(email.text("a")).isEqualTo("café x");
    assertThat(email.text("b")).isEqualTo("=?nope?q?x?=");
    assertThat(email.text("c")).isEmpty();
  }

  @Test
  void listsTheAddressesOfGroupsAndRepeatedHeaders() {
    var email = parse("To: \"A, B\" <a.@b.example>, team: c@d.example;\nTo: none:;\nTo: e@f\n\n");

    assertThat(email.addresses("To"))
        .extracting(InternetAddress::getAddress)
        .containsExactly("a.@b.example", "c@d.example", "e@f");
  }

  @Test
  void doesNotParseThousandsOfUnclosedBrackets() {
    assertThat(parse("A: 1").with("To", "a@b.example, " + "(".repeat(5000)).addresses("To"))
        .isEmpty();
  }

  @Test
  void namesWhatIsMalformed() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse("A: 1\nDear Ani"))
        .withMessageStartingWith("header 2 is not");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> parse("A: 1\n".repeat(200)))
        .withMessageContaining("within 1000 bytes");
  }

  private static RawMessage parse(String email) {
    return RawMessage.parse(email.getBytes(ISO_8859_1), 1000);
  }

  private static String text(RawMessage email) {
    return new String(email.toBytes(), ISO_8859_1);
  }
}
