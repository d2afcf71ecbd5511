package id.kabar.testservers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BrowserIT {

  @Test
  void closingItEndsAllItsProcesses() {
    List<ProcessHandle> processes;
    try (var _ = Browser.start()) {
      processes = ProcessHandle.current().descendants().filter(BrowserIT::isBrowser).toList();
    }

    assertThat(processes).hasSizeGreaterThan(1);
    await("the browser has ended").until(() -> processes.stream().noneMatch(BrowserIT::isBrowser));
  }

  /** A process that has ended has no command, even if its parent has not reaped it yet. */
  private static boolean isBrowser(ProcessHandle process) {
    return process.info().command().orElse("").contains("chrom");
  }
}
