package id.kabar.localstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.localstack.servers.Java;
import id.kabar.localstack.servers.KafkaServer;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassRecordingTest {

  private static final String PROGRAM = "org.postgresql.util.PGJDBCMain";

  @TempDir Path home;
  private StartupCache cache;
  private ClassRecording recording;
  private List<String> recordingOptions;

  @BeforeEach
  void beginRecording() {
    String driver =
        KafkaServer.libraries().stream()
            .filter(jar -> jar.matches(".*/postgresql-[^/]*"))
            .findFirst()
            .orElseThrow();
    cache = new StartupCache(home.resolve("a build"), driver);
    recording = new ClassRecording(home, Service.EMAIL_STUB);
    recordingOptions = recording.begin(cache, true);
  }

  @Test
  @Tag("slow")
  void nextStartLoadsTheRecordedClassesFromTheCache() {
    assertThat(classesLoadedWith(recordingOptions)).contains(PROGRAM + " source: file:");

    ClassRecording.createCaches(List.of(recording));

    assertThat(classesLoadedWith(cache.optionsToUse()))
        .contains(PROGRAM + " source: shared objects file");
    assertThat(recording.begin(cache, true)).isEmpty();
  }

  @Test
  @Tag("slow")
  void newCacheReplacesThoseOfEarlierBuilds() throws IOException {
    Path earlier = Files.createDirectory(home.resolve("an earlier build"));
    Files.createFile(earlier.resolve("startup-" + Runtime.version() + ".jsa"));
    Files.createFile(earlier.resolve("service.jar"));
    classesLoadedWith(recordingOptions);

    ClassRecording.createCaches(List.of(recording));

    assertThat(earlier.toFile().list()).containsExactly("service.jar");
    assertThat(cache.exists()).isTrue();
  }

  @Test
  @Tag("slow")
  void missingClassListLeavesNoCache() {
    assertThatThrownBy(() -> ClassRecording.createCaches(List.of(recording)))
        .hasMessageStartingWith("Failed to create " + cache.folder());
    assertThat(cache.optionsToUse()).isEmpty();
  }

  @Test
  void restartDiscardsTheRecordingOfTheEarlierProcess() {
    assertThat(recording.exists()).isTrue();

    assertThat(recording.begin(cache, false)).isEmpty();

    assertThat(recording.exists()).isFalse();
  }

  @Test
  void cleanedBuildGetsNoCache() throws IOException {
    Files.delete(cache.folder());

    ClassRecording.createCaches(List.of(recording));

    assertThat(home).isEmptyDirectory();
  }

  private String classesLoadedWith(List<String> options) {
    List<String> command = new ArrayList<>(Java.quickCommand("-Xmx256m", "-Xlog:class+load"));
    command.addAll(options);
    command.addAll(List.of("-cp", cache.classPath(), PROGRAM));
    return Programs.run(command).output(); // the program prints its version and exits with 1
  }
}
