package id.kabar.notification.provider.resend;

import id.kabar.notification.provider.ApiResponse;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.ContentIds;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.HttpEmailProvider;
import id.kabar.notification.provider.RequiredSetting;
import id.kabar.notification.provider.options.Tags;
import id.kabar.notification.settings.Mailbox;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Lazy;
import org.springframework.http.MediaTypeFactory;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Sends through Resend's {@code POST /emails}, with the event id as idempotency key and tag. */
@Component("resend")
@Lazy
final class ResendProvider implements HttpEmailProvider {

  /** Resend reports a malformed key or sender as a validation error, like a malformed recipient. */
  private static final Pattern ACCOUNT_ERROR =
      Pattern.compile("(?i)API key|`(from|reply_to)`|domain is not verified");

  private static final int MAX_METADATA = 48;
  private static final Predicate<String> WORD = Tags.matching("[\\w-]{1,256}");

  private final HttpApi api;
  private final URI url;
  private final String apiKey;

  ResendProvider(HttpApi api, ResendSettings settings) {
    this.api = api;
    this.url = RequiredSetting.url("email.resend.url", settings.url());
    this.apiKey =
        RequiredSetting.text(
            "email.resend.api-key",
            settings.apiKey(),
            "Create a key with sending access at Resend.");
  }

  @Override
  public String send(UUID key, Email email, Handover handover) {
    ApiResponse response =
        api.submit(
            HttpApi.below(url, "/emails"),
            headers -> {
              headers.setBearerAuth(apiKey);
              headers.set("Idempotency-Key", key.toString());
            },
            request(key, ContentIds.restrict(email, ".{1,127}")),
            handover);
    if (!response.isSuccessful()) {
      throw notSent(response);
    }
    return response.messageId("/id");
  }

  private static ObjectNode request(UUID key, Email email) {
    ObjectNode request = JsonMapper.shared().createObjectNode();
    request.put("from", Mailbox.parse(email.from()).quoted()).putArray("to").add(email.to());
    request.put("subject", email.subject()).put("text", email.text()).put("html", email.html());
    List<String> replyTo = email.replyAddresses().stream().map(Mailbox::quoted).toList();
    if (!replyTo.isEmpty()) {
      request.putPOJO("reply_to", replyTo.size() == 1 ? replyTo.getFirst() : replyTo);
    }
    email
        .headers()
        .forEach((name, value) -> request.withObjectProperty("headers").put(name, value));
    tags(key, Tags.of(email.instructionsOrEmpty()))
        .forEach(
            (name, value) ->
                request
                    .withArrayProperty("tags")
                    .addObject()
                    .put("name", name)
                    .put("value", value));
    for (Attachment file : email.attachments()) {
      ObjectNode attachment =
          request.withArrayProperty("attachments").addObject().put("filename", file.name());
      if (typeMatchesExtension(file)) {
        attachment.put("content_type", file.contentType());
      }
      if (file.contentId() != null) {
        attachment.put("content_id", file.contentId());
      }
      attachment.put("content", file.content());
    }
    return request;
  }

  /** Each needs a name of its own. Symfony's transport names a tag after its header. */
  private static Map<String, String> tags(UUID key, Tags own) {
    Map<String, String> tags = new LinkedHashMap<>(own.metadataWithin(MAX_METADATA, WORD, WORD));
    own.tagsWithin(1, WORD).forEach(tag -> tags.put(Tags.TAG, tag));
    tags.put(DeliveryReport.METADATA_KEY, key.toString());
    return tags;
  }

  /**
   * Resend is reported to accept and then drop an email if the two differ. Without a media type it
   * derives one from the extension.
   */
  private static boolean typeMatchesExtension(Attachment file) {
    return MediaTypeFactory.getMediaType(file.name())
        .filter(type -> type.toString().equalsIgnoreCase(file.baseType()))
        .isPresent();
  }

  @Override
  public boolean hasFieldFor(String header) {
    return header.equalsIgnoreCase("Reply-To") || Tags.HEADERS.test(header);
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
  public boolean supportsIdempotencyKeys() {
    return true;
  }

  @Override
  public String idempotencyScope() {
    return url.getHost();
  }

  @Override
  public Optional<String> checkLogin() {
    ApiResponse response =
        api.get(HttpApi.below(url, "/domains"), headers -> headers.setBearerAuth(apiKey));
    boolean sendingOnly =
        response.status() == 401 && response.field("/name").equals("restricted_api_key");
    if (!response.isSuccessful() && !sendingOnly) {
      throw notSent(response);
    }
    return Optional.of("Resend accepts the API key");
  }

  private static EmailNotSent notSent(ApiResponse response) {
    return new EmailNotSent(
        response
            .failure()
            .withHint(hint(response))
            .withSettings(
                "email.resend.api-key, and that the domain of email.from is verified at Resend"));
  }

  private static @Nullable FailureKind hint(ApiResponse response) {
    return switch (response.field("/name")) {
      case "invalid_idempotent_request" -> FailureKind.KEY_CONFLICT;
      case "concurrent_idempotent_requests" -> FailureKind.KEY_IN_FLIGHT;
      case "daily_quota_exceeded", "monthly_quota_exceeded" -> FailureKind.QUOTA;
      case "invalid_attachment" -> FailureKind.RECIPIENT;
      case "rate_limit_exceeded" -> FailureKind.RATE_LIMIT;
      case "invalid_from_address", "invalid_api_key", "missing_api_key" -> FailureKind.ACCOUNT;
      default ->
          response.status() == 400 || response.status() == 422
              ? validationHint(response.field("/message"))
              : null;
    };
  }

  private static @Nullable FailureKind validationHint(String message) {
    if (message.contains("`to`")) {
      return FailureKind.RECIPIENT;
    }
    return ACCOUNT_ERROR.matcher(message).find() ? FailureKind.ACCOUNT : null;
  }
}
