package id.kabar.notification.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A record's headers, and how the database keeps them: {@code [["name", "base64"], …]}. */
public final class StoredHeaders {

  public static final String TYPE = "ce_type";

  /** Replaces {@link #TYPE} on the shop's copy, in the format of 0.2.0 and later. */
  public static final String COPY_TYPE = "kabar-copy-type";

  private static final int ROOM_FOR_TYPE = 1024;

  private StoredHeaders() {}

  /** Returns the event type of a queued or dead-lettered email; empty if it has none. */
  public static String type(Headers headers) {
    String type = text(headers, TYPE);
    return type != null ? type : Objects.requireNonNullElse(text(headers, COPY_TYPE), "");
  }

  /** Returns the headers that are wanted, as JSON, without those for which there is no room. */
  public static String write(Headers headers, Predicate<String> wanted) {
    List<List<String>> stored = new ArrayList<>();
    int room = OversizedRecords.KEPT_BYTES;
    for (Header header : headers) {
      byte[] value = header.value() == null ? new byte[0] : header.value();
      int size = 1 + header.key().length() + value.length;
      // No email can be rendered without its type, so other headers do not displace it.
      boolean isType = header.key().equals(TYPE) || header.key().equals(COPY_TYPE);
      if (wanted.test(header.key()) && size <= room + (isType ? ROOM_FOR_TYPE : 0)) {
        room -= size;
        stored.add(List.of(header.key(), Base64.getEncoder().encodeToString(value)));
      }
    }
    return JsonMapper.shared().writeValueAsString(stored);
  }

  /**
   * Returns the headers as they were. A malformed one counts as absent, so that it cannot fail a
   * batch of other emails. An email that loses its type in this way becomes a dead letter.
   */
  public static Headers read(String stored) {
    Headers headers = new RecordHeaders();
    for (JsonNode header : StoredEvent.of(stored.getBytes(UTF_8)).json()) {
      parse(header).ifPresent(headers::add);
    }
    return headers;
  }

  private static Optional<Header> parse(JsonNode header) {
    if (!header.path(0).isString() || !header.path(1).isString()) {
      return Optional.empty();
    }
    try {
      byte[] value = Base64.getDecoder().decode(header.path(1).stringValue());
      return Optional.of(new RecordHeader(header.path(0).stringValue(), value));
    } catch (IllegalArgumentException notBase64) {
      return Optional.empty();
    }
  }

  /** Returns a header's text; null if it is absent. */
  public static @Nullable String text(Headers headers, String name) {
    Header header = headers.lastHeader(name);
    return header == null || header.value() == null ? null : new String(header.value(), UTF_8);
  }

  /** What the trace of the payment needs to go on. */
  public static Map<String, String> trace(Headers headers) {
    String parent = text(headers, "traceparent");
    return parent == null ? Map.of() : Map.of("traceparent", parent);
  }
}
