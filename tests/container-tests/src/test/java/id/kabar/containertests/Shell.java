package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.serviceclient.Programs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a user's commands in the checkout, without a build.
 *
 * @param variables each as NAME=VALUE; they select the deployment
 */
record Shell(List<String> variables) {

  private static final Duration TIMEOUT = Duration.ofMinutes(40); // for chaos/all

  /** Returns the output of a command that must succeed. */
  String run(String command) {
    Programs.Result result = tryToRun(command);
    assertThat(result.code()).as("%s%n%s", command, result.text()).isZero();
    return result.output();
  }

  Programs.Result tryToRun(String command) {
    return Programs.run(Checkout.ROOT, line(command), TIMEOUT);
  }

  List<String> line(String command) {
    List<String> line = new ArrayList<>(List.of("env", "KABAR_BUILD=no"));
    line.addAll(variables);
    line.addAll(List.of("sh", "-c", command));
    return line;
  }
}
