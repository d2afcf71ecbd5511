package id.kabar.orders.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.support.digest.Sha256;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Derives event ids from what the shop reported. If the database loses a transaction in a failover
 * and the shop repeats its request, the event gets the same id, and the consumer drops it as a
 * duplicate. Changing a derivation would defeat that across an upgrade.
 */
public final class EventIds {

  private EventIds() {}

  /** A version 7 UUID with the timestamp of the order's id. */
  public static UUID ofOrder(UUID orderId, String event) {
    return new UUID(
        orderId.getMostSignificantBits(), named(orderId, event).getLeastSignificantBits());
  }

  /** A name-based version 8 UUID (RFC 9562) from SHA-256. No name may contain a line break. */
  public static UUID named(UUID namespace, String... names) {
    ByteBuffer hash = ByteBuffer.wrap(sha256(namespace + "\n" + String.join("\n", names)));
    return new UUID(
        (hash.getLong() & ~0xf000L) | 0x8000L, (hash.getLong() & (-1L >>> 2)) | Long.MIN_VALUE);
  }

  private static byte[] sha256(String text) {
    return Sha256.newDigest().digest(text.getBytes(UTF_8));
  }
}
