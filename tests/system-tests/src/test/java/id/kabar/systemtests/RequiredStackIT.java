package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
    try (var jar =
        new ZipFile(Script.CHECKOUT.resolve(service, "target", service + ".jar").toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".jar")))
          .map(name -> name.replaceAll("^BOOT-INF/lib/|-\\d.*", ""))
          .contains(libraries.split(" "));
    }
  }
}
