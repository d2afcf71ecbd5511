package id.kabar.testservers;

import static java.util.stream.Collectors.joining;

import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Names the wait or the server that failed a test, and the logs to read. The exception stays as it
 * is, because {@link TestReports} decides from it whether CI retries the test.
 *
 * @param buildFolder contains the logs
 * @param since logs that have not changed since then belong to an earlier run
 */
record FailureSummary(Path buildFolder, Instant since) {

  /** Enough for two stacks. */
  private static final int MAX_LOGS = 16;

  String of(String testClass, Throwable failure) {
    List<String> lines = new ArrayList<>(causes(testClass, failure));
    String reports = testClass.endsWith("IT") ? "failsafe-reports" : "surefire-reports";
    lines.add("Test output: " + buildFolder.resolve(reports).resolve(testClass + "-output.txt"));
    try {
      ServerLogs.writtenSince(buildFolder, since).stream()
          .limit(MAX_LOGS)
          .forEach(log -> lines.add("Server log: " + log));
    } catch (IOException e) {
      lines.add("Failed to list the server logs in " + buildFolder + ": " + e);
    }
    return String.join("\n", lines).indent(2);
  }

  /** Spring reports a server's failure as the last of many causes. */
  private static List<String> causes(String testClass, Throwable failure) {
    List<String> lines = new ArrayList<>();
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable cause = failure; cause != null && seen.add(cause); cause = cause.getCause()) {
      if (cause instanceof ConditionTimeoutException) {
        lines.add("Wait timed out at " + callers(testClass, cause) + ": " + cause.getMessage());
      } else if (cause instanceof ServerFailed) {
        lines.add("Server failed: " + cause.getMessage());
      }
    }
    return lines;
  }

  /** The line of the wait, which may be in a fixture, and the lines of the test that led to it. */
  private static String callers(String testClass, Throwable timeout) {
    List<StackTraceElement> frames =
        Arrays.stream(timeout.getStackTrace())
            .dropWhile(frame -> !frame.getClassName().startsWith("id.kabar."))
            .toList();
    return Stream.concat(
            frames.stream().limit(1),
            frames.stream().skip(1).filter(frame -> frame.getClassName().equals(testClass)))
        .map(frame -> frame.getFileName() + ":" + frame.getLineNumber())
        .collect(joining(", called from "));
  }
}
