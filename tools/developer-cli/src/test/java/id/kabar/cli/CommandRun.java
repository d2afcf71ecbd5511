package id.kabar.cli;

import id.kabar.oneserver.cli.EntryPoint;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/** One kabar command, run in this JVM, and its output. */
record CommandRun(int code, String output, String errors) {

  static CommandRun kabar(Path data, int portOffset, String... words) {
    List<String> arguments = new ArrayList<>(List.of("--data", data.toString()));
    arguments.addAll(List.of("--port-offset", Integer.toString(portOffset)));
    arguments.addAll(List.of(words));
    return kabar(Map.of(), arguments.toArray(String[]::new));
  }

  static CommandRun kabar(Map<String, String> environment, String... words) {
    return of((IntSupplier) () -> Kabar.commandLine(environment).execute(words));
  }

  /** Runs a command as its process does, with a standard output that rejects every write. */
  static CommandRun withoutOutput(Path data, String... words) {
    return of(
        (IntSupplier)
            () -> {
              System.out.close();
              return EntryPoint.run(
                  Kabar.commandLine(Map.of("KABAR_DATA", data.toString())), words);
            });
  }

  /** What is printed while something runs. */
  static CommandRun of(Runnable command) {
    IntSupplier succeeds =
        () -> {
          command.run();
          return 0;
        };
    return of(succeeds);
  }

  private static CommandRun of(IntSupplier command) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    try {
      System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
      System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
      int code = command.getAsInt();
      return new CommandRun(
          code, output.toString(StandardCharsets.UTF_8), errors.toString(StandardCharsets.UTF_8));
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }
}
