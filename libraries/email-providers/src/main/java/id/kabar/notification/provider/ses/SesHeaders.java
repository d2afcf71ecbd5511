package id.kabar.notification.provider.ses;

import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.options.Tags;
import id.kabar.support.mime.RawMessage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/** The headers from which SES reads the options of an email. */
public final class SesHeaders {

  public static final String TAGS = "X-SES-MESSAGE-TAGS";
  public static final String CONFIGURATION_SET = "X-SES-CONFIGURATION-SET";

  static final String LIST = "X-SES-LIST-MANAGEMENT-OPTIONS";

  /** SES's SMTP server takes "news; topic=tea", and Symfony and Laravel the longer names. */
  private static final Pattern LIST_AND_TOPIC =
      Pattern.compile(
          "(?i)(?:contactListName *= *)?([^\\s;=]+) *+;? *+(?:(?<=[; ])topic(?:Name)? *= *([^\\s;=]+);?)?");

  private static final int MAX_TAGS = 49;
  private static final Predicate<String> WORD = Tags.matching("[\\w-]{1,256}");
  private static final Pattern TAG = Pattern.compile("([\\w.@-]{1,256}) *= *([\\w.@-]{1,256})");

  private SesHeaders() {}

  /** The message's own tags and metadata, as far as they are valid, and the event id. */
  public static Map<String, String> tags(RawMessage message, UUID eventId) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (String each : String.join(",", message.values(TAGS)).split(",", -1)) {
      Matcher tag = TAG.matcher(each.strip());
      if (tag.matches()) {
        tags.put(tag.group(1), tag.group(2));
      } else if (!each.isBlank()) {
        RenderWarnings.add("an invalid tag in its " + TAGS + " was dropped");
      }
    }
    Tags.of(message).metadataWithin(MAX_TAGS - tags.size(), WORD, WORD).forEach(tags::putIfAbsent);
    tags.put(DeliveryReport.METADATA_KEY, eventId.toString());
    return tags;
  }

  /** With a list, SES skips a contact who has unsubscribed from it. */
  static void addList(RawMessage message, ObjectNode request) {
    Matcher names = LIST_AND_TOPIC.matcher(message.text(LIST));
    if (names.matches()) {
      ObjectNode options =
          request.putObject("ListManagementOptions").put("ContactListName", names.group(1));
      Optional.ofNullable(names.group(2)).ifPresent(topic -> options.put("TopicName", topic));
    } else if (message.value(LIST) != null) {
      RenderWarnings.add("its " + LIST + " was dropped; write it as LIST or LIST; topic=TOPIC");
    }
  }
}
