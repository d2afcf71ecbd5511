package id.kabar.notification.provider.postmark;

import id.kabar.notification.provider.options.Tags;
import id.kabar.support.mime.RawMessage;
import java.util.function.Predicate;

/** A message's tag and metadata within Postmark's limits, which leave room for the event id. */
public final class PostmarkTags {

  private static final String TAG = "X-PM-Tag";
  private static final String METADATA = "X-PM-Metadata-";
  static final Predicate<String> HEADERS = Tags.matching("(?i)" + TAG + "|" + METADATA + ".*");

  private PostmarkTags() {}

  static Tags of(RawMessage message) {
    Tags all = Tags.of(message, TAG, METADATA).and(Tags.of(message));
    return new Tags(
        all.tagsWithin(1, tag -> !tag.isEmpty() && tag.length() <= 1000),
        all.metadataWithin(
            9, name -> !name.isEmpty() && name.length() <= 20, value -> value.length() <= 80));
  }

  /** Writes them for Postmark's SMTP server. Headers that are already right keep their bytes. */
  public static RawMessage inHeaders(RawMessage message) {
    Tags tags = of(message);
    if (tags.equals(Tags.of(message, TAG, METADATA))) {
      return message;
    }
    RawMessage result =
        message
            .without(HEADERS)
            .withAll(TAG, tags.tags().stream().map(RawMessage::encoded).toList());
    for (var entry : tags.metadata().entrySet()) {
      result = result.with(METADATA + entry.getKey(), RawMessage.encoded(entry.getValue()));
    }
    return result;
  }
}
