package id.kabar.notification.provider.sendgrid;

import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.options.JsonHeader;
import id.kabar.notification.provider.options.Tags;
import id.kabar.support.mime.RawMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A message's instructions for SendGrid: the options in its {@code X-SMTPAPI}, its tags and its
 * metadata.
 */
public final class SendGridOptions {

  public static final String HEADER = "X-SMTPAPI";

  private static final int MAX_CATEGORIES = 10;
  private static final Predicate<String> CATEGORY = Tags.matching("[ -~]{1,255}");

  /** Of 10,000, with room for the event id. */
  private static final int MAX_ARGUMENT_BYTES = 9_900;

  private static final String BYPASS_ALL = "bypass_list_management";

  /** The API's names for filters and their settings, where they differ. */
  private static final Map<String, String> API_NAMES =
      Map.of(
          "clicktrack", "click_tracking",
          "opentrack", "open_tracking",
          "subscriptiontrack", "subscription_tracking",
          "text/plain", "text",
          "text/html", "html",
          "replace", "substitution_tag");

  private SendGridOptions() {}

  /** For SMTP: adds the tags and the metadata to the options. */
  public static RawMessage inHeader(RawMessage message) {
    var header = new JsonHeader(message, HEADER);
    if (message.value(Tags.TAG) != null) {
      ObjectNode options = header.readOrEmpty();
      tags(options, message)
          .tagsWithin(MAX_CATEGORIES, CATEGORY)
          .forEach(options.putArray("category")::add);
      header = new JsonHeader(header.set(options), HEADER);
    }
    return header.addMetadata("/unique_args", MAX_ARGUMENT_BYTES);
  }

  /** For the API: adds everything for which it has a field, and warns of the rest. */
  static void addTo(ObjectNode request, RawMessage message) {
    ObjectNode options = new JsonHeader(message, HEADER).readOrEmpty();
    Tags tags = tags(options, message);
    tags.tagsWithin(MAX_CATEGORIES, CATEGORY)
        .forEach(tag -> request.withArray("/categories").add(tag));
    tags.metadataWithin(Tags.MAX_METADATA, MAX_ARGUMENT_BYTES, name -> !name.isEmpty(), _ -> true)
        .forEach(request.withObject("/personalizations/0/custom_args")::put);
    if (options.path("asm_group_id").asInt(0) > 0) {
      request.putObject("asm").put("group_id", options.remove("asm_group_id").asInt(0));
      options
          .path("asm_groups_to_display")
          .valueStream()
          .map(id -> id.asInt(0))
          .filter(id -> id > 0)
          .limit(25)
          .forEach(id -> request.withArray("/asm/groups_to_display").add(id));
    }
    if (options.path("ip_pool").asString("").matches(".{2,64}")) {
      request.put("ip_pool_name", options.remove("ip_pool").asString());
    }
    options.path("filters").forEachEntry((name, filter) -> addFilter(name, filter, request));
    // The API rejects this filter beside another bypass.
    if (request.path("mail_settings") instanceof ObjectNode settings) {
      var others =
          settings.propertyNames().stream().filter(Tags.matching("bypass_(?!list).*")).toList();
      boolean all = others.isEmpty() || isOn(settings.path(BYPASS_ALL).path("enable"));
      settings.remove(all ? others : List.of(BYPASS_ALL));
    }
    options
        .remove(List.of("category", "unique_args", "asm_groups_to_display", "filters"))
        .propertyNames()
        .forEach(SendGridOptions::warn);
  }

  static boolean isOn(JsonNode value) {
    return value.asString("").matches("1|true");
  }

  private static Tags tags(ObjectNode options, RawMessage message) {
    JsonNode category = options.path("category");
    Stream<JsonNode> categories =
        category.isString() ? Stream.of(category) : category.valueStream();
    Map<String, String> arguments = new LinkedHashMap<>();
    options
        .path("unique_args")
        .forEachEntry((name, value) -> arguments.put(name, value.asString(value.toString())));
    return new Tags(categories.map(it -> it.asString("")).toList(), arguments)
        .and(Tags.of(message));
  }

  private static void addFilter(String name, JsonNode filter, ObjectNode request) {
    boolean tracks = name.matches("(click|open|subscription)track|ganalytics");
    JsonNode settings = filter.path("settings");
    if (!settings.has("enable")
        || !(tracks || name.matches("bypass_(list|unsubscribe|bounce|spam)_management|footer"))) {
      warn(name);
      return;
    }
    ObjectNode fields =
        request
            .withObjectProperty(tracks ? "tracking_settings" : "mail_settings")
            .putObject(API_NAMES.getOrDefault(name, name));
    settings.forEachEntry(
        (setting, value) -> {
          if (setting.matches("enable(_text)?")) {
            fields.put(setting, isOn(value));
          } else if (setting.matches("text/(plain|html)|replace|utm_\\w+")) {
            fields.put(API_NAMES.getOrDefault(setting, setting), value.asString(""));
          } else {
            warn(setting);
          }
        });
  }

  private static void warn(String option) {
    String name =
        option.matches("[a-z_]{1,40}") ? option : "an option"; // any other text may be data
    RenderWarnings.add(name + " in its X-SMTPAPI was dropped: it is invalid or only for SMTP");
  }
}
