package id.kabar.orders.api;

import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Recognizes the request of a secret email before it is validated, or after it was rejected. */
public final class SecretBodies {

  private static final Duration LIFETIME = Duration.ofHours(1);

  /** Also in JSON that is malformed, or was encoded twice. */
  private static final Pattern FLAG =
      Pattern.compile("(?i)\\bsecret[\\\\\"']{0,4}\\s*+:\\s*+[\\\\\"']{0,4}(true|1|yes)\\b");

  private static final Pattern DECISIVE_FIELDS =
      Pattern.compile("kind|to|message|expiresAt|(?i:secret)\\s?");

  private SecretBodies() {}

  /** When a secret expires. */
  public static Instant expiry(@Nullable Instant requested, Instant createdAt) {
    return requested == null ? createdAt.plus(LIFETIME) : requested;
  }

  /** Empty unless the body was meant as a secret email. An invalid time counts as absent. */
  public static Optional<Instant> expiryOf(Supplier<InputStream> body, Instant createdAt) {
    Optional<Map<String, JsonScan.Field>> fields = JsonScan.fields(body.get(), DECISIVE_FIELDS);
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    fields.ifPresent(all -> all.forEach((name, field) -> json.put(name, field.text())));
    boolean secret = fields.isPresent() ? isSecret(json) : looksSecret(body.get());
    Instant requested = new Fields().read("expiresAt", json.get("expiresAt"), ScalarFields::time);
    return secret ? Optional.of(expiry(requested, createdAt)) : Optional.empty();
  }

  /**
   * Removes the content of a secret email, and any message, which may have a code without being
   * marked. Returns whether there was either. A short code could be guessed from a digest.
   */
  public static boolean removeSecret(JsonNode body) {
    boolean secret = isSecret(body);
    if (secret) {
      body.asObject().remove(List.of("data", AttachmentAccess.FIELD));
    }
    return (body instanceof ObjectNode fields && fields.remove("message") != null) || secret;
  }

  private static boolean isSecret(JsonNode json) {
    return (json.has("kind") || json.has("to") || json.has("message"))
        && json.propertyStream()
            .filter(field -> field.getValue().isValueNode())
            .anyMatch(
                field ->
                    FLAG.matcher(field.getKey() + ":" + field.getValue().asString()).matches());
  }

  /** Without a kind or message, it is another report, whose data may have a field "secret". */
  private static boolean looksSecret(InputStream malformed) {
    var email = new AtomicBoolean();
    var flag = new AtomicBoolean();
    JsonScan.forEachPiece(
        malformed,
        piece -> {
          email.compareAndSet(false, piece.contains("kind") || piece.contains("message"));
          flag.compareAndSet(false, FLAG.matcher(piece).find());
        });
    return email.get() && flag.get();
  }
}
