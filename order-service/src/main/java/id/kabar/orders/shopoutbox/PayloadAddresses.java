package id.kabar.orders.shopoutbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static tools.jackson.databind.DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS;

import id.kabar.operators.StoredAddress;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.JsonBodies;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.customer.ErasedAddress;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The addresses in the payload of a row, which may be malformed. */
final class PayloadAddresses {

  /** Starts only where a word starts, which keeps the search of a file's Base64 linear. */
  private static final Pattern ADDRESS =
      Pattern.compile("(?U)(?<![\\w%+\\\\])\\w[\\w.%+'-]{0,63}+@[\\w.-]{0,252}\\w");

  private final JsonNode json;
  private final String field;

  /** Without the escapes that the shop's encoder may have used for letters. */
  private final String text;

  PayloadAddresses(byte[] payload) {
    json = parse(payload);
    field = json.has("to") ? "to" : "customerEmail";
    text = json.isObject() ? json.toString() : new String(payload, UTF_8);
  }

  Optional<EmailAddress> recipient() {
    return read(json.path(field).stringValue(""));
  }

  /** Whether it is well-formed, and leaves the recipient to its order. */
  boolean omitsRecipient() {
    return json.hasNonNull("orderNumber") && !json.hasNonNull(field);
  }

  Stream<EmailAddress> all() {
    return Stream.concat(
        recipient().stream(),
        ADDRESS
            .matcher(text.replaceAll("\\\\[nrt]", " ").replace("%40", "@"))
            .results()
            .flatMap(it -> read(it.group()).stream()));
  }

  /**
   * Returns the payload with the current address in place of the former one. A row of an order
   * keeps a digest, by which later reports still match if the order is created from it.
   */
  String replace(EmailAddress former, EmailAddress current, ErasedAddress erased) {
    String replaced = text.replaceAll(new StoredAddress(former.spellings()).pattern(), "erased");
    if (!(parse(replaced.getBytes(UTF_8)) instanceof ObjectNode payload)) {
      return replaced;
    }
    // These identify the report.
    Stream.of(field, "orderNumber", "reference", "key")
        .filter(json::has)
        .forEach(name -> payload.set(name, json.get(name)));
    if (recipient().filter(former::isSameMailbox).isPresent()) {
      payload.put(field, current.value());
      if (json.has("orderNumber") && !json.has("to")) {
        payload
            .withArray("/" + JsonBodies.ERASED_ADDRESSES, JsonNode.OverwriteMode.ALL, true)
            .add(erased.stored());
      }
    }
    return payload.toString();
  }

  private static JsonNode parse(byte[] payload) {
    try {
      return JsonMapper.shared().reader(USE_BIG_DECIMAL_FOR_FLOATS).readTree(payload);
    } catch (JacksonException | NumberFormatException malformed) {
      return JsonMapper.shared().missingNode();
    }
  }

  private static Optional<EmailAddress> read(String text) {
    try {
      return Optional.of(EmailAddress.readStored(text));
    } catch (InvalidValue notAnAddress) {
      return Optional.empty();
    }
  }
}
