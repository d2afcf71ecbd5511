package id.kabar.notification.provider.options;

import id.kabar.notification.provider.RenderWarnings;
import id.kabar.support.mime.RawMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.util.StringUtils;

/** The tags and metadata by which an application finds its emails at a provider. */
public record Tags(List<String> tags, Map<String, String> metadata) {

  /** As Symfony and Laravel write them for any provider. */
  public static final String TAG = "X-Tag";

  public static final Predicate<String> METADATA_HEADERS = matching("(?i)x-metadata-.*");
  public static final Predicate<String> HEADERS = METADATA_HEADERS.or(TAG::equalsIgnoreCase);

  /** For a provider that limits only the total size. */
  public static final int MAX_METADATA = 100;

  public static Tags of(RawMessage message) {
    return of(message, TAG, "X-Metadata-");
  }

  public static Tags of(RawMessage message, String tagHeader, String metadataPrefix) {
    Map<String, String> metadata = new LinkedHashMap<>();
    message.names().stream()
        .filter(name -> StringUtils.startsWithIgnoreCase(name, metadataPrefix))
        .limit(2 * MAX_METADATA) // each needs a pass over the headers
        .forEach(name -> metadata.put(name.substring(metadataPrefix.length()), message.text(name)));
    return new Tags(message.values(tagHeader).stream().map(RawMessage::decoded).toList(), metadata);
  }

  /** Hides headers from the recipient, unless the message could lose its signature by that. */
  public static RawMessage hide(Predicate<String> headers, RawMessage message) {
    return message.hasDkimSignature() ? message : message.without(headers);
  }

  public static Predicate<String> matching(String pattern) {
    return Pattern.compile(pattern).asMatchPredicate();
  }

  /** These values take precedence. */
  public Tags and(Tags other) {
    Map<String, String> both = new LinkedHashMap<>(metadata);
    other.metadata.forEach(both::putIfAbsent);
    return new Tags(Stream.concat(tags.stream(), other.tags.stream()).toList(), both);
  }

  /** The first tags that fit a provider's limits. Warns of the others. */
  public List<String> tagsWithin(int count, Predicate<String> fits) {
    List<String> kept = tags.stream().filter(fits).distinct().limit(count).toList();
    if (!kept.containsAll(tags)) {
      RenderWarnings.add("a tag was dropped, because it does not fit the provider's limits");
    }
    return kept;
  }

  /** As below, without a limit on the total size. */
  public Map<String, String> metadataWithin(
      int count, Predicate<String> name, Predicate<String> value) {
    return metadataWithin(count, Integer.MAX_VALUE, name, value);
  }

  /**
   * The first entries that fit a provider's limits, with names that differ in more than case. Warns
   * of the others.
   *
   * @param bytes of all entries as JSON
   */
  public Map<String, String> metadataWithin(
      int count, int bytes, Predicate<String> name, Predicate<String> value) {
    Map<String, String> kept = new LinkedHashMap<>();
    int room = bytes;
    for (var entry : metadata.entrySet()) {
      int size = JsonHeader.inAscii(entry).length();
      if (kept.size() < count
          && size <= room
          && name.test(entry.getKey())
          && value.test(entry.getValue())
          && kept.keySet().stream().noneMatch(entry.getKey()::equalsIgnoreCase)) {
        kept.put(entry.getKey(), entry.getValue());
        room -= size;
      } else {
        RenderWarnings.add("metadata was dropped, because it does not fit the provider's limits");
      }
    }
    return kept;
  }
}
