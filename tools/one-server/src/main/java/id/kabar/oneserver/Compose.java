package id.kabar.oneserver;

import id.kabar.operatorcli.output.ChildOutput;
import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;

/** Runs {@code docker compose} without a time limit. Its progress and errors go to the user. */
interface Compose {

  /** Returns the exit code. */
  int run(ServerFolder folder, Redirect input, Redirect output, String... arguments);

  default HostNetworks networks() {
    return HostNetworks.read();
  }

  /** Whether a container of this Compose project runs on this machine. */
  default boolean isRunning(String project) {
    String label = "--filter=label=com.docker.compose.project=" + project;
    return !Programs.output("docker", "ps", "--quiet", label).isBlank();
  }

  static Compose docker() {
    return (folder, input, output, arguments) -> {
      try {
        return ChildOutput.run(
            folder.composeProcess(arguments).redirectInput(input).redirectOutput(output));
      } catch (IOException e) {
        throw new ServerFailed(
            "Cannot run docker: %s. Install it, or add its folder to PATH."
                .formatted(e.getMessage()),
            e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ServerFailed("Interrupted while waiting for docker compose.", e);
      }
    };
  }
}
