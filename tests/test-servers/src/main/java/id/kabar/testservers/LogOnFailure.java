package id.kabar.testservers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.time.Instant;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Shows the latest output and a {@link FailureSummary} when a test fails. Maven writes all output
 * of tests, including the logs of the services in their JVM, to {@code
 * target/*-reports/CLASS-output.txt}.
 */
public final class LogOnFailure implements TestExecutionListener {

  /** Bypasses Maven's redirection, which replaces {@link System#err}. */
  static final PrintStream CONSOLE =
      new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);

  private final RecentOutput output = new RecentOutput(System.out, 200);
  private final FailureSummary summary = new FailureSummary(ServerLogs.BUILD_FOLDER, Instant.now());

  @Override
  public void testPlanExecutionStarted(TestPlan plan) {
    System.setOut(new PrintStream(output, true, UTF_8));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (result.getStatus() != TestExecutionResult.Status.FAILED) {
      return;
    }
    String recent = output.drain();
    if (!recent.isEmpty()) {
      CONSOLE.println("The last output before " + test.getDisplayName() + " failed:\n" + recent);
    }
    result
        .getThrowable()
        .map(failure -> summary.of(topLevelClass(test), failure))
        .ifPresent(text -> CONSOLE.println(test.getDisplayName() + " failed:\n" + text));
  }

  private static String topLevelClass(TestIdentifier test) {
    return test.getUniqueIdObject().getSegments().stream()
        .filter(segment -> segment.getType().startsWith("class"))
        .map(UniqueId.Segment::getValue)
        .findFirst()
        .orElse("*");
  }
}
