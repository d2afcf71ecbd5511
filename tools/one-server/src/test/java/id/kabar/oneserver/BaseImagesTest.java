package id.kabar.oneserver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class BaseImagesTest {

  private static final Duration SHORT = Duration.ofSeconds(3);
  private static final Duration NOT_REACHED = Duration.ofMinutes(1);

  @TempDir private Path folder;

  @Test
  void pullsEachBaseImageOnce() throws IOException {
    assertThat(callsOf("echo Pulling", NOT_REACHED))
        .map(call -> call.replaceAll("[\\d.]+", "N"))
        .containsExactly(
            "pull postgres:N-alpine",
            "pull apache/kafka:N",
            "pull eclipse-temurin:N-jdk",
            "pull eclipse-temurin:N-jre");
  }

  @Test
  void unreachableRegistryIsTriedOnce() throws IOException {
    assertThat(callsOf("exit 1", NOT_REACHED)).hasSize(1);
  }

  @Test
  @Tag("slow")
  void downloadMayOutlastTheResponseTimeout() throws IOException {
    assertThat(callsOf("echo Pulling; case $2 in postgres:*) sleep 3.5 ;; esac", SHORT)).hasSize(4);
  }

  @Test
  @Tag("slow")
  void silentRegistryIsTriedOnce() throws IOException {
    assertThat(callsOf("exec sleep 600", SHORT)).hasSize(1);
  }

  private List<String> callsOf(String script, Duration responseTimeout) throws IOException {
    Path docker =
        Files.writeString(
            folder.resolve("docker"), "#!/bin/sh\necho \"$*\" >>\"$0.calls\"\n" + script);
    Files.setPosixFilePermissions(docker, PosixFilePermissions.fromString("rwx------"));
    new BaseImages(docker.toString(), responseTimeout).pull(Release.running());
    return Files.readAllLines(folder.resolve("docker.calls"));
  }
}
