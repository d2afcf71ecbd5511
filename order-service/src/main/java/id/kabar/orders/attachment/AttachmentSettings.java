package id.kabar.orders.attachment;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The files that requests attach to emails.
 *
 * @param retention How long the name and content of a file are kept. After that, its email can no
 *     longer be sent or resent.
 */
@ConfigurationProperties("orders.attachments")
public record AttachmentSettings(@DefaultValue("30d") Duration retention) {

  public AttachmentSettings {
    // A number without a unit means milliseconds, and would remove files before they are sent.
    if (retention.compareTo(Duration.ofHours(1)) < 0) {
      throw new IllegalArgumentException(
          "orders.attachments.retention must be at least 1h; give it with a unit, such as 30d");
    }
  }
}
