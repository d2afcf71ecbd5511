package id.kabar.oneserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
class BaseImagesTest {

  @TempDir private Path folder;

  @Test
  void pullsEachBaseImageOnceAndWaitsForASlowDownload() throws IOException {
    assertThat(callsOf("echo Pulling; case $2 in postgres:*) sleep 3.5 ;; esac"))
        .map(call -> call.replaceAll("[\\d.]+", "N"))
        .containsExactly(
            "pull postgres:N-alpine",
            "pull apache/kafka:N",
            "pull eclipse-temurin:N-jdk",
            "pull eclipse-temurin:N-jre");
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit 1", "exec sleep 60"})
  void unreachableOrSilentRegistryIsTriedOnce(String script) throws IOException {
    assertThat(callsOf(script)).hasSize(1);
  }

  private List<String> callsOf(String script) throws IOException {
    Path docker =
        Files.writeString(
            folder.resolve("docker"), "#!/bin/sh\necho \"$*\" >>\"$0.calls\"\n" + script);
    Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
    new BaseImages(docker.toString(), Duration.ofSeconds(3)).pull(Release.running());
    return Files.readAllLines(folder.resolve("docker.calls"));
  }
}
