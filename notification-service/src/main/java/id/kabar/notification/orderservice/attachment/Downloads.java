package id.kabar.notification.orderservice.attachment;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.orderservice.attachment.Download.Complete;
import id.kabar.notification.orderservice.attachment.Download.CustomerErased;
import id.kabar.notification.orderservice.attachment.Download.Impossible;
import id.kabar.notification.orderservice.attachment.Download.Lost;
import id.kabar.notification.orderservice.attachment.Download.Unavailable;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Deadline;
import id.kabar.support.digest.Sha256;
import id.kabar.support.mime.RawMessage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Returns all files of an email exactly as order-service stored them, or none, and its message. */
@Component
public class Downloads {

  /** Problem types of order-service. */
  private static final String ERASED = "customer-erased";

  private static final String CONTENT_EXPIRED = "attachment-expired";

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

  /** With more bytes of attachments and of a message together, an email is large. */
  public static final long MAX_SMALL_BYTES = 200 * 1024;

  /** The download must end before an ordinary claim expires. */
  public static final Duration SMALL_TIMEOUT = Duration.ofSeconds(3);

  /** A large email has a longer claim. */
  public static final Duration LARGE_TIMEOUT = Duration.ofSeconds(15);

  /** Short, because the emails may still have to download their messages alone. */
  private static final Duration SHARED_TIMEOUT = Duration.ofSeconds(1);

  private static final String MIME = "message/rfc822";

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Listing(@JsonSetter(nulls = Nulls.FAIL) List<Listed> attachments) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Listed(
      @Nullable String name,
      String contentType,
      long size,
      @Nullable String sha256,
      @Nullable String contentId) {}

  private record Outage(Instant since, OrderServiceException failure) {

    boolean pauses(Instant now) {
      return Duration.between(since, now).abs().compareTo(PAUSE) < 0;
    }
  }

  private final OrderServiceClient client;
  private final OrderService orders;
  private final InstantSource clock;
  private volatile @Nullable Outage latestOutage;

  Downloads(OrderServiceClient client, OrderService orders, InstantSource clock) {
    this.client = client;
    this.orders = orders;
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
    try {
      return unlessPaused(timeout, () -> request(wanted, timeout));
    } catch (OrderServiceException e) {
      return failed(e);
    }
  }

  /** Returns the message of an event if the shared download has it, and otherwise nothing. */
  public Optional<Message> sharedMessage(
      UUID event, Content.Message announced, SharedDownload shared) {
    try {
      return announced instanceof Content.Mime
          ? shared.take(event, MIME, this::requestAll).map(RawMessage::parse).map(Message.Mime::new)
          : shared
              .take(event, MediaType.APPLICATION_JSON_VALUE, this::requestAll)
              .map(json -> JsonMapper.shared().readValue(json, Message.Fields.class));
    } catch (JacksonException | IllegalArgumentException malformed) {
      return Optional.empty(); // the single route reports it, without quoting the content
    }
  }

  /** Its failure starts no pause, because the single route may work. */
  private Optional<byte[]> requestAll(List<UUID> events) {
    if (pausingOutage() != null) {
      return Optional.empty();
    }
    String ids = events.stream().map(UUID::toString).collect(joining(","));
    return Deadline.within(
        SHARED_TIMEOUT,
        () ->
            client.tryDownload(
                "application/vnd.kabar.messages",
                SHARED_TIMEOUT,
                "/events/messages?ids={ids}",
                ids));
  }

  /**
   * Downloads the message of an event; nothing if it was erased.
   *
   * @throws OrderLookupFailed if order-service is unavailable, or has lost the email
   * @throws UnreadableRecord if the message has expired
   */
  public Optional<Message> message(UUID event, Content.Message announced) {
    boolean mime = announced instanceof Content.Mime;
    Duration timeout = announced.bytes() > MAX_SMALL_BYTES ? LARGE_TIMEOUT : SMALL_TIMEOUT;
    try {
      return Optional.of(unlessPaused(timeout, () -> inEitherForm(event, mime, timeout)));
    } catch (OrderServiceException e) {
      if (ERASED.equals(e.problem())) {
        return Optional.empty();
      }
      if (CONTENT_EXPIRED.equals(e.problem())) {
        throw new UnreadableRecord(
            "the message has expired (orders.attachments.retention); request the email again with a new key");
      }
      throw e.status() == 404
          ? orders.notFound(event, "message")
          : new OrderLookupFailed("Waiting for the message: " + e.getMessage(), false);
    }
  }

  /** After a restore of its database, the shop may have repeated the request in the other form. */
  private Message inEitherForm(UUID event, boolean mime, Duration timeout) {
    try {
      return inForm(event, mime, timeout);
    } catch (OrderServiceException missing) {
      if (missing.status() != 404) {
        throw missing;
      }
      return inForm(event, !mime, timeout);
    }
  }

  private Message inForm(UUID event, boolean mime, Duration timeout) {
    return mime
        ? new Message.Mime(
            RawMessage.parse(client.download(MIME, timeout, "/events/{event}/mime", event)))
        : client.get(Message.Fields.class, timeout, "/events/{event}/message", event);
  }

  private <T> T unlessPaused(Duration timeout, Supplier<T> requests) {
    Outage outage = pausingOutage();
    if (outage != null) {
      throw outage.failure();
    }
    try {
      return Deadline.within(timeout, requests);
    } catch (OrderServiceException e) {
      if (e.status() == 0) {
        latestOutage = new Outage(clock.instant(), e);
      }
      throw e;
    }
  }

  private @Nullable Outage pausingOutage() {
    Outage outage = latestOutage;
    return outage != null && outage.pauses(clock.instant()) ? outage : null;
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
      files.add(new Attachment(listed.name(), listed.contentType(), content, listed.contentId()));
    }
    return files.size() == wanted.count() ? new Complete(files) : new Impossible(DIFFERENT);
  }

  private byte[] content(UUID event, int index, Duration timeout) {
    return client.get(byte[].class, timeout, "/events/{event}/attachments/{index}", event, index);
  }

  /** HTTP 404 is temporary: if the files are lost, the next listing is empty. */
  private static Download failed(OrderServiceException e) {
    if (ERASED.equals(e.problem())) {
      return new CustomerErased();
    }
    if (CONTENT_EXPIRED.equals(e.problem())) {
      return new Impossible(EXPIRED);
    }
    return new Unavailable("Waiting for the attachments: " + e.getMessage());
  }
}
