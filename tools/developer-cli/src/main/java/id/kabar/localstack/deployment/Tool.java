package id.kabar.localstack.deployment;

import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A container tool, docker or kubectl, that runs in the checkout.
 *
 * @param command the program and what each of its calls begins with
 */
record Tool(Path folder, List<String> command) {

  Tool with(String... words) {
    return new Tool(folder, line(words));
  }

  /** Returns its output. */
  String run(String... words) {
    return Programs.output(folder, line(words)).strip();
  }

  /** Whether it is installed, succeeds, and prints something. */
  boolean prints(String... words) {
    try {
      return !run(words).isEmpty();
    } catch (ServerFailed notInstalled) {
      return false;
    }
  }

  List<String> line(String... words) {
    return Stream.concat(command.stream(), Arrays.stream(words)).toList();
  }
}
