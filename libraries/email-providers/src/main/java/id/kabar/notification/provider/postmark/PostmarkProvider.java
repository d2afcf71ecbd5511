package id.kabar.notification.provider.postmark;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.provider.ApiResponse;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.HttpEmailProvider;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.RequiredSetting;
import id.kabar.notification.provider.options.Tags;
import id.kabar.notification.settings.Mailbox;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Lazy;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Sends through Postmark's {@code POST /email}, and finds accepted emails by their metadata. */
@Component("postmark")
@Lazy
final class PostmarkProvider implements HttpEmailProvider {

  private static final Logger log = LoggerFactory.getLogger(PostmarkProvider.class);

  private static final Set<String> STREAM_ERRORS = Set.of("1235", "1236");
  private static final int MAX_REPLY_TO_LENGTH = 255;
  private static final Set<String> LINK_TRACKING =
      Set.of("None", "HtmlAndText", "HtmlOnly", "TextOnly");

  private final HttpApi api;
  private final URI url;
  private final String token;
  private final String stream;

  PostmarkProvider(HttpApi api, PostmarkSettings settings) {
    this.api = api;
    this.url = RequiredSetting.url("email.postmark.url", settings.url());
    this.token =
        RequiredSetting.text(
            "email.postmark.server-token",
            settings.serverToken(),
            "Use the API token of the Postmark server, not that of the account.");
    this.stream = settings.messageStream();
  }

  @Override
  public String send(UUID key, Email email, Handover handover) {
    ObjectNode request = request(key, email);
    ApiResponse response =
        api.submit(HttpApi.below(url, "/email"), this::authenticate, request, handover);
    if (!request.path("MessageStream").asString().equals(stream)
        && STREAM_ERRORS.contains(response.field("/ErrorCode"))) {
      throw new EmailNotSent(
          failure(response).withHint(FailureKind.RECIPIENT)); // only its own stream
    }
    return successful(response).messageId("/MessageID");
  }

  private ObjectNode request(UUID key, Email email) {
    ObjectNode request =
        JsonMapper.shared()
            .createObjectNode()
            .put("From", Mailbox.parse(email.from()).quoted())
            .put("To", email.to())
            .put("Subject", email.subject())
            .put("TextBody", email.text())
            .put("HtmlBody", email.html())
            .put("MessageStream", stream);
    if (email.replyTo() != null) {
      addReplyTo(request, email.replyAddresses());
    }
    (email.headers().containsKey("Message-ID") ? email.withHeader("X-PM-KeepID", "true") : email)
        .headers()
        .forEach((name, value) -> addHeader(request, name, value));
    Tags tags = PostmarkTags.of(email.instructionsOrEmpty());
    tags.tags().forEach(tag -> request.put("Tag", tag));
    tags.metadata().forEach(request.withObjectProperty("Metadata")::put);
    request.withObjectProperty("Metadata").put(DeliveryReport.METADATA_KEY, key.toString());
    if (email.confidential()) {
      request.put("TrackLinks", "None").put("TrackOpens", false);
    }
    for (Attachment file : email.attachments()) {
      ObjectNode attachment =
          request
              .withArrayProperty("Attachments")
              .addObject()
              .put("Name", file.name())
              .put("ContentType", file.contentType())
              .put("Content", file.content());
      if (file.contentId() != null) {
        attachment.put("ContentID", "cid:" + file.contentId());
      }
    }
    return request;
  }

  private static void addReplyTo(ObjectNode request, List<Mailbox> mailboxes) {
    List<String> kept = new ArrayList<>(mailboxes.stream().map(Mailbox::quoted).toList());
    while (kept.size() > 1 && String.join(",", kept).length() > MAX_REPLY_TO_LENGTH) {
      kept.removeLast();
    }
    if (kept.size() < mailboxes.size()) {
      RenderWarnings.add("its reply addresses are too long for Postmark; see X-Further-Reply-To");
      addHeader(
          request,
          "X-Further-Reply-To",
          mailboxes.stream()
              .skip(kept.size())
              .map(Mailbox::address)
              .collect(Collectors.joining(", ")));
    }
    request.put("ReplyTo", String.join(",", kept));
  }

  /** The API has fields for the options that a message sets in headers over SMTP. */
  private static void addHeader(ObjectNode request, String name, String value) {
    switch (name.toLowerCase(Locale.ROOT)) {
      case "x-pm-message-stream" -> request.put("MessageStream", value);
      case "x-pm-trackopens" -> request.put("TrackOpens", Boolean.parseBoolean(value));
      case String it when it.equals("x-pm-tracklinks") && LINK_TRACKING.contains(value) ->
          request.put("TrackLinks", value);
      default ->
          request.withArrayProperty("Headers").addObject().put("Name", name).put("Value", value);
    }
  }

  @Override
  public boolean hasFieldFor(String header) {
    return header.equalsIgnoreCase("Reply-To")
        || Tags.HEADERS.test(header)
        || PostmarkTags.HEADERS.test(header);
  }

  @Override
  public boolean supportsBrands() {
    return true;
  }

  @Override
  public boolean supportsAttachments() {
    return true;
  }

  @Override
  public boolean supportsInlineAttachments() {
    return true;
  }

  @Override
  public Optional<Duration> maxCallTime() {
    return Optional.of(api.timeoutWithoutKeys());
  }

  @Override
  public Optional<String> checkLogin() {
    boolean sandbox = get("/server").field("/DeliveryType").equals("Sandbox");
    return Optional.of(
        "Postmark accepts the server token"
            + (sandbox ? "; this is a sandbox server, which delivers no email" : ""));
  }

  @Override
  public boolean supportsLookup() {
    return true;
  }

  /**
   * A search covers one stream. The message that may have named another can be erased or expired by
   * now, so this tries each of the server's streams, which are at most ten.
   */
  @Override
  public Optional<String> findMessageId(UUID key) {
    Optional<String> found = find(key, stream);
    try {
      return found.or(() -> otherStreams().flatMap(other -> find(key, other).stream()).findFirst());
    } catch (EmailNotSent e) { // the next email may still be found in the configured stream
      log.warn("Failed to search Postmark's other streams; retrying later: {}", e.getMessage());
      return found;
    }
  }

  private Stream<String> otherStreams() {
    return get("/message-streams")
        .json()
        .path("MessageStreams")
        .valueStream()
        .filter(it -> !it.path("MessageStreamType").asString("").equals("Inbound"))
        .map(it -> it.path("ID").asString(""))
        .filter(id -> !id.equals(stream));
  }

  /** Compares the metadata again: a search that ignored the filter must not count as evidence. */
  private Optional<String> find(UUID key, String inStream) {
    String filter = "metadata_" + DeliveryReport.METADATA_KEY + "=" + key;
    ApiResponse found =
        get(
            "/messages/outbound?count=1&offset=0&"
                + filter
                + "&messagestream="
                + URLEncoder.encode(inStream, UTF_8));
    return found.field("/Messages/0/Metadata/" + DeliveryReport.METADATA_KEY).equals(key.toString())
        ? Optional.of(found.messageId("/Messages/0/MessageID"))
        : Optional.empty();
  }

  private ApiResponse get(String path) {
    return successful(api.get(HttpApi.below(url, path), this::authenticate));
  }

  private void authenticate(HttpHeaders headers) {
    headers.set("X-Postmark-Server-Token", token);
    headers.setAccept(List.of(MediaType.APPLICATION_JSON));
  }

  private static ApiResponse successful(ApiResponse response) {
    if (response.isSuccessful()) {
      return response;
    }
    throw new EmailNotSent(failure(response));
  }

  private static FailureReport failure(ApiResponse response) {
    String code = response.field("/ErrorCode");
    String message = response.field("/Message");
    return response
        .failure(code.isEmpty() ? "" : "ErrorCode " + code, message)
        .withHint(response.status() == 413 ? null : hint(code, message))
        .withSettings(
            "email.postmark.server-token, email.postmark.message-stream, and that email.from is a confirmed sender at Postmark");
  }

  /** Most errors have the status 422; the error code tells them apart. */
  private static @Nullable FailureKind hint(String code, String message) {
    return switch (code) {
      // token, sender signature, account approval
      case "10", "400", "401", "412", "413" -> FailureKind.ACCOUNT;
      case "405" -> message.contains("credits") ? FailureKind.QUOTA : FailureKind.ACCOUNT;
      case "100" -> FailureKind.UNAVAILABLE; // maintenance
      case "406", "411" -> FailureKind.RECIPIENT; // suppressed, forbidden attachment type
      case "300" -> {
        if (message.contains("'To'")) {
          yield FailureKind.RECIPIENT;
        }
        yield message.contains("'From'") || message.contains("'Reply") ? FailureKind.ACCOUNT : null;
      }
      default -> STREAM_ERRORS.contains(code) ? FailureKind.ACCOUNT : null;
    };
  }
}
