package id.kabar.faulttesting.command;

import java.util.List;
import java.util.regex.Pattern;

/**
 * What a proof has shown, according to its exit code and its log.
 *
 * @param skipped the reason for each test or kind of fault that this machine could not run
 */
record ProofResult(Status status, List<String> skipped) {

  enum Status {
    PASS,
    FAIL,
    SKIPPED
  }

  /** Matches the result of a test class that was not skipped entirely. */
  private static final Pattern TESTED =
      Pattern.compile("Tests run: (\\d+), .*Skipped: (?!\\1,)\\d+, Time elapsed");

  /** Tests and chaos runs mark each omission with this prefix. */
  private static final Pattern OMISSION = Pattern.compile("(?m)^SKIPPED: (.*)$");

  private static final Pattern FIGURE = Pattern.compile("(?m)^FIGURE: (.*)$");

  /** The measurements that the tests have marked for the summary. */
  static List<String> figuresIn(String log) {
    return FIGURE.matcher(log).results().map(line -> line.group(1)).toList();
  }

  static ProofResult of(int exitCode, String log, boolean hasTests) {
    List<String> skipped =
        OMISSION.matcher(log).results().map(line -> line.group(1)).distinct().toList();
    if (exitCode != 0) {
      return new ProofResult(Status.FAIL, skipped);
    }
    if (!hasTests || TESTED.matcher(log).find()) {
      return new ProofResult(Status.PASS, skipped);
    }
    // Tests that were not found, or all skipped without a reason, have shown nothing.
    return new ProofResult(skipped.isEmpty() ? Status.FAIL : Status.SKIPPED, skipped);
  }
}
