package id.kabar.notification.provider.sendgrid;

import id.kabar.notification.provider.ApiResponse;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.ContentIds;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.FileNames;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.HttpEmailProvider;
import id.kabar.notification.provider.RequiredSetting;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.provider.options.Tags;
import id.kabar.notification.settings.Mailbox;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Lazy;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Sends through SendGrid's {@code POST /v3/mail/send}, with the event id as a custom argument. */
@Component("sendgrid")
@Lazy
final class SendGridProvider implements HttpEmailProvider {

  /** A spent quota has the same statuses as a wrong key. */
  private static final Pattern QUOTA = Pattern.compile("(?i)credits exceeded|messaging limits");

  private final HttpApi api;
  private final URI url;
  private final String apiKey;

  SendGridProvider(HttpApi api, SendGridSettings settings) {
    this.api = api;
    this.url = RequiredSetting.url("email.sendgrid.url", settings.url());
    this.apiKey =
        RequiredSetting.text(
            "email.sendgrid.api-key",
            settings.apiKey(),
            "Create a key with the Mail Send permission at SendGrid.");
  }

  @Override
  public String send(UUID key, Email email, Handover handover) {
    return successful(
            api.submit(
                HttpApi.below(url, "/v3/mail/send"),
                this::authenticate,
                request(key, ContentIds.restrict(email, "[^;,]+")),
                handover))
        .messageIdHeader("X-Message-Id");
  }

  private static ObjectNode request(UUID key, Email email) {
    ObjectNode request = JsonMapper.shared().createObjectNode().put("subject", email.subject());
    ObjectNode personalization = request.putArray("personalizations").addObject();
    personalization.putArray("to").addObject().put("email", email.to());
    SendGridOptions.addTo(request, email.instructionsOrEmpty());
    personalization
        .withObjectProperty("custom_args")
        .put(DeliveryReport.METADATA_KEY, key.toString());
    request.set("from", mailbox(Mailbox.parse(email.from())));
    var replyTo = email.replyAddresses().stream().map(SendGridProvider::mailbox).toList();
    if (replyTo.size() == 1) {
      request.set("reply_to", replyTo.getFirst());
    } else if (replyTo.size() > 1) {
      request.putArray("reply_to_list").addAll(replyTo);
    }
    if (SendGridUnsubscribes.mayBypass(email)) {
      request
          .withObjectProperty("mail_settings")
          .putObject("bypass_unsubscribe_management")
          .put("enable", true);
    }
    if (email.confidential()) {
      ObjectNode tracking = request.withObjectProperty("tracking_settings");
      tracking.putObject("click_tracking").put("enable", false).put("enable_text", false);
      tracking.putObject("open_tracking").put("enable", false);
      tracking.putObject("ganalytics").put("enable", false); // adds parameters to links
    }
    var content = request.putArray("content"); // SendGrid requires this order
    content.addObject().put("type", "text/plain").put("value", email.text());
    content
        .addObject()
        .put("type", "text/html")
        .put(
            "value",
            request.has("asm")
                ? SendGridUnsubscribes.withPlaceholders(email.html())
                : email.html());
    email
        .headers()
        .forEach((name, value) -> request.withObjectProperty("headers").put(name, value));
    for (Attachment file : email.attachments()) {
      // SendGrid rejects semicolons in both fields, and copies the name into headers unencoded.
      ObjectNode attachment =
          request
              .withArrayProperty("attachments")
              .addObject()
              .put("filename", FileNames.ascii(file.name()))
              .put("type", file.baseType())
              .put("disposition", file.contentId() == null ? "attachment" : "inline")
              .put("content", file.content());
      if (file.contentId() != null) {
        attachment.put("content_id", file.contentId());
      }
    }
    return request;
  }

  private static ObjectNode mailbox(Mailbox mailbox) {
    ObjectNode node = JsonMapper.shared().createObjectNode().put("email", mailbox.address());
    return mailbox.name().isEmpty() ? node : node.put("name", mailbox.name());
  }

  @Override
  public boolean hasFieldFor(String header) {
    return header.equalsIgnoreCase("Reply-To")
        || Tags.HEADERS.test(header)
        || header.equalsIgnoreCase(SendGridOptions.HEADER);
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
    JsonNode scopes =
        successful(api.get(HttpApi.below(url, "/v3/scopes"), this::authenticate))
            .json()
            .path("scopes");
    if (scopes.valueStream().noneMatch(scope -> scope.asString("").equals("mail.send"))) {
      throw new EmailNotSent(
          FailureReport.noResponse(Stage.LOGIN, "The API key lacks the Mail Send permission")
              .withHint(FailureKind.ACCOUNT)
              .withSettings("email.sendgrid.api-key"));
    }
    return Optional.of("SendGrid accepts the API key, which has the Mail Send permission");
  }

  private void authenticate(HttpHeaders headers) {
    headers.setBearerAuth(apiKey);
  }

  private static ApiResponse successful(ApiResponse response) {
    if (response.isSuccessful()) {
      return response;
    }
    String field = response.field("/errors/0/field");
    String message = response.field("/errors/0/message");
    throw new EmailNotSent(
        response
            .failure(field, message)
            .withHint(response.status() < 500 ? hint(field, message) : null)
            .withSettings(
                "email.sendgrid.api-key, and that email.from is a verified sender at SendGrid"));
  }

  private static @Nullable FailureKind hint(String field, String message) {
    if (Stream.of("personalizations.0.to", "attachments", "asm", "ip_pool")
        .anyMatch(field::startsWith)) {
      return FailureKind.RECIPIENT;
    }
    if (field.startsWith("from") || field.startsWith("reply_to")) {
      return FailureKind.ACCOUNT;
    }
    return QUOTA.matcher(message).find() ? FailureKind.QUOTA : null;
  }
}
