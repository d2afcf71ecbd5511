package id.kabar.notification.provider.mime;

import static id.kabar.notification.provider.GivenMime.multipart;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.GivenMime;
import id.kabar.support.mime.MimeTree;
import id.kabar.support.mime.RawMessage;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TextPartsTest {

  @Test
  void encodesOnlyTheTextsThatNeedIt() {
    String message =
        multipart(
                "mixed",
                multipart(
                    "alternative",
                    "\nHalo = 1",
                    "content-transfer-encoding: 8BIT\nContent-Type: text/html\n\né = 1 "),
                "",
                "Content-Type: message/rfc822\n\nSubject: a\n\nü")
            + "epilogue\n";

    assertThat(inSevenBits(message))
        .isEqualTo(
            message
                .replace(
                    "content-transfer-encoding: 8BIT",
                    "Content-Transfer-Encoding: quoted-printable")
                .replace("é = 1 ", "=C3=A9 =3D 1=20"));
  }

  @Test
  void leavesASignedOrMalformedMessageUnchanged() {
    for (String message :
        List.of(
            multipart("mixed", "\né", multipart("signed", "\né", "\nAA")),
            "DKIM-Signature: v=1\n\né\n",
            "Content-Transfer-Encoding: unknown\n\né\n",
            multipart("mixed", "no header\n\né"))) {
      assertThat(inSevenBits(message)).isEqualTo(message);
    }
  }

  @Test
  void largeTextGrowsByLessThanHalf() throws Exception {
    RawMessage written = GivenMime.message("\n" + "чай".repeat(200_000));

    assertThat(withSameContent(written).size()).isLessThan(written.size() * 3 / 2);
  }

  @Test
  void anyTextKeepsItsContent() throws Exception {
    var random = new Random(7);
    List<String> pieces = List.of("é", " ", "\t", "\n", "=", ".", "--", "😀", "a".repeat(70));
    for (int i = 0; i < 100; i++) {
      String text =
          String.join("", random.ints(20, 0, pieces.size()).mapToObj(pieces::get).toList());

      RawMessage sent = withSameContent(GivenMime.message(multipart("mixed", "\né" + text)));

      assertThat(GivenMime.text(sent).lines()).allMatch(line -> line.length() <= 76);
    }
  }

  private static RawMessage withSameContent(RawMessage written) throws Exception {
    RawMessage sent = TextParts.inSevenBits(written);
    assertThat(sent.hasAsciiBody()).isTrue();
    assertThat(lastPart(sent)).isEqualTo(lastPart(written));
    return sent;
  }

  private static String lastPart(RawMessage message) throws Exception {
    return MimeTree.parse(message.toBytes()).all().toList().getLast().contentAsLatin1();
  }

  private static String inSevenBits(String message) {
    return GivenMime.text(TextParts.inSevenBits(GivenMime.message(message)));
  }
}
