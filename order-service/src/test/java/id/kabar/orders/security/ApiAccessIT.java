package id.kabar.orders.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.orders.attachment.GivenAttachments;
import id.kabar.orders.email.GivenMessages;
import id.kabar.orders.shopoutbox.report.GivenRows;
import id.kabar.orders.shopoutbox.report.Outcome;
import id.kabar.orders.shopoutbox.report.Reports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The API of a shop with API keys and tokens, of which some belong to one customer. */
@WholeService
@Tag("slow")
class ApiAccessIT {

  private static final KeyPair KEYS = keys();
  private static final JwtEncoder ISSUER =
      NimbusJwtEncoder.withKeyPair(
              (RSAPublicKey) KEYS.getPublic(), (RSAPrivateKey) KEYS.getPrivate())
          .build();

  @Autowired Shop shop;

  @DynamicPropertySource
  static void tokens(DynamicPropertyRegistry properties) throws IOException {
    Path key = Files.createTempFile("issuer", ".pem");
    Files.writeString(
        key,
        "-----BEGIN PUBLIC KEY-----\n"
            + Base64.getMimeEncoder().encodeToString(KEYS.getPublic().getEncoded())
            + "\n-----END PUBLIC KEY-----\n");
    properties.add(
        "spring.security.oauth2.resourceserver.jwt.public-key-location",
        () -> key.toUri().toString());
    properties.add("orders.access.any-audience", () -> true);
    properties.add("orders.access.customer-claim", () -> "email");
    properties.add("orders.access.customer-payments", () -> true);
    properties.add(
        "orders.access.keys.shop.hashes", () -> GivenKeys.OLD_HASH + "," + GivenKeys.NEW_HASH);
    properties.add("orders.access.keys.shop.scopes", () -> "orders:read,orders:write");
  }

  private static KeyPair keys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048); // the default size can take 20 seconds in the tests' JVM
      return generator.generateKeyPair();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String[] token(String scope, Map<String, Object> claims) {
    return token(scope, claims, Duration.ofHours(1));
  }

  private static String[] token(String scope, Map<String, Object> claims, Duration goodFor) {
    JwtClaimsSet all =
        JwtClaimsSet.builder()
            .subject(String.valueOf(claims.get("email")))
            .claim("scope", scope)
            .expiresAt(Instant.now().plus(goodFor))
            .claims(it -> it.putAll(claims))
            .build();
    String token = ISSUER.encode(JwtEncoderParameters.from(all)).getTokenValue();
    return new String[] {"Authorization", "Bearer " + token};
  }

  private static String[] of(String customer) {
    return token("orders:read orders:write", Map.of("email", customer));
  }

  private Shop.Response order(String email, String... token) {
    return shop.post("/orders", Shop.ORDER.replace("ani@example.com", email), token);
  }

  @ParameterizedTest
  @CsvSource({"/emails/ID/recipients, to", "/rejected-reports/0/handled, requestedBy"})
  void supportsActionsRequireTheScopeOfCorrections(String route, String field) throws Exception {
    String path = route.replace("ID", UUID.randomUUID().toString());
    String body = "{\"" + field + "\": \"ani@example.com\"}";

    assertThat(shop.post(path, body, token("orders:correct orders:all", Map.of())).status())
        .isEqualTo(404);
    assertThat(
            shop.post(path, body, token("emails:send orders:read orders:all", Map.of())).status())
        .isEqualTo(403);
  }

  @Test
  void reportThatARedirectTurnedIntoGetNeedsNoScopeForReading() {
    String[] writer = token("orders:write orders:all", Map.of());
    String order = "/orders/" + UUID.randomUUID();

    assertThat(
            Stream.concat(
                Stream.of("/payments", "/cancellations", "/refunds", "/shipments"),
                Stream.of("/pay", "/cancel", "/refunds", "/shipments").map(order::concat)))
        .map(path -> shop.get(path, writer).status())
        .containsOnly(405);
    assertThat(shop.sql().update("delete from rejected_report")).isPositive();
  }

  @Test
  void misdirectedReportIsKeptOnlyForACallerWhoMayReport() {
    String number = UUID.randomUUID().toString();
    String payment = Shop.ORDER.replace("}", ", \"orderNumber\": \"" + number + "\"}");
    String[] reader = token("orders:read orders:all", Map.of());
    String[] payer = token("orders:pay orders:all", Map.of());
    String listed = "/rejected-reports?orderNumber=" + number;

    assertThat(shop.post("//payments", payment).status()).isEqualTo(401);
    assertThat(
            List.of(
                shop.post("/swagger-ui/payments", payment),
                shop.post("//payments", payment, reader),
                shop.post("//payments", payment, of("ani@example.com")),
                shop.post("//erasures", "{\"address\": \"ani@example.com\"}", payer),
                shop.get("//rejected-reports", of("ani@example.com")),
                shop.get("//orders", payer)))
        .extracting(Shop.Response::status)
        .containsOnly(404);
    assertThat(shop.get(listed, reader).json().get("reports")).isEmpty();

    assertThat(shop.post("//payments", payment, payer).status()).isEqualTo(404);
    assertThat(shop.post("/payments/", payment, payer).status()).isEqualTo(404);
    assertThat(shop.get(listed, reader).text("reports/0/attempts")).isEqualTo("2");
    assertThat(shop.post("/payments", payment, payer).status()).isEqualTo(201);
    assertThat(shop.get(listed, reader).json().get("reports")).isEmpty();
  }

  @Test
  void postingOutcomesRequiresTheScopeOfCorrections() {
    String body =
        "{\"outcomes\": [{\"eventId\": \"%s\", \"outcome\": \"sent\"}]}"
            .formatted(UUID.randomUUID());

    assertThat(
            Stream.of(
                    token("orders:correct orders:all", Map.of()),
                    token("emails:send orders:read orders:all", Map.of()),
                    of("ani@example.com"))
                .map(token -> shop.post("/email-outcomes", body, token).status()))
        .containsExactly(204, 403, 403);
    String cleared = "{\"attention\": [{\"eventId\": \"" + UUID.randomUUID() + "\"}]}";
    assertThat(Stream.of("orders:correct orders:all", "emails:send orders:read orders:all"))
        .map(scopes -> token(scopes, Map.of()))
        .map(token -> shop.post("/email-outcomes/attention", cleared, token).status())
        .containsExactly(204, 403);
    assertThat(shop.get("/email-outcomes", of("ani@example.com")).status()).isEqualTo(403);
  }

  @Test
  void customerCanNeitherAttachNorReadFiles() {
    String[] ani = of("ani@files.example");
    String pay = "/orders/" + order("ani@files.example", ani).text("id") + "/pay";
    String files = "/events/" + UUID.randomUUID() + "/attachments";

    assertThat(shop.post(pay, "{" + GivenAttachments.field(1) + "}", ani).text("detail"))
        .contains("cannot attach files");
    assertThat(shop.post(pay, "{" + GivenAttachments.field(600_000) + "}", ani).status())
        .isEqualTo(413);
    assertThat(shop.get(files, ani).status()).isEqualTo(403);
    assertThat(shop.get(files + "/0", ani).status()).isEqualTo(403);
    assertThat(shop.get(files + "/0").status()).isEqualTo(401);
  }

  @Test
  void aCustomerSeesAndPaysHisOwnOrdersAndTheOthersDoNotExist() {
    String[] shopkeeper = token("orders:read orders:write orders:all", Map.of());
    String[] ani = of("Ani@one.example");
    String hers = order("ani@one.example", shopkeeper).text("id");
    String his = order("budi@one.example", shopkeeper).text("id");

    assertThat(shop.get("/orders/" + hers, ani).status()).isEqualTo(200);
    for (Shop.Response answer :
        List.of(
            shop.get("/orders/" + his, ani),
            shop.get("/orders/" + his + "/customer", ani),
            shop.pay(his, ani),
            shop.cancel(his, ani))) {
      assertThat(answer.status()).isEqualTo(404);
      assertThat(answer.type()).isEqualTo("order-not-found");
    }
    assertThat(shop.get("/orders", ani).json().get("orders"))
        .extracting(order -> order.get("id").stringValue())
        .containsExactly(hers);
    String numbered =
        "{\"customerEmail\": \"ani@one.example\", \"totalAmount\": 1, \"orderNumber\": \"1\"}";
    assertThat(shop.post("/orders", numbered, ani).text("detail"))
        .contains("cannot set orderNumber");
    assertThat(shop.get("/orders?status=paid", ani).json().get("orders")).isEmpty();
    assertThat(shop.get("/orders?customerEmail=budi@one.example", ani).status()).isEqualTo(403);
    assertThat(shop.get("/orders/" + hers + "/event", ani).status()).isEqualTo(403);
    assertThat(shop.get("/orders/" + hers + "/event", shopkeeper).status()).isEqualTo(200);
    assertThat(shop.get("/orders", shopkeeper).body()).contains(hers, his);
    assertThat(shop.pay(hers, ani).status()).isEqualTo(200);
    assertThat(order("budi@one.example", ani).type()).isEqualTo("not-allowed");
  }

  @Test
  void rowOfTheShopsOutboxNeedsNoTokenAndOnlyOperatorsChangeIt(@Autowired Reports reports) {
    String payment =
        Shop.ORDER.replace("ani@", "row@").replace("}", ", \"orderNumber\": \"ROW-1\"}");
    String[] server = token("orders:read orders:write orders:all", Map.of());

    assertThat(
            reports.apply(
                "payment", payment.getBytes(UTF_8), GivenRows.withKey("1@0"), Duration.ofHours(1)))
        .isInstanceOf(Outcome.Accepted.class);
    assertThat(shop.get("/shop-outbox").status()).isEqualTo(401);
    assertThat(shop.get("/shop-outbox", server).text("enabled")).isEqualTo("false");
    for (String action : List.of("/retry", "/1/retry", "/1/dismiss")) {
      assertThat(shop.post("/shop-outbox" + action, "", server).status()).isEqualTo(401);
      assertThat(shop.post("/shop-outbox" + action, "", Shop.operator()).text("detail"))
          .contains("orders.shop-outbox.url");
    }
  }

  @Test
  void customerCannotUseTheShopsOptionsOrFillTheRejectedReports() {
    String[] ani = of("ani@example.com");
    String[] reader = token("orders:read orders:all", Map.of());
    String order = "/orders/" + order("ani@example.com", ani).text("id");
    String paidLater =
        shop.post(
                "/orders",
                Shop.ORDER.replace("}", ", \"payLater\": true}"),
                token("orders:write orders:all", Map.of()))
            .text("id");
    String correction = "{\"customerEmail\": \"budi@example.com\"}";

    assertThat(
            List.of(
                shop.post("/orders", Shop.ORDER.replace("}", ", \"payLater\": true}"), ani),
                shop.pay(paidLater, ani),
                shop.cancel(paidLater, ani),
                shop.post(order + "/corrections", correction, ani),
                shop.post(order + "/corrections", correction, reader),
                shop.get("/corrected-orders", ani),
                shop.get("/shop-outbox", ani),
                shop.get("/search?q=INV", ani),
                shop.get("/search/recipients?ids=" + paidLater, ani),
                shop.get("/rejected-reports/1/recipient", ani),
                shop.get("/rejected-reports", ani)))
        .extracting(Shop.Response::status)
        .containsOnly(403);
    assertThat(shop.pay("01930000-0000-7000-8000-000000000001", ani).status()).isEqualTo(404);
    assertThat(shop.eventsOf(shop.post(order + "/pay", "{\"notify\": false}", ani).text("id")))
        .isOne();
    assertThat(shop.post("/payments", "{}").status()).isEqualTo(401);
    assertThat(shop.get("/search?q=INV").status()).isEqualTo(401);
    assertThat(shop.get("/search?q=INV", reader).status()).isEqualTo(200);
    assertThat(shop.get("/rejected-reports", reader).text("open")).isEqualTo("0");
    assertThat(
            shop.post(
                    order + "/corrections",
                    correction,
                    token("orders:correct orders:all", Map.of()))
                .status())
        .isEqualTo(201);
  }

  @Test
  void emailsNeedTheirOwnScopeAndAreClosedToCustomers() {
    String[] writer = token("orders:write orders:all", Map.of());
    String[] sender = token("emails:send orders:all", Map.of());
    String[] reader = token("orders:read orders:all", Map.of());
    String[] ani =
        token("orders:read orders:write emails:send", Map.of("email", "ani@example.com"));
    String order =
        shop.post("/payments", Shop.ORDER.replace("}", ", \"orderNumber\": \"MAIL-1\"}"), writer)
            .text("id");
    String body =
        """
       {"kind": "fraud-check", "key": 1, "orderNumber": "MAIL-1", "to": "staff@example.com", "data": {"note": "staff only"}}
       """;

    assertThat(shop.post("/emails", body).status()).isEqualTo(401);
    assertThat(shop.post("/emails", body, writer).text("detail")).contains("emails:send");
    assertThat(shop.post("/emails", body, reader).status()).isEqualTo(403);
    assertThat(shop.post("/emails", body, ani).status()).isEqualTo(403);
    Shop.Response email = shop.post("/emails", body, sender);
    assertThat(email.status()).isEqualTo(201);
    String id = "/" + email.text("id");
    for (String path : List.of("?to=ani@example.com", id, id + "/events", id + "/customer")) {
      boolean showsTheOrder = path.startsWith(id + "/");
      assertThat(
              Stream.of(sender, reader, writer, ani)
                  .map(token -> shop.get("/emails" + path, token).status()))
          .containsExactly(showsTheOrder ? 403 : 200, 200, 403, 403);
    }
    String fields = "/orders/" + order + "/customer?eventId=" + email.text("eventId");
    assertThat(shop.get(fields, reader).body()).contains("staff only");
    assertThat(shop.get(fields, ani).body()).contains("ani@example.com").doesNotContain("staff");
  }

  @Test
  void secretDataAndFilesNeedTheirOwnScope() {
    String[] ofShop =
        token("orders:read orders:write orders:correct orders:all emails:send", Map.of());
    String[] ofService = token("orders:read orders:all emails:secrets", Map.of());
    String body =
        """
        {"kind": "login", "key": 1, "to": "ani@secret.example", "secret": true, "data": {"code": "z0ne"},
         "attachments": [{"name": "z0ne.txt", "content": "ejBuZQ=="}]}
        """;
    String event = shop.post("/emails", body, ofShop).text("eventId");
    String files = "/events/" + event + "/attachments";

    for (String path : List.of("/emails/" + event + "/secret", files, files + "/0")) {
      assertThat(shop.get(path).status()).isEqualTo(401);
      assertThat(shop.get(path, ofShop).text("detail")).contains("emails:secrets");
      assertThat(shop.get(path, ofService).body()).contains("z0ne");
    }
  }

  @Test
  void onlyAPrivateOrSecretMessageNeedsTheScopeForSecrets() {
    String[] ofShop = token("orders:read orders:write orders:all emails:send", Map.of());
    String[] ofService = token("orders:read orders:all emails:secrets", Map.of());
    Map<String, Integer> statusForTheShop =
        Map.of("", 403, "\"reference\": 7, \"secret\": true,", 403, "\"reference\": 7,", 200);

    statusForTheShop.forEach(
        (fields, status) -> {
          String body =
              """
              {"key": "%s", "to": "ani@secret.example", %s "message": {"subject": "z0ne", "text": "z0ne"},
               "attachments": [{"name": "z0ne.txt", "content": "ejBuZQ=="}]}
              """
                  .formatted(fields.length(), fields);
          String event = shop.post("/emails", body, ofShop).text("eventId");
          String mime =
              "{\"key\": \"mime-%s\", \"to\": \"ani@secret.example\", %s %s}"
                  .formatted(fields.length(), fields, GivenMessages.mime("Subject: z0ne"));
          String mimeEvent = shop.post("/emails", mime, ofShop).text("eventId");
          for (String part :
              List.of(
                  event + "/message",
                  event + "/attachments",
                  event + "/attachments/0",
                  mimeEvent + "/mime",
                  "messages?ids=" + UUID.randomUUID() + "," + event)) {
            String path = "/events/" + part;
            assertThat(shop.get(path, of("ani@secret.example")).status()).isEqualTo(403);
            assertThat(shop.get(path).status()).isEqualTo(401);
            assertThat(shop.get(path, ofShop).status()).as(fields + part).isEqualTo(status);
            assertThat(shop.get(path, ofService).body()).contains("z0ne");
          }
          assertThat(shop.get("/events/" + event + "/attachments/100", ofService).status())
              .isEqualTo(404);
        });
  }

  @Test
  void nobodyGetsAnothersAnswerUnderHisKey() {
    String[] ani = of("ani@two.example");
    String order = order("ani@two.example", ani).text("id");
    String[] keyed = {"Idempotency-Key", "guessed", ani[0], ani[1]};
    assertThat(shop.pay(order, keyed).status()).isEqualTo(200);

    String[] budi = of("budi@two.example");
    Shop.Response guess = shop.pay(order, "Idempotency-Key", "guessed", budi[0], budi[1]);

    assertThat(guess.type()).isEqualTo("idempotency-key-reused");
    assertThat(guess.body()).doesNotContain("ani");
  }

  @Test
  void whatTheTokenDoesNotAllowIsRefusedWithTheReason() {
    Shop.Response none = shop.get("/orders");
    assertThat(none.status()).isEqualTo(401);
    assertThat(none.type()).isEqualTo("token-missing");
    assertThat(none.header("WWW-Authenticate").orElseThrow()).startsWith("Bearer");
    String[] expired = token("orders:read", Map.of(), Duration.ofHours(-1));
    assertThat(shop.get("/orders", expired).status()).isEqualTo(401);
    assertThat(shop.get("/orders", "Authorization", "Bearer nonsense").status()).isEqualTo(401);

    String[] reader = token("orders:read orders:all", Map.of());
    assertThat(shop.get("/orders", reader).status()).isEqualTo(200);
    assertThat(shop.send(shop.request(shop.port(), "/orders").HEAD().headers(reader)).status())
        .isEqualTo(200);
    Shop.Response written = order("a@b.example", reader);
    assertThat(written.status()).isEqualTo(403);
    assertThat(written.text("detail")).contains("orders:write");
    Shop.Response nobodys = shop.get("/orders", token("orders:read", Map.of()));
    assertThat(nobodys.status()).as("a customer's token that does not name him").isEqualTo(403);
    assertThat(nobodys.text("detail")).contains("email", "orders:all");
    String[] unverified =
        token("orders:read", Map.of("email", "ani@one.example", "email_verified", false));
    assertThat(shop.get("/orders", unverified).status()).isEqualTo(403);
  }

  @Test
  void apiKeyActsForTheShopAndARetrySurvivesItsRotation() {
    String[] old = {"Authorization", "Bearer " + GivenKeys.OLD};
    String order = order("ani@keys.example", old).text("id");
    String[] namesake = token("orders:write", Map.of("email", "budi@keys.example", "sub", "shop"));

    assertThat(shop.get("/orders/" + order + "/event", old).status()).isEqualTo(200);
    assertThat(shop.post("/emails", "{}", old).text("detail")).contains("scope emails:send");
    assertThat(shop.pay(order, "Idempotency-Key", order, old[0], old[1]).status()).isEqualTo(200);
    assertThat(
            shop.pay(order, "Idempotency-Key", order, old[0], "Bearer " + GivenKeys.NEW)
                .header("Idempotency-Replayed"))
        .hasValue("true");
    assertThat(shop.pay(order, "Idempotency-Key", order, namesake[0], namesake[1]).type())
        .isEqualTo("idempotency-key-reused");
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void apiKeyIsInNoLogOrResponse(CapturedOutput log, @Autowired LoggingSystem logging) {
    String key = GivenKeys.OLD;
    List<Shop.Response> responses;
    logging.setLogLevel("org.springframework.security", LogLevel.TRACE);
    try {
      responses =
          Stream.of(key, GivenKeys.UNKNOWN, key + "x", key + " x", '"' + key + '"', "x" + key)
              .map(token -> shop.get("/orders?limit=1", "Authorization", "Bearer " + token))
              .toList();
    } finally {
      logging.setLogLevel("org.springframework.security", null);
    }

    assertThat(responses)
        .extracting(Shop.Response::status)
        .containsExactly(200, 401, 401, 401, 401, 401);
    assertThat(responses.get(1).text("detail")).contains("The API key is unknown");
    assertThat(responses)
        .allSatisfy(
            it ->
                assertThat(it.body() + it.header("WWW-Authenticate"))
                    .doesNotContain(GivenKeys.SHARED_PART));
    assertThat(log)
        .contains("BearerTokenAuthenticationFilter")
        .doesNotContain(GivenKeys.SHARED_PART);
    assertThat(shop.manage("/actuator/prometheus").body()).doesNotContain(GivenKeys.SHARED_PART);
  }

  @Test
  void healthAndTheDescriptionStayOpen() {
    assertThat(shop.manage("/actuator/health").json().at("/components/access/status"))
        .hasToString("\"TOKENS\"");
    assertThat(shop.manage("/actuator/prometheus").status()).isEqualTo(200);
    assertThat(shop.get("/v3/api-docs").status()).isEqualTo(200);
  }
}
