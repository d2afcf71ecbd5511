package id.kabar.notification.provider.postmark;

import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import com.postmarkapp.postmark.Postmark;
import com.postmarkapp.postmark.client.ApiClient;
import com.postmarkapp.postmark.client.Parameters;
import com.postmarkapp.postmark.client.data.model.message.Message;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.GivenMime;
import id.kabar.notification.provider.MailLibraries;
import id.kabar.notification.provider.ProviderContract;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.provider.WebhookNotAuthentic;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.HttpHeaders;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;

class PostmarkProviderTest extends ProviderContract {

  private static final Map<String, String> LOGIN = login("secret");

  @Override
  protected String name() {
    return "postmark";
  }

  @Override
  protected List<String> settings() {
    return List.of(
        "email.postmark.server-token=token",
        "email.postmark.webhook-credentials=hook:old,hook:secret");
  }

  @Override
  protected List<Attachment> attachmentsOf(LoggedRequest request) {
    return attachmentsAt(request, "/Attachments", "Name", "ContentType", "Content");
  }

  @Override
  protected List<String> contentIdsOf(LoggedRequest request) {
    return fieldsNamed("ContentID", request).stream()
        .map(url -> url.substring("cid:".length()))
        .toList();
  }

  @Override
  protected ResponseDefinitionBuilder accepted() {
    return okJson("{\"ErrorCode\":0,\"Message\":\"OK\",\"MessageID\":\"m-1\"}");
  }

  @ParameterizedTest
  @MethodSource("emailsForVendorLibraries")
  void makesTheSameRequestAsPostmarksLibrary(Email email) throws Exception {
    Message message =
        new Message(email.from(), email.to(), email.subject(), email.html(), email.text());
    message.setReplyTo(email.replyTo());
    for (Attachment file : email.attachments()) {
      message.addAttachment(file.name(), file.content(), file.contentType());
      if (file.contentId() != null) { // as in the API reference; the library spells it ContentId
        message.getAttachments().getLast().put("ContentID", "cid:" + file.contentId());
      }
    }
    if (email.confidential()) {
      // The library's enum lacks this value of the API reference.
      ReflectionTestUtils.setField(message, "trackLinks", "None");
      message.setTrackOpens(false);
    }
    if (email.attachments().isEmpty()) {
      message.setAttachments(null); // the library would send an empty list
    }
    message.setMessageStream("outbound");
    email.headers().forEach(message::addHeader);
    message.addMetadata("kabar_event_id", KEY.toString());

    assertThat(library().deliverMessage(message).getMessageId()).isEqualTo("m-1");

    assertSameRequestAsTheVendorLibrary(email, "X-Postmark-Server-Token");
  }

  @Test
  void messageChoosesItsStreamAndAMissingOneConcernsOnlyThatMessage() {
    var email =
        converted(
            GivenMime.email(
                "X-PM-Message-Stream: news\nX-PM-Tag: sale\nX-PM-Metadata-Shop: 1\n\nNews"));
    respond(422, "{\"ErrorCode\":1235,\"Message\":\"No such stream\"}");

    var notSent = catchThrowableOfType(EmailNotSent.class, () -> provider.send(KEY, email));

    assertThat(notSent.report().hint()).isEqualTo(FailureKind.RECIPIENT);
    assertThat(onlyRequest().getBodyAsString())
        .contains(
            "\"MessageStream\":\"news\"",
            "\"Tag\":\"sale\"",
            "\"Metadata\":{\"Shop\":\"1\",\"kabar_event_id\"",
            "X-PM-KeepID");
  }

  @Test
  @Tag("slow")
  void hasTheFieldsOfSymfonysTransport() {
    var symfony = MailLibraries.symfony("postmark");
    symfony.request().withObject("/Metadata").put("kabar_event_id", KEY.toString());

    JsonNode request = requestFor(symfony.email());

    for (String field : List.of("Tag", "Metadata", "ReplyTo")) {
      assertThat(request.path(field)).isEqualTo(symfony.request().required(field));
    }
    assertThat(request.toString()).doesNotContain("X-Tag", "X-Metadata");
    assertThat(warnings).isEmpty();
  }

  @Test
  void dropsOnlyTheTagsAndMetadataThatDoNotFit() {
    String headers =
        "X-Tag: b\nX-PM-Tag: a\nX-Metadata-%s: 1\nX-PM-Metadata-long: %s\nX-PM-Metadata-A: 1\n"
                .formatted("n".repeat(21), "v".repeat(81))
            + "abcdefghij".replaceAll("\\w", "X-Metadata-$0: 2\n");

    JsonNode request = requestFor(GivenMime.email(headers + "\nHalo"));

    assertThat(request.path("Tag").asString()).isEqualTo("a");
    assertThat(request.path("Metadata").propertyNames())
        .containsExactly("A", "b", "c", "d", "e", "f", "g", "h", "i", "kabar_event_id");
    assertThat(warnings).hasSize(2).allMatch(it -> it.contains("dropped"));
  }

  @ParameterizedTest
  @CsvSource({"false, HtmlOnly", "true, None"})
  void messageChoosesItsTrackingUnlessItIsPrivate(boolean confidential, String links) {
    JsonNode request =
        requestFor(
            GivenMime.email(
                "X-PM-TrackOpens: true\nX-PM-TrackLinks: HtmlOnly\n\nHalo", confidential, false));

    assertThat(request.path("TrackLinks").asString("")).isEqualTo(links);
    assertThat(request.path("TrackOpens").booleanValue()).isEqualTo(!confidential);
  }

  @Test
  void takesTheReplyAddressesThatFit() {
    String three = "abc".replaceAll("\\w", "N".repeat(100) + " <$0@example.com>,");

    JsonNode request = requestFor(GivenMime.email("Reply-To: " + three + "\n\nHalo"));

    assertThat(request.path("ReplyTo").asString()).endsWith("<b@example.com>");
    assertThat(request.path("Headers"))
        .contains(tree("{'Name': 'X-Further-Reply-To', 'Value': 'c@example.com'}"));
    assertThat(warnings).hasSize(1);
  }

  @Test
  void failureInAnotherStreamDoesNotEndTheSearchForOtherEmails() {
    respond(200, "{\"Messages\":[]}");
    server.stubFor(WireMock.get("/message-streams").willReturn(WireMock.forbidden()));

    assertThat(provider.findMessageId(KEY)).isEmpty();
  }

  @Test
  void findsAMessageInItsOwnStream() throws Exception {
    respond(200, "{\"Messages\":[]}");
    JsonNode streams =
        tree(
            """
        {'MessageStreams': [{'ID': 'outbound', 'MessageStreamType': 'Transactional'},
          {'ID': 'inbound', 'MessageStreamType': 'Inbound'}, {'ID': 'news', 'MessageStreamType': 'Broadcasts'}]}
        """);
    JsonNode found =
        tree("{'Messages': [{'MessageID': 'm-2', 'Metadata': {'kabar_event_id': 'KEY'}}]}");
    server.stubFor(
        WireMock.get(WireMock.urlPathMatching("/message-streams/?"))
            .willReturn(okJson(json(streams))));
    server.stubFor(
        WireMock.get(WireMock.urlMatching(".*&messagestream=news"))
            .willReturn(okJson(json(found))));

    assertThat(provider.findMessageId(KEY)).contains("m-2");

    assertThat(server.getAllServeEvents()).as("outbound, the list and news").hasSize(3);
    assertThat(library().getMessageStreams().getMessageStreams()[2].getId()).isEqualTo("news");
  }

  @Test
  void findsAnEmailByItsMetadata() throws Exception {
    respond(
        200,
        json(
            Map.of(
                "TotalCount",
                1,
                "Messages",
                List.of(Map.of("MessageID", "m-1", "Metadata", Map.of("kabar_event_id", KEY))))));
    var theirs =
        library().getMessages(Parameters.init().build("count", 1)).getMessages().getFirst();
    String theirUrl = onlyRequest().getUrl();

    assertThat(provider.findMessageId(KEY)).contains(theirs.getMessageId());
    assertThat(onlyRequest().getUrl())
        .startsWith(theirUrl.replace("/?", "?"))
        .contains("&metadata_kabar_event_id=" + KEY);
    assertThat(provider.findMessageId(UUID.randomUUID())).as("another email's result").isEmpty();

    respond(200, "{\"TotalCount\":0,\"Messages\":[]}");
    assertThat(provider.findMessageId(KEY)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "401, 10, Bad token, ACCOUNT",
    "422, 100, Maintenance, UNAVAILABLE",
    "422, 300, Error parsing 'From': illegal, ACCOUNT",
    "422, 300, Error parsing 'To': illegal, RECIPIENT",
    "422, 300, Too long, REJECTED",
    "422, 400, No signature, ACCOUNT",
    "422, 401, Unconfirmed signature, ACCOUNT",
    "422, 405, Out of credits, QUOTA",
    "422, 405, Not allowed to send, ACCOUNT",
    "422, 406, Marked as inactive, RECIPIENT",
    "422, 411, Forbidden type: credits.exe, RECIPIENT",
    "422, 412, Pending approval, ACCOUNT",
    "422, 1235, No such stream, ACCOUNT"
  })
  void classifiesErrors(int status, int code, String message, FailureKind kind) {
    respond(status, json(Map.of("ErrorCode", code, "Message", message)));

    assertThat(FailureClassifier.classify(failure())).isEqualTo(kind);
    assertThat(failure().describe()).contains("ErrorCode " + code, message);
  }

  @Test
  void loginCheckReadsTheServer() {
    respond(200, "{\"DeliveryType\":\"Sandbox\"}");
    assertThat(provider.checkLogin().orElseThrow()).contains("sandbox");
    assertThat(onlyRequest().getUrl()).isEqualTo("/server");

    respond(401, "{\"ErrorCode\":10}");
    assertThatThrownBy(provider::checkLogin).isInstanceOf(EmailNotSent.class);
  }

  @Test
  void namesInvalidSettings() {
    assertStartupNames("email.postmark.server-token", "");
    assertStartupNames("email.postmark.webhook-credentials", "password-only");
  }

  @ParameterizedTest
  @CsvSource({
    "Delivery, DeliveredAt, '', DELIVERED",
    "Bounce, BouncedAt, HardBounce, BOUNCED",
    "Bounce, BouncedAt, SoftBounce, FAILED",
    "Bounce, BouncedAt, BadEmailAddress, BOUNCED",
    "Bounce, BouncedAt, Blocked, FAILED",
    "Bounce, BouncedAt, DMARCPolicy, FAILED",
    "Bounce, BouncedAt, SpamNotification, FAILED",
    "Bounce, BouncedAt, Transient, FAILED",
    "Bounce, BouncedAt, AutoResponder, ACCEPTED",
    "Bounce, BouncedAt, SMTPApiError, FAILED",
    "SpamComplaint, BouncedAt, SpamComplaint, COMPLAINED"
  })
  void readsReports(String recordType, String timeField, String type, ReportKind kind) {
    String body =
        json(
            Map.of(
                "RecordType",
                recordType,
                timeField,
                "2026-12-01T05:00:00.0000000-05:00",
                "Type",
                type,
                "MessageID",
                "m-1",
                "Metadata",
                Map.of("kabar_event_id", KEY)));

    assertReport(read(body, LOGIN), kind, type);
    assertThat(read(body, login("old"))).as("repeated").isEqualTo(read(body, LOGIN));
  }

  @Test
  void requiresTheWebhookCredentials() {
    String body = "{\"RecordType\":\"Click\"}";

    assertThat(read(body, LOGIN)).isEmpty();
    assertThatThrownBy(() -> read(body, login("wrong"))).isInstanceOf(WebhookNotAuthentic.class);
    assertThatThrownBy(() -> read(body, Map.of())).isInstanceOf(WebhookNotAuthentic.class);
  }

  private ApiClient library() {
    return Postmark.getApiClient("token", false, "127.0.0.1:" + server.port());
  }

  private static Map<String, String> login(String password) {
    return Map.of("Authorization", "Basic " + HttpHeaders.encodeBasicAuth("hook", password, UTF_8));
  }
}
