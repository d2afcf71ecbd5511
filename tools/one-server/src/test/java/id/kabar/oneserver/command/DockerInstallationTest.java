package id.kabar.oneserver.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DockerInstallationTest {

  @TempDir private Path folder;

  @Test
  void namesDockerUntilItIsInstalled() throws IOException {
    assertThat(problems()).singleElement().asString().contains("not on the PATH");
    install("docker", "true");
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"buildx", "compose"})
  void namesAMissingPlugin(String plugin) throws IOException {
    install("docker", "test $1 != " + plugin);

    assertThat(problems()).singleElement().asString().contains("docker-" + plugin + "-plugin");
  }

  @Test
  void namesTheSnap() throws IOException {
    Files.createSymbolicLink(folder.resolve("docker"), install("snap", "true"));

    assertThat(problems()).singleElement().asString().contains("as a snap");
  }

  private List<String> problems() {
    return DockerInstallation.problems(folder.resolve("missing") + ":" + folder);
  }

  private Path install(String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script);
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
