package id.kabar.orders.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.support.values.TypedLinks;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;

/** Reduces free-form JSON to what PostgreSQL and notification-service can both parse. */
final class DataRepair {

  private static final int MAX_BYTES = 32 * 1024;
  private static final int MAX_LEVELS = 10;
  private static final int MAX_DIGITS = 100;
  private static final Pattern NOT_STORABLE = Pattern.compile("[\\x00\\p{Cs}]");

  private final Consumer<String> warn;
  private final boolean mayDrop;

  private DataRepair(Consumer<String> warn, boolean mayDrop) {
    this.warn = warn;
    this.mayDrop = mayDrop;
  }

  /**
   * Returns the repaired object, or null if it is empty. PHP encodes an empty map as an empty
   * array.
   *
   * @throws InvalidValue if it is not an object
   */
  static @Nullable JsonNode of(JsonNode given, Consumer<String> warn) {
    return new DataRepair(warn, true).repair(given);
  }

  /**
   * The same for data that is an email's content.
   *
   * @throws InvalidValue also if a value would be dropped
   */
  static @Nullable JsonNode whole(JsonNode given, Consumer<String> warn) {
    ScalarFields.require(
        !given.isString(),
        "must be a JSON object, not a string; encode it only once, with the rest of the body");
    ScalarFields.require(
        !given.isArray() || given.isEmpty(),
        "must be a JSON object, not an array; put the array into a field");
    return new DataRepair(warn, false).repair(given);
  }

  private @Nullable JsonNode repair(JsonNode given) {
    if (!given.isObject() && !(given.isArray() && given.isEmpty())) {
      throw new InvalidValue("must be a JSON object");
    }
    JsonNode data = given.isEmpty() ? given : withinSize(storable(given, 1));
    if (hasLink(data.path("deliveryAddress"))) {
      warn.accept("has a link in deliveryAddress, which the built-in emails leave out");
    }
    return data.isEmpty() ? null : data;
  }

  private static boolean hasLink(JsonNode node) {
    return node.isString()
        ? TypedLinks.occurIn(node.stringValue())
        : node.valueStream().anyMatch(DataRepair::hasLink);
  }

  private void dropOrReject(String warning, String error) {
    ScalarFields.require(mayDrop, error);
    warn.accept(warning);
  }

  private JsonNode storable(JsonNode node, int level) {
    if (node.isContainer() && level > MAX_LEVELS) {
      dropOrReject(
          "had values deeper than " + MAX_LEVELS + " levels, which were dropped",
          "must have at most " + MAX_LEVELS + " levels; flatten it");
      return NullNode.getInstance();
    }
    if (node.isNumber() && hasTooManyDigits(node.decimalValue())) {
      dropOrReject(
          "had numbers of more than " + MAX_DIGITS + " digits, which were dropped",
          "must not have numbers of more than " + MAX_DIGITS + " digits; send them as strings");
      return NullNode.getInstance();
    }
    if (node.isObject()) {
      ObjectNode copy = JsonNodeFactory.instance.objectNode();
      node.forEachEntry((name, value) -> copy.set(storable(name), storable(value, level + 1)));
      return copy;
    }
    if (node.isArray()) {
      ArrayNode copy = JsonNodeFactory.instance.arrayNode();
      node.forEach(element -> copy.add(storable(element, level + 1)));
      return copy;
    }
    return node.isString()
        ? JsonNodeFactory.instance.stringNode(storable(node.stringValue()))
        : node;
  }

  private String storable(String text) {
    String storable = NOT_STORABLE.matcher(text).replaceAll("");
    if (storable.length() < text.length()) {
      warn.accept("had NUL characters or unpaired surrogates, which were removed");
    }
    return storable;
  }

  private static boolean hasTooManyDigits(BigDecimal number) {
    return number.precision() > MAX_DIGITS || Math.abs((long) number.scale()) > MAX_DIGITS;
  }

  /** Keeps the smallest fields, so that one large value does not cost the delivery address. */
  private JsonNode withinSize(JsonNode data) {
    if (bytesOf(data) <= MAX_BYTES) {
      return data;
    }
    dropOrReject(
        "was larger than 32 KiB, so its largest fields were dropped",
        "must be at most 32 KiB; send only what the templates use, and the rest as an attachment");
    Map<String, Integer> sizes = new LinkedHashMap<>();
    data.forEachEntry(
        (name, value) ->
            sizes.put(name, bytesOf(JsonNodeFactory.instance.objectNode().set(name, value))));
    Set<String> kept = new HashSet<>();
    int bytes = 0;
    for (var field : sizes.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
      bytes += field.getValue();
      if (bytes <= MAX_BYTES) {
        kept.add(field.getKey());
      }
    }
    return data.asObject().retain(kept);
  }

  private static int bytesOf(JsonNode node) {
    return node.toString().getBytes(UTF_8).length;
  }
}
