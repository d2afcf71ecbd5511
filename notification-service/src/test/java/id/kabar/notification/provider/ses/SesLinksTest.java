package id.kabar.notification.provider.ses;

import static id.kabar.notification.provider.GivenMime.multipart;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.GivenMime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SesLinksTest {

  private static final String HTML = "Content-Type: text/html\n\n<a href=x>";

  @ParameterizedTest
  @CsvSource({
    "8bit, <a href=é>, <a ses:no-track href=é>",
    "quoted-printable, '<=\na href=3D=E9>', <a ses:no-track href=3D=E9>",
    "base64, 'PGEgaHJlZj14Pg==\n', 'PGEgc2VzOm5vLXRyYWNrIGhyZWY9eD4=\n'"
  })
  void changesOnlyTheHtmlBodyInItsOwnEncoding(String encoding, String written, String marked) {
    String message =
        multipart(
                "mixed",
                multipart(
                    "alternative",
                    "\n<a text",
                    "Content-Type: text/html\nContent-Transfer-Encoding: "
                        + encoding
                        + "\n\n"
                        + written),
                "Content-Disposition: attachment\n" + HTML)
            + "epilogue\n";

    assertThat(untracked(message)).isEqualTo(message.replace(written, marked));
  }

  @Test
  void makesNoLineTooLong() {
    assertThat(untracked(HTML + "<a href=x>".repeat(98)).lines())
        .allMatch(line -> line.length() <= 998)
        .filteredOn(line -> line.startsWith("ses:no-track "))
        .hasSize(99);
  }

  @Test
  void leavesASignedMessageUnchanged() {
    for (String signed :
        List.of(multipart("signed", HTML, "\nAA"), "DKIM-Signature: v=1\n" + HTML + "\n")) {
      assertThat(untracked(signed)).isEqualTo(signed);
    }
  }

  private static String untracked(String message) {
    return GivenMime.text(SesLinks.untracked(GivenMime.message(message)));
  }
}
