package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static id.kabar.systemtests.Kabar.ORDER_SERVICE;
import static id.kabar.systemtests.Kabar.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.ShopDatabase;
import id.kabar.localstack.TopicReader;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.serviceclient.ServiceClient.Response;
import id.kabar.systemtests.Script.Run;
import id.kabar.testservers.Mailpit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/**
 * A shop sends emails of its own, and files, through a running stack to a real Mailpit. The stack
 * is not shared, because the history check reads the stub's inbox.
 */
@Tag("slow")
class RequestedEmailsIT {

  private static final Path EXAMPLES = Script.CHECKOUT.resolve("examples/templates/en");
  private static final String SUPPORT_PASSWORD = UUID.randomUUID().toString();

  @TempDir private static Path folder;
  @AutoClose private static Mailpit mailpit;
  @AutoClose private static LocalStack stack;
  private static Kabar kabar;
  private static Path templates;

  @BeforeAll
  static void startWithAnEmptyTemplateFolder() throws IOException {
    mailpit = new Mailpit(folder);
    templates = Files.createDirectory(folder.resolve("templates"));
    stack =
        LocalStack.onFreePorts(Path.of("target", "stack-mailpit"))
            .withOneRelay()
            .withEach(Service.NOTIFICATION_SERVICE, _ -> MailboxComparison.SETTINGS)
            .withEach(
                Service.NOTIFICATION_SERVICE,
                _ ->
                    Map.of(
                        "EMAIL_TEMPLATES",
                        templates.toString(),
                        "EMAIL_PROVIDER",
                        "smtp",
                        "OPERATOR_USERS_SARI_PASSWORD",
                        SUPPORT_PASSWORD,
                        "OPERATOR_USERS_SARI_ROLE",
                        "support",
                        "EMAIL_FROM",
                        "shop@toko.example",
                        "SPRING_MAIL_HOST",
                        "localhost",
                        "SPRING_MAIL_PORT",
                        Integer.toString(mailpit.smtpPort()),
                        // so that a killed instance does not keep its partitions for long
                        "SPRING_KAFKA_CONSUMER_HEARTBEATINTERVAL",
                        "1s",
                        "SPRING_KAFKA_CONSUMER_PROPERTIES_SESSION_TIMEOUT_MS",
                        "4000"));
    stack.wipe();
    stack.folder().askForTokens(true);
    stack.start();
    kabar = new Kabar(stack);
  }

  @AfterAll
  static void stop() {
    if (kabar != null) {
      kabar.close();
    }
  }

  @Test
  void readyForPickupTakesOneFolderAndOneRequest() throws Exception {
    String customer = "sari@" + Shop.CUSTOMERS;
    pay("INV/2026/0042", customer, List.of());
    awaitExactly(1, customer);

    String request = addExample("ready-for-pickup");
    request(request).expect(201);
    request(request).expect(200);

    JsonNode email = awaitExactly(2, customer).getFirst();
    assertThat(email.path("Subject").asString())
        .isEqualTo("Your order INV/2026/0042 is ready for pickup");
    assertThat(List.of(email.path("Text").asString(), email.path("HTML").asString()))
        .allSatisfy(part -> assertThat(part).contains("Jl. Contoh No. 12", "31 December 2026"));
  }

  @Test
  void lowStockStandsAloneAndIsFoundPreviewedAndResentWithTheCli() throws Exception {
    String text = "Only 3 left of Gayo coffee, 250 g";
    JsonNode recorded = request(addExample("low-stock")).expect(201).json();

    assertThat(awaitExactly(1, "warehouse@example.com").getFirst().path("Text").asString())
        .contains(text);

    String key = recorded.required("key").asString();
    assertThat(cli("order", key)).contains("low-stock", recorded.required("eventId").asString());
    assertThat(cli("email", "preview", "low-stock", "--locale=id"))
        .contains(text, "no templates for id");
    String preview =
        "/orders/%s/emails/%s/preview"
            .formatted(recorded.required("id").asString(), recorded.required("eventId").asString());
    assertThat(kabar.management(NOTIFICATION).get(preview).path("subject").asString())
        .startsWith("Low stock");

    cli("order", key, "--resend", "--reason=The warehouse deleted it");
    assertThat(awaitExactly(2, "warehouse@example.com").getFirst().path("Text").asString())
        .contains(text);
  }

  @Test
  void kindWithoutAFolderIsADeadLetterUntilTheFolderExists() throws Exception {
    String customer = "budi@" + Shop.CUSTOMERS;
    String id =
        request(Map.of("kind", "reminder", "key", "1", "to", customer))
            .expect(201)
            .json()
            .required("id")
            .asString();

    JsonNode deadLetter =
        patiently("the dead letter")
            .until(
                () ->
                    kabar
                        .management(NOTIFICATION)
                        .get("/dead-letters?orderId=" + id)
                        .at("/letters/0"),
                JsonNode::isObject);
    assertThat(deadLetter.path("detail").asString())
        .contains(templates.resolve("en/reminder").toString());
    assertThat(mailpit.messagesTo(customer)).isEmpty();

    addKind("reminder", "Please pay");

    assertThat(awaitExactly(1, customer).getFirst().path("Subject").asString())
        .isEqualTo("Please pay");
    patiently("the dead letter is resolved")
        .until(() -> kabar.operator().letterOf(id).orElseThrow().state(), "RESOLVED"::equals);
  }

  @Test
  void rowOfTheShopsOutboxArrives() throws Exception {
    String customer = "dewi@" + Shop.CUSTOMERS;
    addKind("welcome", "Welcome, {{data.name}}");

    ShopDatabase.of(stack)
        .commit(
            ShopDatabase.Row.of(
                "email",
                Map.of(
                    "kind",
                    "welcome",
                    "key",
                    "7",
                    "to",
                    customer,
                    "data",
                    Map.of("name", "Dewi"))));

    assertThat(awaitExactly(1, customer).getFirst().path("Subject").asString())
        .isEqualTo("Welcome, Dewi");
  }

  @Test
  void emailsOfDjangoAndSymfonyArriveAsIfSentDirectly(@TempDir Path scratch) throws Exception {
    new MailboxComparison(kabar, mailpit, scratch).verify();
  }

  @Test
  void passwordResetReachesOnlyItsRecipientAndIsDeletedAtItsExpiry() throws Exception {
    String token = UUID.randomUUID().toString();
    String row = addExample("password-reset").replace("example-token", token);
    ShopDatabase.of(stack).commit(new ShopDatabase.Row("email", row));

    assertThat(awaitExactly(1, "ani@example.com").getFirst().path("Text").asString())
        .contains("https://shop.example/reset?token=" + token);
    assertInNoResponse(token, kabar.shop().orders().get("/emails?key=reset-1041").at("/emails/0"));
    try (var topics = new TopicReader(stack.bootstrapServers())) {
      assertThat(topics.records(topics.beginnings()))
          .extracting(record -> record.value() + TopicReader.headers(record))
          .anyMatch(record -> record.contains("reset-1041"))
          .noneMatch(record -> record.contains(token));
    }
    assertThat(kabar.databases().columnsWith(token)).containsExactly("email_request.secret_data");
    assertThat(kabar.databases().shopColumnsWith(token)).containsExactly("kabar_outbox.payload");

    kabar.databases().expireSecrets();
    kabar.kill(ORDER_SERVICE); // it deletes them at its start, and then only once a minute
    kabar.start(ORDER_SERVICE);

    patiently("the token is in no database")
        .until(
            () ->
                kabar.databases().columnsWith(token).isEmpty()
                    && kabar.databases().shopColumnsWith(token).isEmpty());
    assertThat(new Logs(stack.home()).linesWith(token)).isEmpty();
  }

  @Test
  void messagesArriveAsTheyWereWritten() throws Exception {
    String customer = "yuki@" + Shop.CUSTOMERS;
    byte[] logo = Files.readAllBytes(Script.CHECKOUT.resolve("docs/images/receipt.png"));
    String html =
        "<img src=\"cid:logo@shop\"><p>{{ご注文}} <a href=\"https://shop.example/a?b=1\">確認</a>";
    Map<String, Object> message =
        Map.of(
            "subject", "ご注文ありがとうございます（注文番号 1042）",
            "html", html,
            "fromName", "山田茶舗, Inc.",
            "replyTo", "サポート <help@toko.example>",
            "headers", Map.of("List-Unsubscribe", "<https://shop.example/u/1>", "X-Spy", "1"));
    List<Map<String, String>> files =
        List.of(
            Map.of("name", "logo.png", "contentId", "logo@shop", "content", base64(logo)),
            Map.of("name", "請求書.pdf", "content", base64("%PDF-1.7".getBytes(UTF_8))));
    ShopDatabase.Row row =
        ShopDatabase.Row.of(
            "email",
            Map.of(
                "key",
                "r-1042",
                "to",
                customer,
                "reference",
                "1042",
                "message",
                message,
                "attachments",
                files));
    ShopDatabase.of(stack).commit(row);
    ShopDatabase.of(stack).commit(row);

    JsonNode email = awaitExactly(1, customer).getFirst();
    assertThat(email.path("Subject").asString()).isEqualTo(message.get("subject"));
    assertThat(email.path("HTML").asString()).isEqualTo(html);
    assertThat(email.path("Text").asString()).contains("{{ご注文}} 確認 <https://shop.example/a?b=1>");
    assertThat(email.at("/From/Name").asString()).isEqualTo("山田茶舗, Inc.");
    assertThat(email.at("/From/Address").asString()).isEqualTo("shop@toko.example");
    assertThat(email.at("/ReplyTo/0/Name").asString()).isEqualTo("サポート");
    assertThat(email.at("/Inline/0/ContentID").asString()).isEqualTo("logo@shop");
    assertThat(mailpit.content(email, email.at("/Inline/0"))).isEqualTo(logo);
    assertThat(email.at("/Attachments/0/FileName").asString()).isEqualTo("請求書.pdf");
    assertThat(
            mailpit
                .api()
                .get("/api/v1/message/" + email.path("ID").asString() + "/headers")
                .toString())
        .contains("https://shop.example/u/1")
        .doesNotContain("X-Spy");

    Map<String, String> text =
        Map.of("subject", "Shipped", "text", "It is on its way.\r\n.\r\n  Bye");
    request(Map.of("key", "s-1042", "to", customer, "reference", "1042", "message", text))
        .expect(201);
    email = awaitExactly(2, customer).getFirst();
    assertThat(email.path("Text").asString()).isEqualTo(text.get("text"));
    assertThat(email.path("HTML").asString()).contains("It is on its way.<br>");
    assertThat(cli("order", "1042")).contains("r-1042", "s-1042", "Shipped", "Sent");
  }

  @Test
  void resetLinkOfAPrivateMessageIsInNoTopicLogOrResponse() throws Exception {
    String token = UUID.randomUUID().toString();
    String customer = "rina@" + Shop.CUSTOMERS;
    Map<String, String> message =
        Map.of("subject", token, "text", "https://shop.example/r/" + token);
    JsonNode recorded =
        request(Map.of("key", "private-1", "to", customer, "message", message)).expect(201).json();

    assertThat(awaitExactly(1, customer).getFirst().path("Text").asString())
        .isEqualTo(message.get("text"));
    assertInNoResponse(token, recorded);
    kabar
        .shop()
        .orders()
        .call("GET", "/events/" + recorded.required("eventId").asString() + "/message", null)
        .expect(403);
    try (var topics = new TopicReader(stack.bootstrapServers())) {
      assertThat(topics.records(topics.beginnings()))
          .extracting(record -> record.value() + TopicReader.headers(record))
          .anyMatch(record -> record.contains("private-1"))
          .noneMatch(record -> record.contains(token));
    }
    assertThat(kabar.databases().columnsWith(token)).containsExactly("attachment.content");
    assertThat(new Logs(stack.home()).linesWith(token)).isEmpty();
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static void assertInNoResponse(String token, JsonNode recorded) {
    String id = recorded.required("id").asString();
    String event = recorded.required("eventId").asString();
    ServiceClient shop = kabar.shop().orders();
    for (String view : List.of("", "/events", "/customer")) {
      assertThat(shop.get("/emails/" + id + view).toString()).doesNotContain(token);
    }
    assertThat(shop.get("/search/recipients?ids=" + event).toString())
        .contains(event)
        .doesNotContain(token);
    shop.call("GET", "/emails/" + id + "/secret", null).expect(403);

    ServiceClient operator = kabar.management(NOTIFICATION);
    String email = "/orders/" + id + "/emails/" + event;
    for (ServiceClient role :
        List.of(operator, ServiceClient.of(operator.service()).as("sari", SUPPORT_PASSWORD))) {
      for (String view : List.of("/orders/" + id, "/emails", "/search?q=" + id)) {
        assertThat(role.get(view).toString()).contains(event, "SENT").doesNotContain(token);
      }
      role.call("GET", email + "/preview", null).expect(409);
      role.call(
              "POST",
              email + "/send-again",
              Map.of("key", UUID.randomUUID(), "to", "budi@example.com"))
          .expect(409);
    }
  }

  @Test
  void invoiceArrivesIntactAndOnceAlthoughTheServiceIsKilledWhileFetchingIt() throws Exception {
    String customer = "ani@" + Shop.CUSTOMERS;
    String name = "請求書 فاتورة №43.pdf";
    byte[] invoice = new byte[4 << 20];
    new Random(54).nextBytes(invoice);
    String content = Base64.getEncoder().encodeToString(invoice);

    String event;
    try (var _ = kabar.databases().lockBuckets()) {
      var file = Map.of("name", name, "contentType", "application/pdf", "content", content);
      event =
          kabar.databases().eventOf(pay("INV/2026/0043", customer, List.of(file))).orElseThrow();
      kabar.freeze(ORDER_SERVICE); // before the event is published, so the file cannot be fetched
    }
    try {
      kabar.awaitState(event, "SENDING");
      kabar.kill(NOTIFICATION);
    } finally {
      kabar.thaw(ORDER_SERVICE);
    }
    assertThat(mailpit.messagesTo(customer)).isEmpty();
    kabar.databases().expireClaim(event); // instead of waiting more than a minute
    kabar.start(NOTIFICATION);

    JsonNode email = awaitExactly(1, customer).getFirst();
    assertThat(email.required("Attachments")).hasSize(1);
    JsonNode attachment = email.at("/Attachments/0");
    assertThat(attachment.path("FileName").asString()).isEqualTo(name);
    assertThat(attachment.path("ContentType").asString()).isEqualTo("application/pdf");
    assertThat(Arrays.mismatch(mailpit.content(email, attachment), invoice))
        .as("the first byte that differs")
        .isEqualTo(-1);
    try (var topics = new TopicReader(stack.bootstrapServers())) {
      assertThat(topics.records(topics.beginnings()))
          .extracting(record -> record.value() + TopicReader.headers(record))
          .anyMatch(record -> record.contains(event))
          .noneMatch(
              record -> record.length() > 10_000 || record.contains(content.substring(0, 40)));
    }
  }

  /** Copies a kind from the examples, and returns its request. */
  private static String addExample(String kind) throws IOException {
    FileSystemUtils.copyRecursively(EXAMPLES.resolve(kind), templates.resolve("en").resolve(kind));
    return Files.readString(EXAMPLES.resolve(kind).resolve("example.json"));
  }

  private static void addKind(String kind, String text) throws IOException {
    Path kindFolder = Files.createDirectories(templates.resolve("en").resolve(kind));
    Files.writeString(kindFolder.resolve("subject.txt"), text);
    Files.writeString(kindFolder.resolve("body.txt"), text);
  }

  private static Response request(Object body) {
    return kabar.shop().orders().call("POST", "/emails", body);
  }

  /** Returns the order's id. */
  private static String pay(String number, String customer, List<Map<String, String>> files) {
    Map<String, Object> payment =
        Map.of(
            "orderNumber",
            number,
            "customerEmail",
            customer,
            "totalAmount",
            15_000_000,
            "attachments",
            files);
    return kabar.shop().orders().post("/payments", payment).required("id").asString();
  }

  /** Returns the messages, newest first, when nothing is left that could add another. */
  private static List<JsonNode> awaitExactly(int count, String address) {
    patiently(count + " emails in Mailpit")
        .until(() -> mailpit.messagesTo(address).size() >= count);
    kabar.awaitConsumed();
    List<JsonNode> messages = mailpit.messagesTo(address);
    assertThat(messages).hasSize(count);
    return messages;
  }

  private static String cli(String... words) throws IOException, InterruptedException {
    Run run =
        Script.run(
            kabar, Stream.concat(Stream.of("./kabar"), Stream.of(words)).toArray(String[]::new));
    assertThat(run.code()).as(run.output()).isZero();
    return run.output();
  }
}
