package id.kabar.notification.web;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.RunningService;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.serviceclient.ServiceClient.Response;
import id.kabar.testservers.OpenApiTools;
import id.kabar.testservers.ReleasedApi;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What an operator can do with dead letters, and what other callers cannot. */
class OperatorIT extends RunningService {

  @Test
  void discardsADeadLetterWithAReason() {
    String deadLetter = "/dead-letters/" + idOf(rejected());
    assertThat(post(deadLetter + "/discard", "{}").status()).isEqualTo(400);
    assertThat(post(deadLetter + "/discard", "{\"reason\":\"customer left\"}").text())
        .contains("\"state\":\"DISCARDED\"");
    assertThat(post(deadLetter + "/replay", null).status()).isEqualTo(409);
    assertThat(get(deadLetter).at("/history/0").toString())
        .contains("DISCARD", "\"operator\":\"operator\"", "customer left");
  }

  @Test
  void masksTheAddressExceptOnAnAuditedRequest() {
    String deadLetter = "/dead-letters/" + idOf(rejected());
    assertThat(get("/dead-letters?cause=REJECTED") + "" + get(deadLetter))
        .contains("s***@pelanggan.example")
        .doesNotContain(OrderPaidRecords.ADDRESS);
    assertThat(get(deadLetter + "?full=true").toString())
        .contains(OrderPaidRecords.ADDRESS, "ce_type", "\"action\":\"SHOW\"");
    assertThat(get(deadLetter).toString()).contains("\"action\":\"SHOW\"");
  }

  @Test
  @Tag("slow")
  void saysThatAFullHistoryMayHaveOlderActions() {
    String deadLetter = "/dead-letters/" + idOf(rejected());
    assertThat(get(deadLetter).required("moreHistory").asBoolean()).isFalse();

    for (int i = 0; i <= 200; i++) {
      get(deadLetter + "?full=true");
    }

    assertThat(get(deadLetter).required("history")).hasSize(200);
    assertThat(get(deadLetter).required("moreHistory").asBoolean()).isTrue();
  }

  @Test
  @Tag("slow")
  void saysThatAFullListOfCommandsMayHaveOlderOnes() {
    jdbc.sql("delete from provider_audit").update();
    assertThat(get("/provider").required("moreOrders").asBoolean()).isFalse();

    for (int i = 0; i <= 20; i++) {
      post("/provider/resume", "{\"reason\":\"a drill\"}");
    }

    assertThat(get("/provider").required("orders")).hasSize(20);
    assertThat(get("/provider").required("moreOrders").asBoolean()).isTrue();
    jdbc.sql("delete from provider_audit").update();
  }

  @Test
  void listsFiltersAndCountsDeadLetters() {
    UUID event = rejected();
    String ofOrder =
        "/dead-letters?state=OPEN&limit=1&orderId="
            + one(UUID.class, "select order_id from dead_letter where event_id = ?", event);
    JsonNode page = get(ofOrder);
    assertThat(page.get("letters")).hasSize(1);
    assertThat(page.at("/letters/0/eventId").asString()).isEqualTo(event.toString());
    assertThat(get(ofOrder + "&after=" + page.get("next")).get("letters")).isEmpty();
    assertThat(get("/dead-letters/causes").at("/REJECTED/OPEN").asInt()).isPositive();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET  | /dead-letters?cause=BAD        |                  | 400 | bad-request        | one of [POISON
          GET  | /dead-letters?limit=0          |                  | 400 | bad-request        | between 1 and 500
          GET  | /dead-letters?since=yesterday  |                  | 400 | bad-request        | since
          GET  | /dead-letters/9999999          |                  | 404 | no-such-letter     | 9999999
          GET  | /dead-letters/x                |                  | 400 | bad-request        | id
          POST | /dead-letters/9999999/replay   |                  | 404 | no-such-letter     | 9999999
          POST | /dead-letters/replay           | {"couse":"BAD"}  | 400 | bad-request        | couse: unknown field
          POST | /dead-letters/replay           | {"cause":"BAD"}  | 400 | bad-request        | cause: expected one of [POISON
          POST | /dead-letters/replay           | {"limit":10001}  | 400 | bad-request        | between 1 and 10000
          POST | /dead-letters/replay           | {"perSecond":0}  | 400 | bad-request        | between 1 and 500
          POST | /dead-letters/replay           | {"ids":[]}       | 400 | bad-request        | ids: must be between 1
          POST | /dead-letters/discard          | {}               | 400 | bad-request        | reason
          GET  | /dead-letters/jobs?limit=0     |                  | 400 | bad-request        | between 1 and 100
          GET  | /dead-letters/jobs/9999999     |                  | 404 | no-such-replay     | 9999999
          POST | /dead-letters/jobs/9999999/cancel |               | 404 | no-such-replay     | 9999999
          POST | /dead-letters/replay           | not json         | 400 | bad-request        | valid JSON
          POST | /dead-letters/replay           | {"state":"DISCARDED"} | 400 | bad-request   | only OPEN dead letters
          PUT  | /dead-letters                  | {}               | 405 | method-not-allowed |
          GET  | /nothing-here                  |                  | 404 | not-found          |
          """)
  void badInputIsAProblemThatNamesTheFix(
      String method, String path, String body, int status, String type, String detail) {
    Response response = operator().call(method, path, body);
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.headers().firstValue("Content-Type")).contains("application/problem+json");
    assertThat(response.json().get("type").asString())
        .isEqualTo("https://kabar.id/problems/" + type);
    if (detail != null) {
      assertThat(response.json().get("detail").asString()).contains(detail);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET  | /dead-letters           |
          GET  | /dead-letters/1         |
          GET  | /dead-letters/causes    |
          POST | /dead-letters/replay    | {}
          POST | /dead-letters/1/replay  | {}
          POST | /dead-letters/1/discard | {}
          POST | /dead-letters/discard   | {}
          POST | /dead-letters/arrived   | {}
          GET  | /dead-letters/jobs      |
          POST | /dead-letters/jobs/1/cancel | {}
          GET  | /actuator/metrics       |
          GET  | /actuator/loggers       |
          GET  | /actuator/env           |
          GET  | /dead-letters/          |
          GET  | /dead-letters/page.js   |
          GET  | /                       |
          GET  | /nothing-here           |
          """)
  void rejectsUnauthorizedCallers(String method, String path, String body) {
    URI here = anonymous().service();
    for (ServiceClient nobody :
        List.of(
            anonymous(),
            ServiceClient.asOperator(here, "wrong"),
            ServiceClient.asOperator(here, ""))) {
      Response response = nobody.call(method, path, body);
      assertThat(response.status()).isEqualTo(401);
      assertThat(response.headers().firstValue("Content-Type"))
          .contains("application/problem+json");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/actuator/health",
        "/actuator/health/liveness",
        "/actuator/health/readiness",
        "/actuator/info",
        "/actuator/prometheus"
      })
  void healthAndMetricsAreOpenAndShowNoDetails(String path) {
    Response response = anonymous().call("GET", path, null);
    assertThat(response.status()).isEqualTo(200);
    assertThat(response.text()).doesNotContain("lastFinished", "jdbc:");
  }

  @Test
  void testEmailReturnsTheProvidersResponse() {
    PROVIDER.answers(422);
    assertThat(post("/email/test", "{\"to\": \" me@example.com \"}").text())
        .contains("\"accepted\":false", "\"answer\":\"HTTP 422\"");
    PROVIDER.accepts();
    assertThat(post("/email/test", "{\"to\": \"me@example.com\"}").text())
        .contains("\"accepted\":true");
    assertThat(post("/email/test", "{\"to\": \"me\"}").text()).contains("such as me@example.com");
    assertThat(get("/email/preview?locale=id").get("text").asString())
        .contains("Halo Sari", "Rp 150.000");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POST | /dead-letters/discard      | Sec-Fetch-Site | cross-site
          POST | /dead-letters/discard      | Sec-Fetch-Site | same-site
          POST | /dead-letters/discard      | Origin         | https://elsewhere.example
          POST | /dead-letters/discard      | Origin         | null
          GET  | /dead-letters/1?full=true  | Sec-Fetch-Site | cross-site
          GET  | /dead-letters/causes       | Sec-Fetch-Site | cross-site
          """)
  void aPageOfAnotherSiteDoesNotActForTheOperator(
      String method, String path, String header, String value) {
    Response response =
        operator()
            .with(header, value)
            .call(method, path, method.equals("POST") ? "{\"dryRun\":true}" : null);
    assertThat(response.status()).isEqualTo(403);
    assertThat(response.json().get("type").asString())
        .isEqualTo("https://kabar.id/problems/cross-site");
  }

  @Test
  void ourOwnPageAndALinkToItAreServed() {
    ServiceClient page = operator().with("Origin", anonymous().service().toString());
    assertThat(page.post("/dead-letters/discard", "{\"dryRun\":true}")).isNotNull();
    page = operator().with("Sec-Fetch-Site", "same-origin");
    assertThat(page.post("/dead-letters/discard", "{\"dryRun\":true}")).isNotNull();
    ServiceClient link =
        operator()
            .with("Sec-Fetch-Site", "cross-site")
            .with("Sec-Fetch-Mode", "navigate")
            .with("Sec-Fetch-Dest", "document");
    assertThat(link.call("GET", "/dead-letters/", null).status()).isEqualTo(200);
  }

  @Test
  @Tag("slow")
  void openApiDescriptionPassesRedocly(@TempDir Path folder) throws Exception {
    JsonNode api = get("/v3/api-docs");

    assertThat(api.at("/components/schemas/DeadLetterPage/required").values())
        .extracting(JsonNode::asString)
        .containsExactlyInAnyOrderElementsOf(get("/dead-letters").propertyNames());
    assertThat(api.at("/paths/~1dead-letters/get/parameters").findValuesAsString("required"))
        .containsOnly("false");
    assertThat(api.at("/components/schemas/EmailExampleRequest/properties").propertyNames())
        .contains("to");
    assertThat(api.at("/info/description").asString()).contains("states and reasons, can grow");
    assertThat(new OpenApiTools(folder, api.toString()).lint()).contains("is valid");
  }

  @Test
  void keepsReleasedRoutesParametersAndFields() throws Exception {
    JsonNode api = get("/v3/api-docs");

    assertThat(ReleasedApi.missingFrom(api)).isEmpty();
  }
}
