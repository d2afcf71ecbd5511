package id.kabar.oneserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ServerFolderIT checks the same lines with Compose. */
class EnvFileTest {

  @ParameterizedTest
  @ValueSource(strings = {"", "plain", "Sari's \"Café\" $5 #1", "a\\n$$b\\", "/opt/東京 2"})
  void readsWhatItWrites(String value) {
    assertThat(EnvFile.parse(EnvFile.line("A", value))).containsExactly(entry("A", value));
  }

  @Test
  void readsTheOwnersSpellings() {
    assertThat(EnvFile.parse("# A=0\r\nexport A = b#c # comment\r\nB='$x \\n' # c\nC=1\nC=\"$$2\""))
        .containsExactly(entry("A", "b#c"), entry("B", "$x \\n"), entry("C", "$2"));
  }

  @Test
  void changesOneVariableAndKeepsTheOtherLines() {
    String text = EnvFile.with(EnvFile.with("# A=old\nA=1\nAB='x'", "A", "2"), "C", "3");

    assertThat(text).isEqualTo("# A=old\nA=2\nAB='x'\nC=3\n");
  }
}
