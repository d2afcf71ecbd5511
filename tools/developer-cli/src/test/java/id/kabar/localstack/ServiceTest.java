package id.kabar.localstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where services listen, as the README lists it. */
class ServiceTest {

  @ParameterizedTest
  @CsvSource({
    "postgres, [15432]",
    "kafka, '[19092, 19093]'",
    "email-stub, [8089]",
    "order-service, '[8080, 9080]'",
    "outbox-relay#1, [9081]",
    "outbox-relay#2, [9181]",
    "outbox-relay#3, [9182]",
    "notification-service#1, [9082]",
    "notification-service#2, [9282]",
    "notification-service#3, [9283]"
  })
  void portsAreTheDocumentedOnes(String instance, String ports) {
    InstanceName name = InstanceName.parse(instance);

    assertThat(name.service().ports(name.number())).hasToString(ports);
  }

  @Test
  void noTwoInstancesShareAPort() {
    assertThat(
            Stream.of(Service.values())
                .flatMap(
                    service ->
                        IntStream.rangeClosed(1, service.scalable() ? InstanceName.MOST : 1)
                            .mapToObj(service::ports))
                .flatMap(List::stream))
        .doesNotHaveDuplicates();
  }
}
