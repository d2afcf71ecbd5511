package id.kabar.notification;

import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.junit5.WireMockExtension;
import java.time.Duration;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.postgresql.PostgreSQLContainer;

/** Read this first: an event that Kafka delivers twice causes one email. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "email.timeout=10s")
@Testcontainers(disabledWithoutDocker = true)
@DisabledIfSystemProperty(named = "kabar.test-servers", matches = "embedded")
@DirtiesContext
@Tag("slow")
class NotificationServiceTestcontainersIT {

  @Container @ServiceConnection
  static final PostgreSQLContainer postgres = new PostgreSQLContainer("postgres:18-alpine");

  @Container @ServiceConnection
  static final KafkaContainer kafka = new KafkaContainer("apache/kafka:4.2.2");

  @RegisterExtension
  static final WireMockExtension provider =
      WireMockExtension.newInstance()
          .options(options().dynamicPort().bindAddress("127.0.0.1"))
          .build();

  @DynamicPropertySource
  static void urls(DynamicPropertyRegistry settings) {
    settings.add("email.url", provider::baseUrl);
    settings.add("notification.orders.url", new GivenOrders()::url);
  }

  @Test
  void sendsOneEmailPerEvent(@Autowired KafkaTemplate<byte[], byte[]> topics) {
    provider.stubFor(post("/v1/messages").willReturn(okJson("{\"id\": \"message-1\"}")));
    String duplicated = UUID.randomUUID().toString();
    String last = UUID.randomUUID().toString();

    topics.send(orderPaid(duplicated)).join();
    topics.send(orderPaid(duplicated)).join();
    topics.send(orderPaid(last)).join();

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(provider.getAllServeEvents())
                    .extracting(call -> call.getRequest().getHeader("Idempotency-Key"))
                    .containsExactlyInAnyOrder(duplicated, last));
  }

  private static ProducerRecord<byte[], byte[]> orderPaid(String id) {
    String event =
        """
        {"eventId": "%s", "orderId": "%<s", "customerEmail": "sari@example.com",
         "totalAmount": 15000000, "currency": "IDR", "paidAt": "2026-11-30T10:15:30Z"}
        """
            .formatted(id);
    var record = new ProducerRecord<>("order.paid", 0, id.getBytes(UTF_8), event.getBytes(UTF_8));
    record.headers().add("ce_type", "id.kabar.OrderPaid.v1".getBytes(UTF_8));
    return record;
  }
}
