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
import com.sendgrid.helpers.mail.objects.ASM;
import com.sendgrid.helpers.mail.objects.Attachments;
import com.sendgrid.helpers.mail.objects.ClickTrackingSetting;
import com.sendgrid.helpers.mail.objects.Content;
import com.sendgrid.helpers.mail.objects.Email;
import com.sendgrid.helpers.mail.objects.GoogleAnalyticsSetting;
import com.sendgrid.helpers.mail.objects.MailSettings;
import com.sendgrid.helpers.mail.objects.OpenTrackingSetting;
import com.sendgrid.helpers.mail.objects.Setting;
import com.sendgrid.helpers.mail.objects.SubscriptionTrackingSetting;
import com.sendgrid.helpers.mail.objects.TrackingSettings;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.GivenMime;
import id.kabar.notification.provider.MailLibraries;
import id.kabar.notification.provider.ProviderContract;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.WebhookNotAuthentic;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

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
    "400, asm.group_id, The group is unknown., RECIPIENT",
    "400, ip_pool_name, The pool is not valid for your account., RECIPIENT",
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
    provider.send(KEY, GivenMime.CONVERTER.convert(GivenMime.email("\nNews", false, true)));

    assertThat(onlyRequest().getBodyAsString()).contains("News").doesNotContain("bypass");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      # X-SMTPAPI                                                             | text | mail_settings
      {"asm_group_id": "7"}                                                   | a    |
      {"asm_group_id": "news"}                                                | a    |
      {"filters": {"subscriptiontrack": {"settings": {"enable": "1"}}}}       | a    |
      {}                                         | <%asm_global_unsubscribe_url%>    |
      {}                                         | [Unsubscribe_Preferences]         |
      {}                                         | [Unsubscribe](https://a.example)  | {"bypass_unsubscribe_management":{"enable":true}}
      {}                                         | [Unsubscribe] https://a.example   | {"bypass_unsubscribe_management":{"enable":true}}
      {"asm_group_id": 0}                                                     | a    | {"bypass_unsubscribe_management":{"enable":true}}
      {"asm_group_id": null, "category": "a"}                                 | a    | {"bypass_unsubscribe_management":{"enable":true}}
      {"filters": {"subscriptiontrack": {"settings": {"enable": 0}}}}         | a    | {"bypass_unsubscribe_management":{"enable":true}}
      {"filters": {"bypass_list_management": {"settings": {"enable": 0}}}}    | a    | {"bypass_list_management":{"enable":false}}
      {"filters": {"bypass_bounce_management": {"settings": {"enable": 1}}, "bypass_list_management": {"settings": {"enable": 0}}}} | a | {"bypass_bounce_management":{"enable":true}}
      {"filters": {"bypass_bounce_management": {"settings": {"enable": 0}}, "bypass_list_management": {"settings": {"enable": 1}}}} | a | {"bypass_list_management":{"enable":true}}
      """)
  void addsNoBypassToAMessageThatManagesItsUnsubscribes(
      String options, String text, String settings) {
    JsonNode request = requestFor(GivenMime.email("X-SMTPAPI: " + options + "\n\n" + text));

    assertThat(request.get("mail_settings")).isEqualTo(settings == null ? null : tree(settings));
  }

  @Test
  void emailFromATemplateKeepsItsBypass() {
    assertThat(post(EMAIL.withHtml("[unsubscribe]")).getBodyAsString())
        .contains("bypass_unsubscribe");
  }

  @Test
  void optionsBecomeTheFieldsOfSendGridsLibrary() throws IOException {
    var group = new ASM();
    group.setGroupId(7);
    group.setGroupsToDisplay(new int[] {7, 8});
    var subscription = new SubscriptionTrackingSetting();
    subscription.setEnable(true);
    subscription.setHtml("<% Leave %>");
    subscription.setText("Leave: <% %>");
    subscription.setSubstitutionTag("[leave]");
    var mail = new Mail();
    mail.setASM(group);
    mail.setIpPoolId("news");
    mail.addCategory("sale");
    mail.setTrackingSettings(withoutTracking());
    mail.getTrackingSettings().setSubscriptionTrackingSetting(subscription);

    JsonNode request =
        requestFor(
            GivenMime.email(
                """
        X-SMTPAPI: {"asm_group_id": 7, "asm_groups_to_display": [7, "8"], "ip_pool": "news", "category": "sale",
         "unique_args": {"order": 1042, "kabar_event_id": "x"}, "filters": {"clicktrack": {"settings": {"enable": 1}},
         "subscriptiontrack": {"settings": {"enable": 1, "text/html": "<% Leave %>", "text/plain": "Leave: <% %>", "replace": "[leave]"}}}}

        Halo
        """,
                true, false));

    assertThat(request.properties()).containsAll(tree(mail.build()).properties());
    assertThat(request.at("/personalizations/0/custom_args"))
        .isEqualTo(tree("{'order': '1042', 'kabar_event_id': 'KEY'}"));
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'send_at': 1}",
        "{'asm_group_id': 0}",
        "{'ip_pool': 'a'}",
        "{'category': [{}, 'é']}",
        "{'filters': {'templates': {}}}"
      })
  void dropsAnOptionThatItCannotPassOn(String options) {
    JsonNode request =
        requestFor(GivenMime.email("X-SMTPAPI: " + tree(options) + "\n\nHalo", false, true));

    assertThat(warnings).singleElement().asString().contains("dropped");
    assertThat(request).isEqualTo(requestFor(GivenMime.email("\nHalo", false, true)));
  }

  @Test
  void keepsTagsMetadataAndReplyAddressesWithinTheLimits() {
    String headers =
        "aabcdefghijk".replaceAll("\\w", "X-Tag: $0\n")
            + "ab".replaceAll("\\w", "X-Metadata-$0: " + "v".repeat(5_000) + "\n")
            + "X-Metadata-c: 1\nReply-To: a@example.com, A@example.com, B <b@example.com>\n";

    JsonNode request = requestFor(GivenMime.email(headers + "\nHalo"));

    assertThat(request.path("categories")).hasSize(10).doesNotHaveDuplicates();
    assertThat(request.at("/personalizations/0/custom_args").propertyNames())
        .containsExactly("a", "c", "kabar_event_id");
    assertThat(request.has("reply_to")).isFalse();
    assertThat(request.path("reply_to_list"))
        .isEqualTo(tree("[{'email': 'a@example.com'}, {'email': 'b@example.com', 'name': 'B'}]"));
    assertThat(warnings).hasSize(2);
  }

  @Test
  @Tag("slow")
  void hasTheFieldsOfSymfonysTransport() {
    var symfony = MailLibraries.symfony("sendgrid");
    String arguments = "/personalizations/0/custom_args";
    symfony.request().withObject(arguments).put("kabar_event_id", KEY.toString());

    JsonNode request = requestFor(symfony.email());

    for (String field : List.of("/categories", arguments)) {
      assertThat(request.at(field)).isEqualTo(symfony.request().requiredAt(field));
    }
    assertThat(request.path("headers").propertyNames()).containsExactly("Message-ID");
    assertThat(warnings).isEmpty();
  }

  @Test
  @Tag("slow")
  void getsDjangosGroupAndItsPlaceholderInBothBodies() {
    JsonNode request = requestFor(MailLibraries.django("group"));

    assertThat(request.path("asm")).isEqualTo(tree("{'group_id': 7}"));
    assertThat(request.has("mail_settings")).isFalse();
    assertThat(request.findValuesAsString("value"))
        .hasSize(2)
        .allMatch(body -> body.contains("<%asm_group_unsubscribe_raw_url%>"));
  }

  @Test
  @Tag("slow")
  void showsDjangosImageWithASpaceInItsId() {
    JsonNode request = requestFor(MailLibraries.django("logo"));

    assertThat(request.at("/content/1/value").asString())
        .contains("\"cid:" + request.requiredAt("/attachments/0/content_id").asString() + '"');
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
