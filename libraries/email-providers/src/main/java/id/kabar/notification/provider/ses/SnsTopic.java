package id.kabar.notification.provider.ses;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.provider.ApiResponse;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.WebhookNotAuthentic;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.ConcurrentLruCache;
import tools.jackson.databind.JsonNode;

/**
 * Verifies the messages of one trusted SNS topic. A certificate is trusted because it is downloaded
 * from the topic's own SNS endpoint; no other host that a message names is ever contacted.
 */
final class SnsTopic {

  private static final Pattern ARN =
      Pattern.compile("arn:aws[a-z-]*:sns:(" + SesSettings.REGION_PATTERN + "):\\d{12}:[\\w-]+");
  private static final List<String> NOTIFICATION_FIELDS =
      List.of("Message", "MessageId", "Subject", "Timestamp", "TopicArn", "Type");
  private static final List<String> CONFIRMATION_FIELDS =
      List.of("Message", "MessageId", "SubscribeURL", "Timestamp", "Token", "TopicArn", "Type");

  private final HttpApi api;
  private final String arn;
  private final URI endpoint;
  private final Pattern certificateUrl;
  private final ConcurrentLruCache<String, PublicKey> keys =
      new ConcurrentLruCache<>(8, this::download);

  /**
   * Unauthenticated requests cause downloads, which must not occupy the connections for sending.
   */
  private final Lock downloading = new ReentrantLock();

  SnsTopic(HttpApi api, String arn, SesSettings settings) {
    Matcher parts = ARN.matcher(arn);
    if (!parts.matches()) {
      throw new InvalidConfigurationPropertyValueException(
          "email.ses.topic-arns",
          arn,
          "Each entry must have the form arn:aws:sns:REGION:ACCOUNT:TOPIC.");
    }
    this.api = api;
    this.arn = arn;
    this.endpoint = HttpApi.below(settings.snsEndpoint(parts.group(1)), "/");
    this.certificateUrl =
        Pattern.compile(
            Pattern.quote(endpoint.toString()) + "SimpleNotificationService-\\w{1,64}\\.pem");
  }

  void verify(JsonNode message) {
    String url = message.path("SigningCertURL").asString("");
    if (!certificateUrl.matcher(url).matches()) {
      throw new WebhookNotAuthentic("SigningCertURL is not a certificate at " + endpoint);
    }
    String algorithm =
        switch (message.path("SignatureVersion").asString("")) {
          case "1" -> "SHA1withRSA";
          case "2" -> "SHA256withRSA";
          default -> throw new WebhookNotAuthentic("SignatureVersion must be 1 or 2.");
        };
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initVerify(key(url));
      signature.update(signedText(message).getBytes(UTF_8));
      if (!signature.verify(Base64.getDecoder().decode(message.path("Signature").asString("")))) {
        throw new WebhookNotAuthentic("The SNS signature does not match the message.");
      }
    } catch (IllegalArgumentException | GeneralSecurityException e) {
      throw new WebhookNotAuthentic("The SNS signature is malformed: " + e.getMessage());
    }
  }

  private static String signedText(JsonNode message) {
    boolean notification = message.path("Type").asString("").equals("Notification");
    StringBuilder text = new StringBuilder();
    for (String field : notification ? NOTIFICATION_FIELDS : CONFIRMATION_FIELDS) {
      String value = message.path(field).asString("");
      // A line break would allow signed text to be moved from one field into another.
      if (!field.equals("Message") && value.contains("\n")) {
        throw new WebhookNotAuthentic(field + " must be a single line.");
      }
      if (message.hasNonNull(field)) {
        text.append(field).append('\n').append(value).append('\n');
      }
    }
    return text.toString();
  }

  private PublicKey key(String url) {
    if (keys.contains(url)) {
      return keys.get(url);
    }
    downloading.lock();
    try {
      return keys.get(url);
    } finally {
      downloading.unlock();
    }
  }

  private PublicKey download(String url) {
    var pem = new ByteArrayInputStream(get(URI.create(url)).getBytes(UTF_8));
    try {
      return CertificateFactory.getInstance("X.509").generateCertificate(pem).getPublicKey();
    } catch (CertificateException e) {
      throw new WebhookNotAuthentic("SigningCertURL returned no certificate: " + e.getMessage());
    }
  }

  void confirmSubscription(String token) {
    get(
        URI.create(
            endpoint
                + "?Action=ConfirmSubscription&TopicArn="
                + arn
                + "&Token="
                + URLEncoder.encode(token, UTF_8)));
  }

  private String get(URI url) {
    ApiResponse response = api.get(url, _ -> {});
    if (!response.isSuccessful()) {
      throw new EmailNotSent(response.failure());
    }
    return response.body();
  }
}
