package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.templates.Links;
import id.kabar.notification.content.templates.TemplateCatalog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An example of a folder kind: the body of a {@code POST /emails} request, or only its data.
 *
 * @param body the fields other than {@code data}
 */
public record RequestExample(ObjectNode body, ObjectNode data) {

  /** In a {@link #shape}, stands for a URL. */
  public static final String LINK = "https://shop.example";

  public static RequestExample of(ObjectNode json) {
    if (!json.path("data").isObject() && !(json.has("kind") && json.has("key"))) {
      return new RequestExample(json.objectNode(), json);
    }
    ObjectNode body = json.deepCopy();
    return new RequestExample(
        body, body.remove("data") instanceof ObjectNode data ? data : json.objectNode());
  }

  /**
   * Returns the event to preview: that of the given fields, else that of the kind's example. It has
   * the example order unless the request has a recipient and no order.
   */
  public static ObjectNode event(EmailKind kind, @Nullable ObjectNode example, ObjectNode fields) {
    RequestExample stored = of(example == null ? fields.objectNode() : example);
    RequestExample request = fields.isEmpty() ? stored : of(fields);
    boolean standalone = (request.body.isEmpty() ? stored : request).isStandalone();
    ObjectNode event = standalone ? request.body.deepCopy() : Examples.complete(kind, request.body);
    event.put("customerEmail", request.body.path("to").stringValue(Examples.RECIPIENT));
    event.put("key", request.body.path("key").asString("example"));
    if (request.body.hasNonNull("locale")) {
      event.set("customerLocale", request.body.path("locale"));
    }
    event.putObject("details").set("data", request.data);
    return event;
  }

  private boolean isStandalone() {
    return body.hasNonNull("to") && !body.hasNonNull("orderNumber") && !body.has("totalAmount");
  }

  /** Returns the fields that templates may use. A null or empty value may have any fields. */
  public Object shape() {
    return shape(List.of(data));
  }

  /** The elements of a list may each have only some of the fields. */
  private static Object shape(List<JsonNode> values) {
    if (values.stream().anyMatch(JsonNode::isArray)) {
      return List.of(shape(values.stream().flatMap(JsonNode::valueStream).toList()));
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    for (JsonNode value : values) {
      for (String name : value.propertyNames()) {
        fields.computeIfAbsent(
            name, _ -> shape(values.stream().map(each -> each.path(name)).toList()));
      }
    }
    if (!fields.isEmpty()) {
      return fields;
    }
    if (values.stream().anyMatch(JsonNode::isBoolean)) {
      return true;
    }
    if (values.stream()
        .anyMatch(value -> !Links.httpUrl(value.isString() ? value.stringValue() : "").isEmpty())) {
      return LINK;
    }
    return values.stream().anyMatch(value -> value.isString() || value.isNumber())
        ? "example"
        : TemplateCatalog.ANY;
  }
}
