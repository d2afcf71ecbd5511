package id.kabar.oneserver.command;

import id.kabar.oneserver.ServerFolder;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds what would make the first start fail with an obscure error. Works without a running engine.
 */
final class DockerInstallation {

  private DockerInstallation() {}

  static void warn(Map<String, String> environment) {
    problems(environment.getOrDefault("PATH", ""))
        .forEach(problem -> Terminal.error("warning: %s", problem));
  }

  /** An engine that does not respond is not reported, because `init` does not need one. */
  static void warnWithoutHostNetwork(ServerFolder folder) {
    String info = "docker info -f '{{.ServerVersion}} {{.OperatingSystem}} {{.SecurityOptions}}'";
    try {
      if (folder.hasHostLink()
          && lacksHostNetwork(
              Programs.run(Path.of("/"), List.of("sh", "-c", info), Duration.ofSeconds(30))
                  .output())) {
        Terminal.error(
            "warning: this Docker may give a container no access to this machine's localhost, as with rootless Docker before 29.5, userns-remap and Docker Desktop. In that case, run `docker compose down`, and then empty COMPOSE_PROFILES in .env. Let the database or mail server listen on another address of this machine, and name that address in the settings: docs/guides/one-server.md#without-the-host-link");
      }
    } catch (ServerFailed e) {
      Terminal.error("warning: cannot check Docker: %s", e.getMessage());
    }
  }

  /** Reads the engine's version, operating system and security options. */
  static boolean lacksHostNetwork(String info) {
    return info.contains("Docker Desktop")
        || info.contains("name=userns")
        || (info.contains("name=rootless") && info.matches("(?s)(2[0-8]|29\\.[0-4])\\..*"));
  }

  static List<String> problems(String searchPath) {
    return Stream.of(searchPath.split(File.pathSeparator, -1))
        .map(folder -> Path.of(folder, "docker").toAbsolutePath())
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst()
        .map(DockerInstallation::problemsOf)
        .orElse(
            List.of("docker is not on the PATH. Install Docker Engine with Compose and buildx."));
  }

  private static List<String> problemsOf(Path docker) {
    try {
      if (docker.toRealPath().endsWith("snap")) { // every snap's command links to this launcher
        return List.of(
            "Docker is installed as a snap, which cannot start Kabar's containers because they set no-new-privileges. Replace it with Docker Engine from Docker's own packages.");
      }
      return Stream.of("compose", "buildx")
          .filter(plugin -> !has(docker, plugin))
          .map(
              "`docker %1$s` is missing, and Kabar cannot be built and started without it. Install the package docker-%1$s-plugin, or your distribution's equivalent."
                  ::formatted)
          .toList();
    } catch (IOException | ServerFailed e) {
      return List.of("cannot check Docker: " + e.getMessage());
    }
  }

  private static boolean has(Path docker, String plugin) {
    List<String> command = List.of(docker.toString(), plugin, "version");
    return Programs.run(Path.of("/"), command, Duration.ofSeconds(30)).code() == 0;
  }
}
