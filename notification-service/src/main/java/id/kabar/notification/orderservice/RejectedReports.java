package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Open rejected reports.
 *
 * @param open the number of all of them
 * @param reports the newest 100 that match the request
 * @param more whether that list is full
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RejectedReports(
    int open, List<RejectedReport> reports, boolean more, WrongRecipients wrongRecipients) {

  /** The open reports of emails whose recipient is their only error, and their failed rows. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record WrongRecipients(int open, int rows, int lastHour, @Nullable Instant latestAt) {

    public static final WrongRecipients NONE = new WrongRecipients(0, 0, 0, null);
  }
}
