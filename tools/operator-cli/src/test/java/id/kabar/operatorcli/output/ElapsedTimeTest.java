package id.kabar.operatorcli.output;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.serviceclient.Polling;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ElapsedTimeTest {

  @Test
  void isShownDuringTheWorkAndClearedAfterIt() {
    var screen = new StringWriter();

    boolean shown =
        Terminal.showingTime(
            new PrintWriter(screen),
            "Erasing",
            () ->
                Polling.until(
                    Duration.ofSeconds(30),
                    Duration.ofMillis(5),
                    () -> screen.toString().endsWith(" s")));

    assertThat(shown).isTrue();
    assertThat(screen.toString()).matches("(\rErasing: \\d+ s)+\r +\r");
  }
}
