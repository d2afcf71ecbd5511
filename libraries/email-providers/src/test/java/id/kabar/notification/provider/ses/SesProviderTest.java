package id.kabar.notification.provider.ses;

import static com.github.tomakehurst.wiremock.client.WireMock.jsonResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import id.kabar.localstack.servers.Ports;
import id.kabar.notification.provider.ApiResponse;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.GivenMessages;
import id.kabar.notification.provider.GivenMime;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.MailLibraries;
import id.kabar.notification.provider.ProviderContract;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.RawEmailProvider;
import id.kabar.support.mime.RawMessage;
import id.kabar.testservers.ExternalProgram;
import id.kabar.testservers.ProviderContext;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeUtility;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sesv2.SesV2Client;
import software.amazon.awssdk.services.sesv2.model.AttachmentContentDisposition;
import software.amazon.awssdk.services.sesv2.model.AttachmentContentTransferEncoding;
import software.amazon.awssdk.services.sesv2.model.ConfigurationOverrides;
import software.amazon.awssdk.services.sesv2.model.Content;
import software.amazon.awssdk.services.sesv2.model.FeatureStatus;
import software.amazon.awssdk.services.sesv2.model.Message;
import software.amazon.awssdk.services.sesv2.model.MessageHeader;
import software.amazon.awssdk.services.sesv2.model.MessageTag;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SesProviderTest extends ProviderContract {

  private static final AwsBasicCredentials CREDENTIALS =
      AwsBasicCredentials.create("test", "secret");

  @Override
  protected String name() {
    return "ses";
  }

  @Override
  protected List<String> settings() {
    return List.of(
        "email.ses.region=eu-west-1",
        "email.ses.access-key-id=test",
        "email.ses.secret-access-key=secret",
        "email.ses.configuration-set=kabar");
  }

  @Override
  protected List<Attachment> attachmentsOf(LoggedRequest request) {
    return attachmentsAt(
        request, "/Content/Simple/Attachments", "FileName", "ContentType", "RawContent");
  }

  @Override
  protected List<String> contentIdsOf(LoggedRequest request) {
    return fieldsNamed("ContentId", request);
  }

  @Override
  protected String allowedContentIds() {
    return ".{1,78}";
  }

  @Override
  protected ResponseDefinitionBuilder accepted() {
    return okJson("{\"MessageId\":\"m-1\"}");
  }

  @ParameterizedTest
  @MethodSource("emailsForVendorLibraries")
  void makesTheSameRequestAsTheAwsSdk(Email email) throws IOException, AddressException {
    String name = new InternetAddress(email.from()).getPersonal();
    String from = MimeUtility.encodeWord(name, "UTF-8", "B") + " <shop@toko.example>";
    Message message =
        Message.builder()
            .subject(content(email.subject()))
            .body(body -> body.text(content(email.text())).html(content(email.html())))
            .headers(email.headers().entrySet().stream().map(SesProviderTest::header).toList())
            .attachments(
                email.attachments().isEmpty()
                    ? null
                    : email.attachments().stream().map(SesProviderTest::attachment).toList())
            .build();
    ConfigurationOverrides untracked =
        ConfigurationOverrides.builder()
            .tracking(
                tracking ->
                    tracking
                        .clickTrackingEnabled(FeatureStatus.DISABLED)
                        .openTrackingEnabled(FeatureStatus.DISABLED))
            .build();
    try (SesV2Client sdk = sdk()) {
      var sent =
          sdk.sendEmail(
              request ->
                  request
                      .fromEmailAddress(from)
                      .destination(to -> to.toAddresses(EMAIL.to()))
                      .replyToAddresses(email.replyTo())
                      .configurationOverrides(email.confidential() ? untracked : null)
                      .content(content -> content.simple(message))
                      .emailTags(
                          MessageTag.builder().name("kabar_event_id").value(KEY.toString()).build())
                      .configurationSetName("kabar"));
      assertThat(sent.messageId()).isEqualTo("m-1");
    }

    assertSameRequestAsTheVendorLibrary(email, "Host", "Content-Type");
  }

  @Test
  void makesTheSameRawRequestAsTheAwsSdk() {
    String written =
        "To: budi@example.com\nContent-Transfer-Encoding: quoted-printable\n\ncaf=C3=A9";
    try (SesV2Client sdk = sdk()) {
      SdkBytes data = SdkBytes.fromByteArray(GivenMime.email(written).message().toBytes());
      sdk.sendEmail(
          request ->
              request
                  .fromEmailAddress("billing@toko.example")
                  .destination(to -> to.toAddresses("ani@example.com"))
                  .content(content -> content.raw(raw -> raw.data(data)))
                  .listManagementOptions(list -> list.contactListName("news").topicName("tea"))
                  .emailTags(
                      MessageTag.builder().name("a").value("1").build(),
                      MessageTag.builder().name("kabar_event_id").value(KEY.toString()).build())
                  .configurationSetName("kabar"));
    }

    ((RawEmailProvider) provider)
        .sendRaw(
            KEY,
            GivenMime.email(
                "X-SES-MESSAGE-TAGS: a=1\nX-SES-CONFIGURATION-SET: own\nX-SES-LIST-MANAGEMENT-OPTIONS: news; topic=tea\n"
                    + written),
            Handover.NONE);

    var bodies =
        server.getAllServeEvents().stream()
            .map(it -> JsonMapper.shared().readTree(it.getRequest().getBody()))
            .toList();
    assertThat(bodies).hasSize(2).containsOnly(bodies.getLast());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      news                               | {"ContactListName": "news"}
      contactListName=news;topicName=tea | {"ContactListName": "news", "TopicName": "tea"}
      ; topic=tea                        |
      """)
  void readsTheListOfAMessage(String header, String options) {
    JsonNode request =
        requestFor(GivenMime.email("X-SES-LIST-MANAGEMENT-OPTIONS: " + header + "\n\nHalo"));

    assertThat(request.get("ListManagementOptions"))
        .isEqualTo(options == null ? null : tree(options));
    assertThat(warnings).hasSize(options == null ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({
    "404, NotFoundException, List with name: news does not exist., RECIPIENT",
    "404, NotFoundException, Configuration set <kabar> does not exist., ACCOUNT",
    "403, AccessDeniedException, Not authorized on resource arn:aws:ses:eu-west-1:1:contact-list/news, RECIPIENT",
    "403, AccessDeniedException, Not authorized on resource arn:aws:ses:eu-west-1:1:identity/toko.example, ACCOUNT"
  })
  void unusableListConcernsOnlyItsMessage(int status, String name, String text, FailureKind kind) {
    respond(status, json(Map.of("__type", name, "message", text)));

    assertThatThrownBy(
            () -> requestFor(GivenMime.email("X-SES-LIST-MANAGEMENT-OPTIONS: news\n\nHalo")))
        .isInstanceOfSatisfying(
            EmailNotSent.class, it -> assertThat(it.report().hint()).isEqualTo(kind));
  }

  @Test
  @Tag("slow")
  void hasTheTagsOfSymfonysTransport() {
    var symfony = MailLibraries.symfony("ses");
    symfony
        .request()
        .withArray("/EmailTags")
        .add(tree("{'Name': 'kabar_event_id', 'Value': 'KEY'}"));

    JsonNode request = requestFor(symfony.email());

    assertThat(request.path("EmailTags")).hasSize(3).isEqualTo(symfony.request().path("EmailTags"));
    assertThat(request.at("/Content/Raw/Data").binaryValue())
        .asString(UTF_8)
        .contains("X-Tag")
        .doesNotContain("X-Metadata");
    assertThat(warnings).isEmpty();
  }

  @Test
  @Tag("slow")
  void getsDjangosTextAsQuotedPrintable() {
    RawEmail email = MailLibraries.django("logo");
    String written = GivenMime.text(email.message());

    byte[] sent = requestFor(email).at("/Content/Raw/Data").binaryValue();

    assertThat(written).contains("8bit", "Grüße, 12 €");
    assertThat(GivenMime.text(RawMessage.parse(sent)))
        .isEqualTo(
            written
                .replace("8bit", "quoted-printable")
                .replace("src=", "src=3D")
                .replace("Grüße, 12 €", "Gr=C3=BC=C3=9Fe, 12 =E2=82=AC"));
  }

  @Test
  void messageNamesItsConfigurationSetUnlessOneIsConfigured() {
    String[] settings =
        settings().stream().filter(it -> !it.contains("configuration-set")).toArray(String[]::new);
    try (var withoutSet = ProviderContext.start(url(), settings)) {
      withoutSet
          .getBean(SesProvider.class)
          .sendRaw(KEY, GivenMime.email("X-SES-CONFIGURATION-SET: own\n\nHalo"), Handover.NONE);
    }

    assertThat(fieldsNamed("ConfigurationSetName", onlyRequest())).containsExactly("own");
  }

  private SesV2Client sdk() {
    return SesV2Client.builder()
        .endpointOverride(URI.create(url()))
        .region(Region.EU_WEST_1)
        .credentialsProvider(StaticCredentialsProvider.create(CREDENTIALS))
        .build();
  }

  private static MessageHeader header(Map.Entry<String, String> header) {
    return MessageHeader.builder().name(header.getKey()).value(header.getValue()).build();
  }

  private static software.amazon.awssdk.services.sesv2.model.Attachment attachment(
      Attachment file) {
    return software.amazon.awssdk.services.sesv2.model.Attachment.builder()
        .fileName(file.name())
        .contentType(file.contentType())
        .contentId(file.contentId())
        .contentDisposition(
            file.contentId() == null
                ? AttachmentContentDisposition.ATTACHMENT
                : AttachmentContentDisposition.INLINE)
        .contentTransferEncoding(AttachmentContentTransferEncoding.BASE64)
        .rawContent(SdkBytes.fromByteArray(file.content()))
        .build();
  }

  private static Content content(String text) {
    return Content.builder().data(text).charset("UTF-8").build();
  }

  @Test
  void marksTheLinksOfAConfidentialEmailIfItMayNotOverrideTracking() {
    server.stubFor(
        WireMock.post(WireMock.anyUrl())
            .withRequestBody(WireMock.containing("ConfigurationOverrides"))
            .willReturn(
                jsonResponse("{}", 403).withHeader("x-amzn-ErrorType", "AccessDeniedException")));
    Email email = GivenMessages.withBodies("text", "<A\nhref=\"https://a.example\"><abbr >");

    assertThat(provider.send(KEY, email.withConfidential(true))).isEqualTo("m-1");

    assertThat(server.findAll(WireMock.postRequestedFor(WireMock.anyUrl())))
        .extracting(request -> fieldsNamed("Data", request).getLast())
        .containsExactly(email.html(), "<A ses:no-track\nhref=\"https://a.example\"><abbr >");
  }

  @ParameterizedTest
  @CsvSource({"true, 500, InternalFailure", "false, 403, AccessDeniedException"})
  void repeatsNoOtherRequest(boolean confidential, int status, String error) {
    respond(jsonResponse("{}", status).withHeader("x-amzn-ErrorType", error));

    assertThatThrownBy(() -> provider.send(KEY, EMAIL.withConfidential(confidential)))
        .isInstanceOf(EmailNotSent.class);
    onlyRequest();
  }

  @Test
  void signatureCoversTheRequestAsItArrives() {
    provider.send(KEY, WITH_INVOICE);
    LoggedRequest received = onlyRequest();
    Instant at =
        DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssX", Locale.ROOT)
            .parse(received.getHeader("X-Amz-Date"), Instant::from);

    var expected =
        AwsV4HttpSigner.create()
            .sign(
                request ->
                    request
                        .identity(CREDENTIALS)
                        .request(
                            SdkHttpRequest.builder()
                                .method(SdkHttpMethod.POST)
                                .uri(URI.create(received.getAbsoluteUrl()))
                                .build())
                        .payload(ContentStreamProvider.fromByteArray(received.getBody()))
                        .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, SesV2Client.SERVICE_NAME)
                        .putProperty(AwsV4HttpSigner.REGION_NAME, "eu-west-1")
                        .putProperty(
                            AwsV4HttpSigner.SIGNING_CLOCK, Clock.fixed(at, ZoneOffset.UTC)));

    assertThat(expected.request().headers())
        .containsKey("Authorization")
        .allSatisfy((name, values) -> assertThat(received.header(name).values()).isEqualTo(values));
  }

  /** System properties are the chain's first source, so no other source is consulted. */
  @Test
  void usesTheCredentialChainWithoutAnAccessKey() {
    var session =
        Map.of(
            "aws.accessKeyId",
            "role",
            "aws.secretAccessKey",
            "secret",
            "aws.sessionToken",
            "session");
    session.forEach(System::setProperty);
    try (var chain = ProviderContext.start(url(), "aws.region=ap-southeast-3")) {
      providerOf(chain).send(KEY, EMAIL);
    } finally {
      session.keySet().forEach(System::clearProperty);
    }

    LoggedRequest request = onlyRequest();
    assertThat(request.getHeader("Authorization"))
        .contains("Credential=role/", "/ap-southeast-3/ses/");
    assertThat(request.getHeader("X-Amz-Security-Token")).isEqualTo("session");
  }

  @Test
  void reportsMissingCredentialsAsAnAccountFailure() {
    var signer =
        new SesSigner(
            () -> {
              throw SdkClientException.create("none found");
            },
            "eu-west-1");

    var notSent =
        catchThrowableOfType(
            EmailNotSent.class,
            () -> signer.sign(SdkHttpMethod.GET, URI.create(url()), new byte[0]));

    assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.ACCOUNT);
  }

  @Test
  @Tag("slow")
  void sendsToAnIndependentSesEmulator() throws Exception {
    int port = Ports.free();
    String emulator = "http://127.0.0.1:" + port;
    Process process =
        new ProcessBuilder(
                ExternalProgram.require("node").toString(),
                ExternalProgram.nodeModules().resolve(".bin/aws-ses-v2-local").toString(),
                "--host",
                "127.0.0.1",
                "--port",
                Integer.toString(port))
            .redirectErrorStream(true)
            .redirectOutput(Path.of("target", "aws-ses-v2-local.log").toFile())
            .start();
    try (var local = contextAt(emulator)) {
      Callable<ApiResponse> store =
          () -> local.getBean(HttpApi.class).get(URI.create(emulator + "/store"), _ -> {});
      await()
          .atMost(Duration.ofMinutes(2))
          .ignoreException(EmailNotSent.class)
          .until(store, ApiResponse::isSuccessful);

      String id = providerOf(local).send(KEY, EMAIL);

      assertThat(store.call().json().path("emails"))
          .singleElement()
          .satisfies(
              email -> {
                assertThat(email.path("messageId").asString()).isEqualTo(id);
                assertThat(email.path("subject").asString()).isEqualTo(EMAIL.subject());
                assertThat(email.at("/destination/to/0").asString()).isEqualTo(EMAIL.to());
                assertThat(email.at("/body/html").asString()).isEqualTo(EMAIL.html());
              });

      ((RawEmailProvider) providerOf(local))
          .sendRaw(
              KEY, GivenMime.email("To: ani@example.com\nSubject: Raw\n\nHalo"), Handover.NONE);

      assertThat(store.call().json().findValuesAsString("subject")).contains("Raw");
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "400, BadRequestException, Illegal address, REJECTED",
    "400, MessageRejected, Email address is not verified., ACCOUNT",
    "400, MessageRejected, Message contains a virus, REJECTED",
    "400, AccountSuspendedException:suffix, Error, ACCOUNT",
    "400, com.amazonaws.sesv2#SendingPausedException, Error, ACCOUNT",
    "400, MailFromDomainNotVerifiedException, Error, ACCOUNT",
    "400, LimitExceededException, Daily message quota exceeded., QUOTA",
    "404, NotFoundException, Configuration set does not exist, ACCOUNT",
    "429, TooManyRequestsException, Maximum sending rate exceeded., RATE_LIMIT",
    "429, TooManyRequestsException, Daily message quota exceeded., QUOTA"
  })
  void classifiesErrors(int status, String name, String message, FailureKind kind) {
    respondWithError(status, name, message);

    assertThat(FailureClassifier.classify(failure())).isEqualTo(kind);
    assertThat(failure().text()).isEqualTo(message);
  }

  @Test
  void doesNotQuoteTheSessionToken() {
    respondWithError(
        403,
        "InvalidSignatureException",
        "No match.\n\nThe Canonical String was\nx-amz-security-token:session");

    assertThat(failure().text()).isEqualTo("No match.");
  }

  @Test
  void rejectsANonAsciiRecipientWithoutARequest() {
    var notSent =
        catchThrowableOfType(
            EmailNotSent.class,
            () -> provider.send(KEY, new Email(EMAIL.from(), "saša@example.com", "s", "t", "h")));

    assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.RECIPIENT);
    assertThat(server.getAllServeEvents()).isEmpty();
  }

  @Test
  void loginCheckReadsTheAccount() {
    respond(200, "{\"SendingEnabled\":true,\"ProductionAccessEnabled\":false}");
    assertThat(provider.checkLogin().orElseThrow()).contains("sandbox");
    assertThat(onlyRequest().getUrl()).isEqualTo("/v2/email/account");

    respondWithError(403, "AccessDeniedException", "Not authorized");
    assertThat(provider.checkLogin().orElseThrow()).contains("ses:GetAccount");

    respond(200, "{\"SendingEnabled\":false}");
    assertThatThrownBy(provider::checkLogin).hasMessageContaining("disabled");

    respondWithError(403, "UnrecognizedClientException", "Invalid token");
    assertThatThrownBy(provider::checkLogin).hasMessageContaining("Invalid token");
  }

  @Test
  void namesInvalidSettings() {
    assertStartupNames("email.ses.region", "Jakarta");
    assertStartupNames("email.ses.secret-access-key", "");
    assertStartupNames("email.ses.topic-arns", "kabar-events");
  }

  private void respondWithError(int status, String name, String message) {
    respond(
        jsonResponse(json(Map.of("message", message)), status)
            .withHeader("x-amzn-ErrorType", name));
  }
}
