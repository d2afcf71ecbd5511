package id.kabar.notification.content.variables;

import static id.kabar.notification.content.variables.KnownFields.joined;

import id.kabar.notification.content.EventData;
import id.kabar.notification.content.templates.Doubtful;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The shop's free-form data, and the conventional fields of it that the built-in templates show.
 */
public final class DataVariables {

  private DataVariables() {}

  static void add(EventData event, Map<String, Object> variables) {
    JsonNode data = merged(event.raw("data"), event.raw("details").path("data"));
    var address = new PostalAddress(data.path("deliveryAddress"));
    boolean hasAddress = !address.lines().isEmpty();
    List<String> instructions = instructions(data.path("paymentInstructions"));
    variables.put("data", plain(data));
    variables.put("paymentMethod", paymentMethod(data.path("paymentMethod")));
    variables.put("invoiceUrl", new EventData(data).url("invoiceUrl"));
    variables.put("addressLines", address.lines());
    variables.put(
        "hasAddress",
        address
            .warning()
            .<Object>map(warning -> new Doubtful(hasAddress, warning))
            .orElse(hasAddress));
    variables.put("instructionLines", instructions);
    variables.put("hasInstructions", !instructions.isEmpty());
  }

  /** A field of the parcel or refund replaces the order's field of that name. */
  private static JsonNode merged(JsonNode order, JsonNode own) {
    if (!(own instanceof ObjectNode fields)) {
      return order;
    }
    ObjectNode merged = order instanceof ObjectNode base ? base.deepCopy() : fields.objectNode();
    fields.forEachEntry(
        (name, value) -> {
          if (!value.isNull()) {
            merged.set(name, value);
          }
        });
    return merged;
  }

  /** A gateway's object also has fingerprints, tokens and the cardholder, which are not shown. */
  private static String paymentMethod(JsonNode method) {
    if (method.isArray()) {
      return joined(
          " ", method.valueStream().map(DataVariables::paymentMethod).toArray(String[]::new));
    }
    if (!method.isObject()) {
      return String.join(" ", KnownFields.lines(method));
    }
    var fields = new KnownFields(method, "card", method.path("type").asString("card"));
    String name = fields.text("brand cardbrand cardtype");
    String digits = fields.text("last4 lastfour lastdigits");
    if (name.isEmpty()) {
      name =
          new KnownFields(method)
              .text(
                  digits.isEmpty()
                      ? "title label displayname name method type"
                      : "title label displayname method type");
    }
    return joined(" ", inWords(name), digits.matches("\\w{1,4}") ? "•••• " + digits : "");
  }

  /** The shop writes these for the customer, so every field of an object is shown with its name. */
  private static List<String> instructions(JsonNode value) {
    if (value.isArray()) {
      return value.valueStream().flatMap(each -> instructions(each).stream()).toList();
    }
    List<String> lines = new ArrayList<>(KnownFields.lines(value));
    value.forEachEntry(
        (name, field) -> {
          List<String> own = instructions(field);
          if (!own.isEmpty()) {
            lines.add(inWords(EventData.singleLine(name)) + ": " + String.join(", ", own));
          }
        });
    return lines;
  }

  private static String inWords(String code) {
    return StringUtils.capitalize(code.replace('_', ' '));
  }

  public static Object plain(JsonNode value) {
    return switch (value.getNodeType()) {
      case OBJECT -> {
        Map<String, Object> fields = new LinkedHashMap<>();
        value.forEachEntry((name, field) -> fields.put(name, plain(field)));
        yield fields;
      }
      case ARRAY -> value.valueStream().map(DataVariables::plain).toList();
      case BOOLEAN -> value.booleanValue();
      case STRING -> value.asString();
      case NUMBER ->
          value.isIntegralNumber() ? value.asString() : new ValueFormats.Decimal(value.asString());
      default -> "";
    };
  }
}
