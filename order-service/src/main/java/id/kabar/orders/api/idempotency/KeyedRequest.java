package id.kabar.orders.api.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.orders.api.BodyLimit;
import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.OrderPaths;
import id.kabar.orders.api.SecretBodies;
import id.kabar.support.digest.Sha256;
import jakarta.servlet.http.HttpServletRequest;
import java.security.MessageDigest;
import java.security.Principal;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthentication;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request and the key its client gave it. Two fingerprints distinguish it from other requests
 * under the same key.
 *
 * @param fingerprint of the bytes; a response that 0.1.0 stored may have no other
 * @param meaning of the canonical form of the body
 */
@SuppressWarnings("ArrayRecordComponent") // compared by MessageDigest
record KeyedRequest(String key, byte[] fingerprint, byte[] meaning) {

  static final String HEADER = OrderPaths.IDEMPOTENCY_KEY;

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .build();

  private static final Pattern KEY = Pattern.compile("[\\x21-\\x7e]{1,255}");

  static KeyedRequest of(HttpServletRequest request) {
    List<String> keys = Collections.list(request.getHeaders(HEADER));
    if (keys.size() != 1 || !KEY.matcher(keys.getFirst()).matches()) {
      throw new InvalidRequest(
          List.of(
              new InvalidField(
                  HEADER, "must be given once, with 1 to 255 visible ASCII characters")));
    }
    byte[] body = BodyLimit.bodyOf(request);
    JsonNode json = parse(body);
    if (json != null && SecretBodies.removeSecret(json)) {
      body = json.toString().getBytes(UTF_8);
    }
    return new KeyedRequest(
        keys.getFirst(), fingerprint(request, body), fingerprint(request, meaning(json, body)));
  }

  boolean matches(StoredResponses.Response response) {
    return MessageDigest.isEqual(fingerprint, response.fingerprint())
        || MessageDigest.isEqual(meaning, response.meaning());
  }

  private static byte[] fingerprint(HttpServletRequest request, byte[] body) {
    MessageDigest digest = Sha256.newDigest();
    String line =
        "%s %s?%s\n"
            .formatted(request.getMethod(), request.getRequestURI(), request.getQueryString());
    Principal caller = request.getUserPrincipal();
    // An API key is not the same caller as a token whose subject equals the key's name.
    digest.update(
        (caller instanceof BearerTokenAuthentication ? "key " + line : line).getBytes(UTF_8));
    if (caller != null) { // a guessed key must not return another caller's response
      digest.update((caller.getName() + "\n").getBytes(UTF_8));
    }
    return digest.digest(body);
  }

  /**
   * The canonical form of a JSON document: spaces, escapes, the order of fields and the form of
   * numbers make no difference. The bytes themselves if they are no JSON, or hold a number whose
   * exponent has no room for its zeros.
   */
  private static byte[] meaning(@Nullable JsonNode json, byte[] document) {
    try {
      return json == null ? document : canonical(json).toString().getBytes(UTF_8);
    } catch (JacksonException | ArithmeticException | NumberFormatException unreadable) {
      return document;
    }
  }

  private static @Nullable JsonNode parse(byte[] document) {
    try {
      return JSON.readTree(document);
    } catch (JacksonException | ArithmeticException | NumberFormatException unreadable) {
      return null;
    }
  }

  private static JsonNode canonical(JsonNode node) {
    if (node.isObject()) {
      ObjectNode sorted = JSON.createObjectNode();
      new TreeSet<>(node.propertyNames())
          .forEach(name -> sorted.set(name, canonical(node.get(name))));
      return sorted;
    }
    if (node.isArray()) {
      ArrayNode elements = JSON.createArrayNode();
      node.forEach(element -> elements.add(canonical(element)));
      return elements;
    }
    return node.isNumber()
        ? JSON.getNodeFactory().numberNode(node.decimalValue().stripTrailingZeros())
        : node;
  }
}
