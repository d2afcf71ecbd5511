package id.kabar.notification.provider.sendgrid;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import com.sendgrid.Method;
import com.sendgrid.Request;
import com.sendgrid.SendGrid;
import com.sendgrid.helpers.eventwebhook.EventWebhook;
import com.sendgrid.helpers.eventwebhook.EventWebhookHeader;
import com.sendgrid.helpers.mail.Mail;
import com.sendgrid.helpers.mail.objects.Attachments;
import com.sendgrid.helpers.mail.objects.ClickTrackingSetting;
import com.sendgrid.helpers.mail.objects.Content;
import com.sendgrid.helpers.mail.objects.Email;
import com.sendgrid.helpers.mail.objects.GoogleAnalyticsSetting;
import com.sendgrid.helpers.mail.objects.MailSettings;
import com.sendgrid.helpers.mail.objects.OpenTrackingSetting;
import com.sendgrid.helpers.mail.objects.Setting;
import com.sendgrid.helpers.mail.objects.TrackingSettings;
import id.kabar.notification.content.mime.MimeConverter;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.GivenMime;
import id.kabar.notification.provider.ProviderContract;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.WebhookNotAuthentic;
import id.kabar.notification.sending.failure.FailureClassifier;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UnsupportedEncodingException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.Security;
import java.security.Signature;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import okhttp3.tls.HeldCertificate;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SendGridProviderTest extends ProviderContract {

  private static final KeyPair KEYS = new HeldCertificate.Builder().ecdsa256().build().keyPair();
  private static final String PUBLIC_KEY =
      Base64.getEncoder().encodeToString(KEYS.getPublic().getEncoded());
  private static final String TIMESTAMP = "1796119200";

  @Override
  protected String name() {
    return "sendgrid";
  }

  @Override
  protected List<String> settings() {
    return List.of("email.sendgrid.api-key=SG.test", "email.sendgrid.webhook-keys=" + PUBLIC_KEY);
  }

  @Override
  protected List<Attachment> attachmentsOf(LoggedRequest request) {
    return attachmentsAt(request, "/attachments", "filename", "type", "content").stream()
        .map(file -> new Attachment(decode(file.name()), file.contentType(), file.content()))
        .toList();
  }

  private static String decode(String name) {
    assertThat(name).matches("[ -~]+").doesNotContain(";", "\"");
    try {
      return MimeUtility.decodeText(name);
    } catch (UnsupportedEncodingException e) {
      throw new AssertionError(name, e);
    }
  }

  @Override
  protected List<String> contentIdsOf(LoggedRequest request) {
    return fieldsNamed("content_id", request);
  }

  @Override
  protected String allowedContentIds() {
    return "[^;,]+";
  }

  @Override
  protected ResponseDefinitionBuilder accepted() {
    return aResponse().withStatus(202).withHeader("X-Message-Id", "m-1");
  }

  @ParameterizedTest
  @MethodSource("emailsForVendorLibraries")
  void makesTheSameRequestAsSendGridsLibrary(id.kabar.notification.provider.Email email)
      throws IOException, AddressException {
    Mail mail =
        new Mail(
            mailbox(email.from()),
            email.subject(),
            new Email(email.to()),
            new Content("text/plain", email.text()));
    mail.addContent(new Content("text/html", email.html()));
    mail.setReplyTo(mailbox(email.replyTo()));
    email.headers().forEach(mail::addHeader);
    if (email.confidential()) {
      mail.setTrackingSettings(withoutTracking());
    }
    mail.getPersonalization().getFirst().addCustomArg("kabar_event_id", KEY.toString());
    for (Attachment file : email.attachments()) {
      mail.addAttachments(
          new Attachments.Builder(file.name(), new ByteArrayInputStream(file.content()))
              .withType(file.contentType())
              .withDisposition(file.contentId() == null ? "attachment" : "inline")
              .withContentId(file.contentId())
              .build());
    }
    Setting enabled = new Setting();
    enabled.setEnable(true);
    MailSettings settings = new MailSettings();
    settings.setBypassUnsubscribeManagement(enabled);
    mail.setMailSettings(settings);
    Request request = new Request();
    request.setMethod(Method.POST);
    request.setEndpoint("mail/send");
    request.setBody(mail.build());
    SendGrid library = new SendGrid("SG.test", true);
    library.setHost("127.0.0.1:" + server.port());

    library.api(request);

    assertSameRequestAsTheVendorLibrary(email, "Authorization");
  }

  private static Email mailbox(String text) throws AddressException {
    var parsed = new InternetAddress(text);
    return new Email(parsed.getAddress(), parsed.getPersonal());
  }

  private static TrackingSettings withoutTracking() {
    var clicks = new ClickTrackingSetting();
    clicks.setEnable(false);
    clicks.setEnableText(false);
    var opens = new OpenTrackingSetting();
    opens.setEnable(false);
    var analytics = new GoogleAnalyticsSetting();
    analytics.setEnable(false);
    var tracking = new TrackingSettings();
    tracking.setClickTrackingSetting(clicks);
    tracking.setOpenTrackingSetting(opens);
    tracking.setGoogleAnalyticsSetting(analytics);
    return tracking;
  }

  @ParameterizedTest
  @CsvSource({
    "400, personalizations.0.to.0.email, Does not contain a valid address., RECIPIENT",
    "400, from.email, Does not contain a valid address., ACCOUNT",
    "400, attachments.0.content, Is required., RECIPIENT",
    "400, subject, The subject is required., REJECTED",
    "401, '', Maximum credits exceeded, QUOTA",
    "401, '', The provided authorization grant is invalid, ACCOUNT",
    "403, '', You have exceeded your messaging limits, QUOTA",
    "403, from, The from address does not match a verified Sender Identity., ACCOUNT"
  })
  void classifiesErrors(int status, String field, String message, FailureKind kind) {
    respond(status, json(Map.of("errors", List.of(Map.of("field", field, "message", message)))));

    assertThat(FailureClassifier.classify(failure())).isEqualTo(kind);
    assertThat(failure().text()).isEqualTo(message);
  }

  @Test
  void bulkBypassesNoUnsubscribe() {
    provider.send(KEY, MimeConverter.convert(GivenMime.email("\nNews", false, true)));

    assertThat(onlyRequest().getBodyAsString()).contains("News").doesNotContain("bypass");
  }

  @Test
  void omitsTheParametersOfAMediaType() {
    var file = new Attachment("a.csv", "text/csv; charset=UTF-8", new byte[1]);

    assertThat(attachmentsOf(post(EMAIL.withAttachments(List.of(file)))))
        .extracting(Attachment::contentType)
        .containsExactly("text/csv");
  }

  @Test
  void loginCheckRequiresTheMailSendPermission() {
    respond(200, "{\"scopes\":[\"mail.send\"]}");
    assertThat(provider.checkLogin()).isPresent();
    assertThat(onlyRequest().getUrl()).isEqualTo("/v3/scopes");

    respond(200, "{\"scopes\":[\"stats.read\"]}");
    assertThatThrownBy(provider::checkLogin).hasMessageContaining("Mail Send");
  }

  @Test
  void namesInvalidSettings() {
    assertStartupNames("email.sendgrid.api-key", "");
    assertStartupNames("email.sendgrid.webhook-keys", "SG.test");
  }

  @ParameterizedTest
  @CsvSource({
    "processed, '', ACCEPTED,",
    "delivered, '', DELIVERED,",
    "deferred, '', DELAYED,",
    "spamreport, '', COMPLAINED,",
    "bounce, 550 budi@example.com is unknown, BOUNCED,",
    "bounce, 552 budi@example.com is full, FAILED,",
    "dropped, Unsubscribed Address, FAILED, Unsubscribed Address",
    "dropped, Bounced Address, BOUNCED, Bounced Address",
    "dropped, Recipient List over Package Quota, FAILED, Recipient List over Package Quota"
  })
  void readsReportsBesideIrrelevantAndMalformedEvents(
      String event, String reason, ReportKind kind, String detail) throws Exception {
    String body =
        """
        [{"event":"open"}, {"event":"delivered"},
         {"event":"%s","reason":"%s","timestamp":%s,"sg_event_id":"e1",
          "sg_message_id":"m-1.recvd-5f7-1.0","kabar_event_id":"%s"}]
        """
            .formatted(event, reason, TIMESTAMP, KEY);

    assertReport(read(body, headers(sign(body), TIMESTAMP)), kind, detail);
  }

  @ParameterizedTest
  @CsvSource({"bounce, BOUNCED", "blocked, FAILED", "expired, FAILED"})
  void onlyABounceOfTheTypeBounceBlamesTheAddress(String type, ReportKind kind) throws Exception {
    String body =
        """
        [{"event":"bounce","type":"%s","status":"5.0.0","timestamp":%s,"sg_event_id":"e1",
          "sg_message_id":"m-1.recvd-5f7-1.0","kabar_event_id":"%s"}]
        """
            .formatted(type, TIMESTAMP, KEY);

    assertReport(read(body, headers(sign(body), TIMESTAMP)), kind, "5.0.0");
  }

  @Test
  void verifiesSignaturesAsSendGridsLibraryDoes() throws Exception {
    String body = "[]\r\n";
    String signature = sign(body);
    Security.addProvider(new BouncyCastleProvider());
    try {
      EventWebhook library = new EventWebhook();
      assertThat(
              library.VerifySignature(
                  library.ConvertPublicKeyToECDSA(PUBLIC_KEY), body, signature, TIMESTAMP))
          .isTrue();
    } finally {
      Security.removeProvider(BouncyCastleProvider.PROVIDER_NAME);
    }

    assertThat(read(body, headers(signature, TIMESTAMP))).isEmpty();
    for (Map<String, String> wrong :
        List.of(
            headers(sign("[]"), TIMESTAMP),
            headers(signature, "1"),
            headers("?", TIMESTAMP),
            headers("", ""))) {
      assertThatThrownBy(() -> read(body, wrong)).isInstanceOf(WebhookNotAuthentic.class);
    }
  }

  private static Map<String, String> headers(String signature, String timestamp) {
    return Map.of(
        EventWebhookHeader.SIGNATURE.toString(),
        signature,
        EventWebhookHeader.TIMESTAMP.toString(),
        timestamp);
  }

  private static String sign(String body) throws GeneralSecurityException {
    Signature signature = Signature.getInstance("SHA256withECDSA");
    signature.initSign(KEYS.getPrivate());
    signature.update((TIMESTAMP + body).getBytes(UTF_8));
    return Base64.getEncoder().encodeToString(signature.sign());
  }
}
