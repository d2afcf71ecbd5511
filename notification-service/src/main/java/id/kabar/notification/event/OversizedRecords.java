package id.kabar.notification.event;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What is stored of another producer's record that only compression has fitted into Kafka. Any
 * stored record then fits into the dead-letter topic.
 */
public final class OversizedRecords {

  /** Also the room for all headers of a record. */
  static final int KEPT_BYTES = 64 * 1024;

  private OversizedRecords() {}

  public static byte @Nullable [] key(byte @Nullable [] key) {
    return cutAbove(KEPT_BYTES, key);
  }

  public static byte @Nullable [] value(byte @Nullable [] value) {
    return cutAbove(EventJson.MAX_BYTES, value);
  }

  private static byte @Nullable [] cutAbove(int limit, byte @Nullable [] bytes) {
    return bytes != null && bytes.length > limit ? Arrays.copyOf(bytes, KEPT_BYTES) : bytes;
  }
}
