package id.kabar.orders.operations.feed;

import java.util.Map;

/**
 * The Kafka record of an event, rebuilt from its order.
 *
 * @param value the JSON document as text
 */
record FeedRecord(String value, Map<String, String> headers) {

  /** Omits the value, which contains customer data. */
  @Override
  public String toString() {
    return "FeedRecord" + headers;
  }
}
