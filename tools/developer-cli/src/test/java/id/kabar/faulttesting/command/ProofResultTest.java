package id.kabar.faulttesting.command;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.faulttesting.command.ProofResult.Status;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProofResultTest {

  @ParameterizedTest
  @CsvSource({"0, 0, PASS", "0, 1, PASS", "0, 2, SKIPPED", "1, 0, FAIL", "1, 2, FAIL"})
  void namesEachOmissionOnceWhateverTheStatus(int exitCode, int skippedTests, Status status) {
    String log = "SKIPPED: clocks\nSKIPPED: disks\nSKIPPED: clocks\n" + twoTests(skippedTests);

    assertThat(ProofResult.of(exitCode, log, true))
        .isEqualTo(new ProofResult(status, List.of("clocks", "disks")));
  }

  @Test
  void failsIfEveryTestWasSkippedWithoutAReason() {
    assertThat(ProofResult.of(0, twoTests(2), true).status()).isEqualTo(Status.FAIL);
  }

  @Test
  void findsTheMarkedFigures() {
    assertThat(ProofResult.figuresIn("[INFO] no FIGURE: a\nFIGURE: heap 90\n"))
        .containsExactly("heap 90");
  }

  @Test
  void soakPassesWithoutTests() {
    assertThat(ProofResult.of(0, "", false).status()).isEqualTo(Status.PASS);
  }

  private static String twoTests(int skipped) {
    return "[INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: %s, Time elapsed: 1 s"
        .formatted(skipped);
  }
}
