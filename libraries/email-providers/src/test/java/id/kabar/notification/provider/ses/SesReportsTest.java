package id.kabar.notification.provider.ses;

import static com.github.tomakehurst.wiremock.client.WireMock.get;
import static com.github.tomakehurst.wiremock.client.WireMock.getRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.ok;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.client.WireMock.urlPathEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.WireMockServer;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.WebhookNotAuthentic;
import id.kabar.notification.provider.WebhookRequest;
import id.kabar.testservers.ProviderContext;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import tools.jackson.databind.json.JsonMapper;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SesReportsTest {

  private static final String TOPIC = "arn:aws:sns:eu-west-1:123456789012:kabar";
  private static final String CERTIFICATE = "/SimpleNotificationService-1.pem";
  private static final UUID EVENT = UUID.randomUUID();
  private static final String TIME = "2026-12-01T10:00:00.000Z";

  private final HeldCertificate signer = new HeldCertificate.Builder().rsa2048().build();
  private final WireMockServer sns =
      new WireMockServer(wireMockConfig().bindAddress("127.0.0.1").dynamicPort());
  private ConfigurableApplicationContext context;
  private String url;

  @BeforeAll
  void start() {
    sns.start();
    url = "http://127.0.0.1:" + sns.port();
    sns.stubFor(get(urlEqualTo(CERTIFICATE)).willReturn(ok(signer.certificatePem())));
    sns.stubFor(get(urlPathEqualTo("/")).willReturn(ok()));
    context = ProviderContext.start(url, "email.ses.topic-arns=" + TOPIC);
  }

  @AfterAll
  void stop() {
    sns.stop();
    context.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Send          | ACCEPTED   | ''                    | "send":{}
          Delivery      | DELIVERED  | ''                    | "delivery":{}
          Complaint     | COMPLAINED | ''                    | "complaint":{}
          Complaint     | COMPLAINED | ''                    | "complaint":{"complaintSubType":null}
          Complaint     | BOUNCED | OnAccountSuppressionList | "complaint":{"complaintSubType":"OnAccountSuppressionList"}
          Bounce        | FAILED  | Permanent (mailbox full) | "bounce":{"bounceType":"Permanent","bouncedRecipients":[{"status":"5.2.2"}]}
          DeliveryDelay | DELAYED    | MailboxFull           | "deliveryDelay":{"delayType":"MailboxFull"}
          Reject        | FAILED     | Bad content           | "reject":{"reason":"Bad content"}
          Bounce        | BOUNCED    | Permanent General     | "bounce":{"bounceType":"Permanent","bounceSubType":"General"}
          Bounce        | FAILED     | Transient MailboxFull | "bounce":{"bounceType":"Transient","bounceSubType":"MailboxFull"}
          Bounce        | ACCEPTED   | Transient General     | "bounce":{"bounceType":"Transient","bounceSubType":"General"}
          Bounce        | FAILED     | Transient General     | "bounce":{"bounceType":"Transient","bounceSubType":"General","bouncedRecipients":[{"action":"failed"}]}
          """)
  void readsReports(String type, ReportKind kind, String detail, String part) throws Exception {
    String event =
        """
        {"eventType":"%s",%s,"mail":{"messageId":"m-1","tags":{"kabar_event_id":["%s"]}}}
        """
            .formatted(type, part, EVENT);

    for (String version : List.of("1", "2")) {
      assertThat(read(signed(version, Map.of("Message", event, "Subject", "SES event"))))
          .containsExactly(
              new DeliveryReport("ses:n1", kind, Instant.parse(TIME), "m-1", EVENT, detail));
    }
    sns.verify(1, getRequestedFor(urlEqualTo(CERTIFICATE)));
  }

  @Test
  void ignoresThePlainTextTestMessage() throws Exception {
    assertThat(read(signed("2", Map.of()))).isEmpty();
  }

  @Test
  void confirmsASubscriptionAtTheTrustedEndpoint() throws Exception {
    read(
        signed(
            "1",
            Map.of(
                "Type",
                "SubscriptionConfirmation",
                "Token",
                "t1",
                "SubscribeURL",
                url + "/other")));

    sns.verify(
        1,
        getRequestedFor(
            urlEqualTo("/?Action=ConfirmSubscription&TopicArn=" + TOPIC + "&Token=t1")));
  }

  @Test
  void rejectsAnotherAccountsTopic() throws Exception {
    var message = signed("2", Map.of("TopicArn", TOPIC.replace("123", "999")));

    assertThatThrownBy(() -> read(message)).hasMessageContaining("email.ses.topic-arns");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Message", "MessageId", "Subject", "Timestamp", "Signature", "SignatureVersion"})
  void rejectsAChangedMessage(String field) throws Exception {
    var message = signed("2", Map.of());
    message.put(field, "changed");

    assertThatThrownBy(() -> read(message)).isInstanceOf(WebhookNotAuthentic.class);
  }

  @Test
  void rejectsACertificateFromAnotherHostNameOrPath() throws Exception {
    var message = signed("2", Map.of());
    for (String base : List.of("http://localhost:" + sns.port(), url + "/other")) {
      message.put("SigningCertURL", base + CERTIFICATE);

      assertThatThrownBy(() -> read(message)).hasMessageContaining("SigningCertURL");
    }
  }

  /** As the SNS Developer Guide specifies: names and values in alphabetical order, one per line. */
  private Map<String, String> signed(String version, Map<String, String> fields)
      throws GeneralSecurityException {
    var message =
        new TreeMap<>(
            Map.of(
                "Type",
                "Notification",
                "MessageId",
                "n1",
                "TopicArn",
                TOPIC,
                "Timestamp",
                TIME,
                "Message",
                "Topic validated."));
    message.putAll(fields);
    Signature signature =
        Signature.getInstance(version.equals("1") ? "SHA1withRSA" : "SHA256withRSA");
    signature.initSign(signer.keyPair().getPrivate());
    for (var field : message.entrySet()) {
      signature.update((field.getKey() + "\n" + field.getValue() + "\n").getBytes(UTF_8));
    }
    message.put("Signature", Base64.getEncoder().encodeToString(signature.sign()));
    message.put("SignatureVersion", version);
    message.put("SigningCertURL", url + CERTIFICATE);
    return message;
  }

  private List<DeliveryReport> read(Map<String, String> message) {
    return context
        .getBean(SesReports.class)
        .read(
            new WebhookRequest(new HttpHeaders(), JsonMapper.shared().writeValueAsBytes(message)));
  }
}
