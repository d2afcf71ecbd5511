package id.kabar.notification.attachment;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import id.kabar.notification.attachment.Download.Complete;
import id.kabar.notification.attachment.Download.CustomerErased;
import id.kabar.notification.attachment.Download.Impossible;
import id.kabar.notification.attachment.Download.Lost;
import id.kabar.notification.attachment.Download.Unavailable;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Deadline;
import id.kabar.support.digest.Sha256;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Returns all files of an email exactly as order-service stored them, or none. */
@Component
public class Downloads {

  private static final String NOT_CONFIGURED =
      "The attachments cannot be downloaded, because the URL of order-service is not configured;"
          + " set notification.orders.url, then replay";

  private static final String EXPIRED =
      "The attachments have expired (orders.attachments.retention); the shop must request a new"
          + " email with the files";
  private static final String LOST =
      "order-service has no such attachments; if they were lost in a failover or restore, the shop"
          + " must repeat its request with the files";

  private static final String DIFFERENT =
      "The attachments from order-service differ in number, size or SHA-256 from what it recorded;"
          + " check any proxy at notification.orders.url and replay, or request a new email";

  /**
   * No download starts for this long after a request without a response. Otherwise each waiting
   * email would keep a permit from the emails without files for a whole timeout.
   */
  private static final Duration PAUSE = Duration.ofSeconds(5);

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Listing(@JsonSetter(nulls = Nulls.FAIL) List<Listed> attachments) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Listed(
      @Nullable String name, String contentType, long size, @Nullable String sha256) {}

  private record Outage(Instant since, Unavailable result) {

    boolean pauses(Instant now) {
      return Duration.between(since, now).abs().compareTo(PAUSE) < 0;
    }
  }

  private final OrderServiceClient client;
  private final InstantSource clock;
  private volatile @Nullable Outage latestOutage;

  Downloads(OrderServiceClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  /**
   * Downloads the files of one email.
   *
   * @param timeout a constant; for all requests together
   */
  public Download download(RequestAttachments wanted, Duration timeout) {
    if (wanted.isEmpty()) {
      return new Complete(List.of());
    }
    if (!client.isConfigured()) {
      return new Impossible(NOT_CONFIGURED);
    }
    Outage outage = latestOutage;
    if (outage != null && outage.pauses(clock.instant())) {
      return outage.result();
    }
    try {
      return Deadline.within(timeout, () -> request(wanted, timeout));
    } catch (OrderServiceException e) {
      return failed(e);
    }
  }

  private Download request(RequestAttachments wanted, Duration timeout) {
    List<Listed> listing =
        client
            .get(Listing.class, timeout, "/events/{event}/attachments", wanted.event())
            .attachments();
    if (listing.isEmpty()) {
      return new Lost(LOST);
    }
    List<Attachment> files = new ArrayList<>();
    for (Listed listed : listing) {
      // Also if it is listed as unavailable: only this response tells expiry from erasure.
      byte[] content = content(wanted.event(), files.size(), timeout);
      if (listed.name() == null
          || content.length != listed.size()
          || !Sha256.hex(content).equals(listed.sha256())) {
        return new Impossible(DIFFERENT);
      }
      files.add(new Attachment(listed.name(), listed.contentType(), content));
    }
    return files.size() == wanted.count() ? new Complete(files) : new Impossible(DIFFERENT);
  }

  private byte[] content(UUID event, int index, Duration timeout) {
    return client.get(byte[].class, timeout, "/events/{event}/attachments/{index}", event, index);
  }

  /** HTTP 404 is temporary: it comes from an instance of 0.2.0, or the next listing is empty. */
  private Download failed(OrderServiceException e) {
    if ("customer-erased".equals(e.problem())) {
      return new CustomerErased();
    }
    if ("attachment-expired".equals(e.problem())) {
      return new Impossible(EXPIRED);
    }
    var unavailable = new Unavailable("Waiting for the attachments: " + e.getMessage());
    if (e.status() == 0) {
      latestOutage = new Outage(clock.instant(), unavailable);
    }
    return unavailable;
  }
}
