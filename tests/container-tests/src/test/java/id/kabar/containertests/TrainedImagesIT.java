package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.serviceclient.Programs;
import id.kabar.testservers.OnlyInProof;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A failed training does not fail the build, so only these tests detect that it stopped working.
 */
@Tag("slow")
@OnlyInProof(name = "training")
class TrainedImagesIT {

  private static final String IMAGE = "kabar-test/trained";

  /** The largest trained image has about 346 MB, and its size varies with the JDK's build. */
  private static final long LARGEST = 370_000_000;

  @BeforeAll
  static void requireEngine() {
    Docker.requireEngine();
  }

  @ParameterizedTest
  @CsvSource({
    "startup, order-service, org.springframework.boot.SpringApplication",
    "startup, outbox-relay, org.springframework.boot.SpringApplication",
    "startup, notification-service, org.springframework.boot.SpringApplication",
    "requests, order-service, org.apache.coyote.http11.Http11Processor",
    "requests, outbox-relay, org.apache.kafka.clients.producer.internals.ProducerBatch",
    "requests, notification-service, org.apache.kafka.clients.consumer.internals.CompletedFetch",
  })
  void startsFromACacheWithTheClassesOfItsTraining(String training, String name, String usedClass) {
    Programs.Result build = Docker.tryToBuild(name, IMAGE, "AOT_TRAINING=" + training);
    assertThat(build.code()).as(build.errors()).isZero();
    try {
      for (String compiler : List.of("", "-XX:Flags=quick-compiler.flags")) {
        Programs.Result cached =
            Docker.tryToRun(
                "run",
                "--rm",
                "--env=JDK_JAVA_OPTIONS=" + compiler,
                // AOTMode=on fails if the cache is unusable
                "--env=JAVA_TOOL_OPTIONS=-XX:AOTMode=on -XX:+PrintSharedArchiveAndExit",
                IMAGE);

        assertThat(cached.code())
            .as("the start with '%s', after this build:%n%s", compiler, build.errors())
            .isZero();
        assertThat(cached.output().lines().filter(line -> line.contains(" " + usedClass + " ")))
            .as("%s in the cache of this build:%n%s", usedClass, build.errors())
            .isNotEmpty();
      }
      assertThat(Long.parseLong(Docker.inspect(IMAGE, "{{.Size}}"))).isLessThanOrEqualTo(LARGEST);
    } finally {
      Docker.run("image", "rm", IMAGE);
    }
  }
}
