package id.kabar.notification.provider.ses;

import static id.kabar.notification.provider.GivenMime.multipart;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.GivenMime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SesLinksTest {

  private static final String HTML = "Content-Type: text/html\n\n<a href=http://a.b>";

  @ParameterizedTest
  @CsvSource({
    "8bit, <a href=http://é.b>, <a ses:no-track href=http://é.b>",
    "quoted-printable, '<=\na href=3Dhttp://=E9.b>', <a ses:no-track href=3Dhttp://=E9.b>",
    "base64, 'PGEgaHJlZj1odHRwOi8vYS5iPg==\n', 'PGEgc2VzOm5vLXRyYWNrIGhyZWY9aHR0cDovL2EuYj4=\n'"
  })
  void changesOnlyTheHtmlBodyInItsOwnEncoding(String encoding, String written, String marked) {
    String message =
        multipart(
                "mixed",
                multipart(
                    "alternative",
                    "\n<a href=http://text>",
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
    assertThat(untracked(HTML + "<a href=http://a.b>".repeat(50)).lines())
        .allMatch(line -> line.length() <= 998)
        .filteredOn(line -> line.startsWith("ses:no-track "))
        .hasSize(51);
  }

  @Test
  void marksNoTagThatIsTooShortForALink() {
    String tags = "Content-Type: text/html\n\n" + "<a ".repeat(100) + "\n";

    assertThat(untracked(tags)).isEqualTo(tags);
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
