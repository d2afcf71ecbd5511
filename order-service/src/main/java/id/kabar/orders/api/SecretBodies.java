package id.kabar.orders.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Recognizes the request of a secret email before it is validated, or after it was rejected. */
public final class SecretBodies {

  private static final Duration LIFETIME = Duration.ofHours(1);

  /** Also in JSON that is malformed, or was encoded twice. */
  private static final Pattern FLAG =
      Pattern.compile("(?i)\\bsecret[\\\\\"']{0,4}\\s*+:\\s*+[\\\\\"']{0,4}(true|1|yes)\\b");

  private SecretBodies() {}

  /** When a secret expires. */
  public static Instant expiry(@Nullable Instant requested, Instant createdAt) {
    return requested == null ? createdAt.plus(LIFETIME) : requested;
  }

  /** Empty unless the body was meant as a secret email. An invalid time counts as absent. */
  public static Optional<Instant> expiryOf(byte[] body, Instant createdAt) {
    JsonNode json = parse(body);
    boolean secret = json.isObject() ? isSecret(json) : looksSecret(new String(body, ISO_8859_1));
    Instant requested = new Fields().read("expiresAt", json.get("expiresAt"), ScalarFields::time);
    return secret ? Optional.of(expiry(requested, createdAt)) : Optional.empty();
  }

  /** Returns whether there was one. A short code could be guessed from a digest of the body. */
  public static boolean removeSecret(JsonNode body) {
    boolean secret = isSecret(body);
    if (secret) {
      body.asObject().remove(List.of("data", BoundedBody.FIELD));
    }
    return secret;
  }

  private static boolean isSecret(JsonNode json) {
    return (json.has("kind") || json.has("to"))
        && json.propertyStream()
            .filter(field -> field.getValue().isValueNode())
            .anyMatch(
                field ->
                    FLAG.matcher(field.getKey() + ":" + field.getValue().asString()).matches());
  }

  /** Without a kind, it is another report, whose data may have a field of that name. */
  private static boolean looksSecret(String malformed) {
    return malformed.contains("kind") && FLAG.matcher(malformed).find();
  }

  private static JsonNode parse(byte[] body) {
    try {
      return JsonMapper.shared().readTree(body);
    } catch (JacksonException | NumberFormatException malformed) {
      return MissingNode.getInstance();
    }
  }
}
