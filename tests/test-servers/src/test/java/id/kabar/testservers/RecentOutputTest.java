package id.kabar.testservers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

class RecentOutputTest {

  @Test
  void passesEverythingOnAndReturnsTheLastLinesOnce() {
    var file = new ByteArrayOutputStream();
    var recent = new RecentOutput(file, 2);

    new PrintStream(recent, true, UTF_8).print("one\ntwo\ncafé\n");

    assertThat(file.toString(UTF_8)).isEqualTo("one\ntwo\ncafé\n");
    assertThat(recent.drain()).isEqualTo("two\ncafé\n");
    assertThat(recent.drain()).isEmpty();
  }
}
