package id.kabar.notification.recovery.reconciliation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** The Kafka record of an event, as order-service rebuilds it. */
record FeedRecord(String value, Map<String, String> headers) {

  byte[] bytes() {
    return value.getBytes(UTF_8);
  }

  Headers kafkaHeaders() {
    Headers result = new RecordHeaders();
    headers.forEach((name, text) -> result.add(name, text.getBytes(UTF_8)));
    return result;
  }

  /** Omits the value, which contains customer data. */
  @Override
  public String toString() {
    return "FeedRecord" + headers;
  }
}
