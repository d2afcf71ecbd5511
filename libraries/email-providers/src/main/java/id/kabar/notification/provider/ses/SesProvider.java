package id.kabar.notification.provider.ses;

import id.kabar.notification.provider.ApiResponse;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.ContentIds;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.HttpEmailProvider;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.RawEmailProvider;
import id.kabar.notification.provider.RequiredSetting;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.provider.mime.TextParts;
import id.kabar.notification.provider.options.Tags;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import software.amazon.awssdk.http.SdkHttpMethod;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends through SES v2 {@code SendEmail}, with the event id as a message tag. The SDK's client is
 * not used: by default it repeats a request whose response was lost, which can send a duplicate.
 */
@Component("ses")
@Lazy
final class SesProvider implements HttpEmailProvider, RawEmailProvider {

  private final HttpApi api;
  private final URI url;
  private final SesSigner signer;
  private final @Nullable String configurationSet;

  SesProvider(HttpApi api, SesSettings settings, Environment environment) {
    String advice = "Use the code of an AWS Region, such as ap-southeast-3.";
    String region =
        RequiredSetting.text(
            "email.ses.region",
            settings.region() == null ? environment.getProperty("aws.region") : settings.region(),
            advice);
    if (!region.matches(SesSettings.REGION_PATTERN)) {
      throw new InvalidConfigurationPropertyValueException("email.ses.region", region, advice);
    }
    this.api = api;
    this.url = settings.sesEndpoint(region);
    this.signer = SesSigner.of(settings, region);
    this.configurationSet = settings.configurationSet();
  }

  @Override
  public String send(UUID key, Email email, Handover handover) {
    Email accepted = ContentIds.restrict(email, ".{1,78}");
    ApiResponse response =
        email.confidential()
            ? submitUntracked(
                request(key, accepted), () -> request(key, SesLinks.untracked(accepted)), handover)
            : submit(request(key, accepted), handover);
    return messageId(response);
  }

  @Override
  public String sendRaw(UUID key, RawEmail email, Handover handover) {
    RawMessage message = email.message();
    ApiResponse response =
        email.confidential()
            ? submitUntracked(
                request(key, email, message),
                () -> request(key, email, SesLinks.untracked(message)),
                handover)
            : submit(request(key, email, message), handover);
    if (!response.isSuccessful() && lacksOwnResource(message, response)) {
      throw new EmailNotSent(notSent(response).report().withHint(FailureKind.RECIPIENT));
    }
    return messageId(response);
  }

  /**
   * Whether the configuration set or the list that SES cannot use is one that the message names.
   */
  private boolean lacksOwnResource(RawMessage message, ApiResponse response) {
    String text = notSent(response).report().text().toLowerCase(Locale.ROOT);
    boolean ownSet =
        configurationSet == null && message.value(SesHeaders.CONFIGURATION_SET) != null;
    boolean ownList = message.value(SesHeaders.LIST) != null;
    return errorName(response).equals("NotFoundException")
        ? ownSet || (ownList && !text.contains("configuration set"))
        : isAccessDenied(response) && text.contains(":contact-list/");
  }

  private static String messageId(ApiResponse response) {
    if (!response.isSuccessful()) {
      throw notSent(response);
    }
    return response.messageId("/MessageId");
  }

  /**
   * The override needs a permission of its own. A shop that lacks it still gets its email sent: SES
   * has certainly not accepted a denied request.
   */
  private ApiResponse submitUntracked(
      ObjectNode request, Supplier<ObjectNode> withMarkedLinks, Handover handover) {
    request
        .putObject("ConfigurationOverrides")
        .putObject("Tracking")
        .put("OpenTrackingEnabled", "DISABLED")
        .put("ClickTrackingEnabled", "DISABLED");
    ApiResponse response = submit(request, handover);
    return isAccessDenied(response) ? submit(withMarkedLinks.get(), handover) : response;
  }

  private ApiResponse submit(ObjectNode request, Handover handover) {
    URI endpoint = HttpApi.below(url, "/v2/email/outbound-emails");
    byte[] body = HttpApi.jsonBytes(request);
    return api.submit(endpoint, signer.sign(SdkHttpMethod.POST, endpoint, body), body, handover);
  }

  /** Without a destination, SES would mail the addresses in the headers of a raw email. */
  private ObjectNode withoutContent(Outgoing email, Map<String, String> tags) {
    Mailbox to = Mailbox.ofAddress(email.to());
    if (!to.hasAsciiAddress()) {
      throw new EmailNotSent(
          FailureReport.noResponse(
              Stage.PREPARE,
              "Amazon SES does not support non-ASCII characters in the recipient's address"));
    }
    ObjectNode request = JsonMapper.shared().createObjectNode();
    request.put("FromEmailAddress", Mailbox.parse(email.from()).encoded());
    request.putObject("Destination").putArray("ToAddresses").add(to.address());
    tags.forEach(
        (name, value) ->
            request
                .withArrayProperty("EmailTags")
                .addObject()
                .put("Name", name)
                .put("Value", value));
    return configurationSet == null
        ? request
        : request.put("ConfigurationSetName", configurationSet);
  }

  private ObjectNode request(UUID key, RawEmail email, RawMessage message) {
    ObjectNode request = withoutContent(email, SesHeaders.tags(message, key));
    RawMessage sent =
        configurationSet == null ? message : message.without(SesHeaders.CONFIGURATION_SET);
    Optional.ofNullable(sent.value(SesHeaders.CONFIGURATION_SET))
        .ifPresent(own -> request.put("ConfigurationSetName", own));
    SesHeaders.addList(message, request);
    sent =
        Tags.hide(
            Tags.METADATA_HEADERS.or(SesHeaders.LIST::equalsIgnoreCase),
            sent.without(SesHeaders.TAGS));
    request
        .putObject("Content")
        .putObject("Raw")
        .put("Data", TextParts.inSevenBits(sent).toBytes()); // tracking garbles 8-bit text
    return request;
  }

  private ObjectNode request(UUID key, Email email) {
    ObjectNode request = withoutContent(email, Map.of(DeliveryReport.METADATA_KEY, key.toString()));

    if (email.replyTo() != null) {
      request.putArray("ReplyToAddresses").add(Mailbox.parse(email.replyTo()).encoded());
    }
    ObjectNode message = request.putObject("Content").putObject("Simple");
    message.set("Subject", content(email.subject()));
    message.putObject("Body").set("Text", content(email.text())).set("Html", content(email.html()));
    email
        .headers()
        .forEach(
            (name, value) ->
                message
                    .withArrayProperty("Headers")
                    .addObject()
                    .put("Name", name)
                    .put("Value", value));
    for (Attachment file : email.attachments()) {
      ObjectNode attachment =
          message
              .withArrayProperty("Attachments")
              .addObject()
              .put("FileName", file.name())
              .put("ContentType", file.contentType())
              .put("ContentDisposition", file.contentId() == null ? "ATTACHMENT" : "INLINE")
              .put("ContentTransferEncoding", "BASE64") // the default, SEVEN_BIT, changes the bytes
              .put("RawContent", file.content());
      if (file.contentId() != null) {
        attachment.put("ContentId", file.contentId());
      }
    }
    return request;
  }

  private static ObjectNode content(String text) {
    return JsonMapper.shared().createObjectNode().put("Data", text).put("Charset", "UTF-8");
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
    URI endpoint = HttpApi.below(url, "/v2/email/account");
    ApiResponse account = api.get(endpoint, signer.sign(SdkHttpMethod.GET, endpoint, new byte[0]));
    if (isAccessDenied(account)) {
      return Optional.of(
          "AWS accepts the credentials; allow ses:GetAccount to check the account's status too");
    }
    if (!account.isSuccessful()) {
      throw notSent(account);
    }
    if (account.field("/SendingEnabled").equals("false")) {
      throw new EmailNotSent(
          FailureReport.noResponse(Stage.LOGIN, "Sending is disabled for this SES account")
              .withHint(FailureKind.ACCOUNT)
              .withSettings("email.ses.region and the account's status in the SES console"));
    }
    boolean sandbox = account.field("/ProductionAccessEnabled").equals("false");
    return Optional.of(
        "SES accepts the credentials"
            + (sandbox
                ? "; the account is in the sandbox and sends only to verified addresses"
                : ""));
  }

  private static EmailNotSent notSent(ApiResponse response) {
    String name = errorName(response);
    // A signature error goes on to quote the signed headers, including the session token.
    String message =
        (response.field("/message") + response.field("/Message"))
            .replaceFirst("(?s)The Canonical String.*", "");
    return new EmailNotSent(
        response
            .failure(name, message)
            .withHint(hint(name, message.toLowerCase(Locale.ROOT)))
            .withSettings(
                "the AWS credentials, email.ses.region, email.ses.configuration-set, that email.from is verified, and that the account has left the SES sandbox"));
  }

  private static boolean isAccessDenied(ApiResponse response) {
    return errorName(response).equals("AccessDeniedException");
  }

  /** AWS may put a namespace before the name and a URL after it. */
  private static String errorName(ApiResponse response) {
    String header = response.header("x-amzn-ErrorType");
    return (header.isEmpty() ? response.field("/__type") : header)
        .replaceFirst(":.*", "")
        .replaceFirst(".*#", "");
  }

  private static @Nullable FailureKind hint(String name, String message) {
    return switch (name) {
      case "TooManyRequestsException", "ThrottlingException", "Throttling" ->
          message.contains("quota") ? FailureKind.QUOTA : FailureKind.RATE_LIMIT;
      case "LimitExceededException" ->
          message.contains("quota") ? FailureKind.QUOTA : FailureKind.ACCOUNT;
      case "AccountSuspendedException",
          "SendingPausedException",
          "MailFromDomainNotVerifiedException",
          "NotFoundException",
          "AccessDeniedException",
          "ExpiredTokenException",
          "InvalidSignatureException",
          "RequestExpired" ->
          FailureKind.ACCOUNT;
      // An unverified recipient also concerns the account: it is still in the sandbox.
      case "MessageRejected" -> message.contains("not verified") ? FailureKind.ACCOUNT : null;
      default -> null;
    };
  }
}
