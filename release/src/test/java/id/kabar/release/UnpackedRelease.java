package id.kabar.release;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Java;
import id.kabar.serviceclient.Programs;
import id.kabar.testservers.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The release archive in a folder, and the shell of a server's owner who uses it. */
record UnpackedRelease(Path root) {

  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  private static @Nullable UnpackedRelease shared;

  static void requireDocker() {
    if (!Programs.isInstalled("docker") || Programs.run(List.of("docker", "info")).code() != 0) {
      throw ExternalProgram.missing("no Docker engine is running");
    }
  }

  /** For tests that do not change it. Docker would copy the jars of each further folder. */
  static synchronized UnpackedRelease shared() throws IOException {
    if (shared == null) {
      Path folder = Files.createTempDirectory("kabar-release");
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> Programs.run(List.of("rm", "-rf", folder.toString()))));
      shared = in(folder.resolve("release"));
    }
    return shared;
  }

  /** Its containers use {@link Java#QUICK_START}, because they start often and send few emails. */
  static UnpackedRelease in(Path folder) throws IOException {
    Path root = Files.createDirectories(folder).toRealPath();
    Programs.output(
        root, List.of("tar", "xzf", System.getProperty("ARCHIVE"), "--strip-components=1"));
    // Docker takes a file of the same path, size and time for the one that an earlier run has sent.
    String ownJars = "services/*.jar services/lib/*-" + System.getProperty("VERSION") + ".jar";
    Programs.output(root, List.of("sh", "-c", "touch " + ownJars));
    var release = new UnpackedRelease(root);
    String environment = "\n    environment:\n";
    release.replace(
        "compose.base.yaml",
        environment,
        environment + "      JAVA_TOOL_OPTIONS: " + Java.QUICK_START_OPTIONS + "\n");
    return release;
  }

  void replace(String file, String text, String replacement) throws IOException {
    String content = Files.readString(root.resolve(file));
    assertThat(content).contains(text);
    Files.writeString(root.resolve(file), content.replace(text, replacement));
  }

  /** Runs a script that must succeed, and returns its output. */
  String sh(Path folder, String script) {
    Programs.Result result = run(folder, script);
    assertThat(result.code()).as("%s%n%s", script, result.text()).isZero();
    return result.output();
  }

  /**
   * Returns a script that runs a command on a pseudo-terminal, and copies its screen to a file.
   *
   * @param keys a script that prints what the owner types
   */
  static String onTerminal(String command, String keys, Path screen) {
    // A build that runs in the background ignores SIGINT, and Ctrl-C would inherit that.
    return "{ %s; } | env --default-signal=INT %s --quiet --flush --return --command %s '%s'"
        .formatted(keys, ExternalProgram.require("script"), Programs.quoted(command), screen);
  }

  /** With this release on the PATH, a strict umask and no terminal. */
  Programs.Result run(Path folder, String script) {
    Programs.Result result =
        Programs.run(
            folder,
            List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "XDG_CACHE_HOME=" + root.resolveSibling("cache"),
                "PATH=" + root.resolve("bin") + ":" + System.getenv("PATH"),
                "MAILPIT=" + ExternalProgram.require("mailpit"),
                "sh",
                "-euc",
                "umask 077\n" + script),
            TIMEOUT);
    System.out.printf("%s $ %s%n%s%n", Instant.now(), script, result.text());
    return result;
  }

  void removeContainersAndImages(Path server) {
    if (Files.exists(server.resolve("order-service.env"))) {
      sh(
          server,
          """
          docker compose down --volumes --timeout 0
          project=$(sed -n 's/^COMPOSE_PROJECT_NAME=//p' .env)
          for image in $(docker image ls --format '{{.Repository}}:{{.Tag}}' "$project/*"); do docker image rm "$image"; done
          """);
    }
  }
}
