package id.kabar.benchmarks.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class EarlierVersionTest {

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"kabar/%s/target, kabar", "kabar/services, kabar", "kabar/services, kabar.tar.gz"})
  void copiesTheServicesOfACheckoutOrRelease(String layout, String given) throws IOException {
    for (String service : List.of("order-service", "outbox-relay", "notification-service")) {
      Path jars = Files.createDirectories(folder.resolve(layout.formatted(service)));
      Files.writeString(jars.resolve(service + ".jar"), service);
    }
    Files.createDirectory(folder.resolve("kabar/docker"));
    Files.copy(Path.of("../../docker/java.options"), folder.resolve("kabar/docker/java.options"));
    Programs.run(folder, List.of("tar", "-czf", "kabar.tar.gz", "kabar"));
    Path copies = folder.resolve("copies");

    assertThat(new EarlierVersion(folder.resolve(given)).copyTo(copies))
        .hasSize(3)
        .allSatisfy((service, jar) -> assertThat(jar).startsWith(copies).hasContent(service));
    assertThat(ImageOptions.of(copies)).contains("-XX:+ExitOnOutOfMemoryError");
  }

  @Test
  void rejectsACheckoutThatIsNotBuilt() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new EarlierVersion(folder))
        .withMessageContaining("./mvnw package");
  }
}
