package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The required libraries stay in the product; no target for speed or size overrides them. */
class RequiredStackIT {

  @ParameterizedTest
  @CsvSource({
    "order-service, spring-webmvc spring-data-jpa hibernate-core flyway-core postgresql",
    "outbox-relay, spring-webmvc spring-kafka postgresql",
    "notification-service, spring-webmvc spring-kafka flyway-core postgresql",
    "notification-service, resilience4j-circuitbreaker resilience4j-retry",
    "email-stub, wiremock-standalone"
  })
  void serviceIsPackagedWith(String service, String libraries) throws IOException {
    Path jar = jarOf(service);

    assertThat(manifest(jar).getValue(Attributes.Name.CLASS_PATH).split(" "))
        .allSatisfy(library -> assertThat(jar.resolveSibling(library)).isRegularFile())
        .extracting(library -> library.replaceAll("^lib/|-\\d.*", ""))
        .contains(libraries.split(" "));
  }

  /** Kafka's OAUTHBEARER login needs it without declaring it, and released plugins may use it. */
  @ParameterizedTest
  @ValueSource(strings = {"outbox-relay", "notification-service"})
  void serviceKeepsJackson2(String service) throws IOException {
    assertThat(manifest(jarOf(service)).getValue(Attributes.Name.CLASS_PATH))
        .contains("lib/jackson-databind-2.");
  }

  /** Virtual threads can deadlock in Spring Boot's loader for nested jars. */
  @ParameterizedTest
  @ValueSource(strings = {"order-service", "outbox-relay", "notification-service", "email-stub"})
  void serviceStartsWithoutALauncher(String service) throws IOException {
    assertThat(manifest(jarOf(service)).getValue(Attributes.Name.MAIN_CLASS))
        .startsWith("id.kabar.");
  }

  private static Path jarOf(String service) {
    return Script.CHECKOUT.resolve(service, "target", service + ".jar");
  }

  private static Attributes manifest(Path jar) throws IOException {
    try (var file = new JarFile(jar.toFile())) {
      return file.getManifest().getMainAttributes();
    }
  }
}
