package id.kabar.notification.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.web.MaskedAddress;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The record that a dead letter is about, and what operators see of it.
 *
 * @param headers the original ones, as {@link StoredHeaders}
 */
@SuppressWarnings("ArrayRecordComponent") // bytes as they came; nobody compares them
public record DeadLetterContent(byte @Nullable [] payload, String headers) {

  private static final String ADDRESS = "customerEmail";

  private static final JsonMapper JSON = JsonMapper.shared();

  String type() {
    return StoredHeaders.type(StoredHeaders.read(headers));
  }

  /** Returns the known fields with the address masked; null if the payload is no JSON object. */
  public @Nullable JsonNode masked() {
    if (!(parsed() instanceof ObjectNode event)) {
      return null;
    }
    ObjectNode shown = new StoredEvent(event).withoutPersonalData();
    JsonNode address = event.get(ADDRESS);
    if (address != null && address.isString()) {
      shown.put(ADDRESS, MaskedAddress.of(address.stringValue()));
    }
    return shown;
  }

  /** Returns everything: JSON, else text, else base64. */
  public @Nullable Object whole() {
    JsonNode parsed = parsed();
    if (parsed != null) {
      return parsed;
    }
    return payload == null ? null : text(payload);
  }

  /** Returns the original headers. */
  public Map<String, String> headersAsText() {
    Map<String, String> texts = new LinkedHashMap<>();
    for (Header header : StoredHeaders.read(headers)) {
      texts.put(header.key(), text(header.value()));
    }
    return texts;
  }

  private @Nullable JsonNode parsed() {
    if (payload == null || payload.length == 0) {
      return null;
    }
    try {
      return JSON.readTree(payload);
    } catch (JacksonException e) {
      return null;
    }
  }

  private static String text(byte[] bytes) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      return "base64:" + Base64.getEncoder().encodeToString(bytes);
    }
  }
}
