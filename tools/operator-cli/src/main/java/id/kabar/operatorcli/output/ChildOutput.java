package id.kabar.operatorcli.output;

import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Shows the output of another program. Unless it goes to a terminal, it passes through this
 * process, so that a closed pipe or a full disk does not interrupt the program's work.
 */
public final class ChildOutput {

  /** A process that the program has left running may keep its output open. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

  private ChildOutput() {}

  /** Shows its standard error and any inherited output, and returns its exit code. */
  public static int run(ProcessBuilder program) throws IOException, InterruptedException {
    if (Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()) {
      return program.redirectError(Redirect.INHERIT).start().waitFor();
    }
    if (program.redirectOutput().equals(Redirect.INHERIT)) {
      program.redirectOutput(Redirect.PIPE);
    }
    Process process = program.redirectError(Redirect.PIPE).start();
    List<Thread> copies =
        List.of(
            copy(process.getInputStream(), System.out), copy(process.getErrorStream(), System.err));
    int code = process.waitFor();
    for (Thread copy : copies) {
      copy.join(DRAIN_TIMEOUT);
    }
    return code;
  }

  private static Thread copy(InputStream from, PrintStream to) {
    return Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              try {
                from.transferTo(to);
                to.flush();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
  }
}
