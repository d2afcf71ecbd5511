package id.kabar.orders.privacy.expiry;

import id.kabar.orders.attachment.AttachmentSettings;
import id.kabar.orders.email.EmailSettings;
import id.kabar.orders.operations.feed.FeedSettings;
import java.time.Duration;
import java.util.Map;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.stereotype.Component;

/**
 * Rejects a retention of personal data that other data would outlive. An email's data and files are
 * personal too, and reconciliation must be able to rebuild every event in the feed.
 */
@Component
class RetentionCheck {

  RetentionCheck(
      PersonalDataSettings personal,
      FeedSettings feed,
      EmailSettings emails,
      AttachmentSettings attachments) {
    Duration retention = personal.retention();
    var longer =
        Map.of(
                "orders.feed.retention", feed.retention(),
                "orders.emails.retention", emails.retention(),
                "orders.attachments.retention", attachments.retention())
            .entrySet()
            .stream()
            .filter(other -> retention != null && retention.compareTo(other.getValue()) < 0)
            .map(other -> other.getKey() + " (" + other.getValue().toDays() + "d)")
            .sorted()
            .toList();
    if (!longer.isEmpty()) {
      throw new InvalidConfigurationPropertyValueException(
          "orders.personal-data.retention",
          retention,
          "It must not be shorter than "
              + String.join(", ", longer)
              + ". Give a longer period with its unit, such as 730d, or shorten those too.");
    }
  }
}
