package id.kabar.containertests;

import id.kabar.localstack.servers.Programs;
import id.kabar.testservers.ExternalProgram;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** The Docker engine of this machine, by its command line. */
final class Docker {

  private static final boolean ANSWERS =
      Programs.isInstalled("docker") && tryToRun("version").code() == 0;

  private Docker() {}

  static void assumeItAnswers() {
    String servers = System.getProperty("kabar.test-servers", "");
    Assumptions.assumeFalse(servers.equals("embedded"), "-Dkabar.test-servers=embedded is set");
    if (!ANSWERS) {
      throw ExternalProgram.missing("no Docker engine is running");
    }
  }

  /** Builds every image of compose.yaml that is not up to date. */
  static void buildImages() {
    run("compose", "build", "--quiet");
  }

  static String run(String... arguments) {
    return Checkout.run(command(arguments));
  }

  /** How a command ends that may fail. */
  static Programs.Result tryToRun(String... arguments) {
    return Programs.run(Checkout.ROOT, command(arguments));
  }

  private static List<String> command(String... arguments) {
    return Stream.concat(Stream.of("docker"), Stream.of(arguments)).toList();
  }

  /** A field of what the engine knows about an image or a container, as a Go template. */
  static String inspect(String what, String template) {
    return run("inspect", "--format", template, what);
  }

  /** Where a port of a container is published on this machine. */
  static int publishedPort(String container, int port) {
    String address = run("port", container, port + "/tcp").lines().findFirst().orElseThrow();
    return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
  }
}
