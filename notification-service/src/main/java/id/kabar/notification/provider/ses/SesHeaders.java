package id.kabar.notification.provider.ses;

import id.kabar.notification.provider.DeliveryReport;
import id.kabar.support.mime.RawMessage;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The headers from which SES reads the options of an email. */
public final class SesHeaders {

  public static final String TAGS = "X-SES-MESSAGE-TAGS";
  public static final String CONFIGURATION_SET = "X-SES-CONFIGURATION-SET";

  private static final Pattern TAG = Pattern.compile("([\\w.@-]{1,256}) *= *([\\w.@-]{1,256})");

  private SesHeaders() {}

  /** The message's own tags, as far as they are valid, and the event id. */
  public static Map<String, String> tags(RawMessage message, UUID eventId) {
    Map<String, String> tags = new LinkedHashMap<>();
    for (String each : String.join(",", message.values(TAGS)).split(",", -1)) {
      Matcher tag = TAG.matcher(each.strip());
      if (tag.matches()) {
        tags.put(tag.group(1), tag.group(2));
      }
    }
    tags.put(DeliveryReport.METADATA_KEY, eventId.toString());
    return tags;
  }
}
