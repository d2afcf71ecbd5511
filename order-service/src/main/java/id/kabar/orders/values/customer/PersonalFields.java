package id.kabar.orders.values.customer;

import java.util.List;

/**
 * The JSON fields of events and responses that erasure removes and that can be kept out of Kafka.
 */
public final class PersonalFields {

  /** Required in every event, so it is replaced with a placeholder. */
  public static final String ADDRESS = "customerEmail";

  /** Optional, so they are removed. */
  public static final List<String> OPTIONAL =
      List.of(
          "customerName",
          "items",
          "lines",
          "adjustments",
          "data",
          "details",
          "reason",
          "carrier",
          "trackingNumber",
          "trackingUrl",
          // Only erased. Attachments adds it to every event, because an unknown outcome shows it.
          "messageId");

  private PersonalFields() {}
}
