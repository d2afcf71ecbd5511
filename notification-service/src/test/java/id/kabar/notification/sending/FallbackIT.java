package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.github.tomakehurst.wiremock.client.WireMock;
import com.github.tomakehurst.wiremock.core.WireMockConfiguration;
import id.kabar.notification.SeveralInstances;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.TestKafka;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Resend as the primary provider, and the HTTP provider as its fallback. */
@Tag("slow")
class FallbackIT extends SeveralInstances {

  private final WireMockServer resend =
      new WireMockServer(WireMockConfiguration.options().dynamicPort());
  private ServiceClient operator;

  @BeforeAll
  void startService() {
    resend.start();
    TestKafka.shared().createTopic(topic, 1);
    operator =
        start(
            "email.provider=resend",
            "email.resend.url=" + resend.baseUrl(),
            "email.resend.api-key=re_test",
            "email.fallback-provider=http",
            "email.timeout=30s",
            "notification.outage.dead-letter-after=forever",
            "notification.listener.backoff=200ms",
            "resilience4j.circuitbreaker.instances.email.wait-duration-in-open-state=500ms");
  }

  @AfterAll
  void stopResend() {
    resend.stop();
  }

  @BeforeEach
  void primaryWorks() {
    primaryResponds(200, "{\"id\":\"1\"}");
    eventually().until(() -> sentThrough(pay(1)).equals(List.of("resend")));
  }

  @Test
  void fallbackTakesOnlyEmailsThatAreKnownToBeUnsent() {
    primaryResponds(502, "");
    List<UUID> unknown = pay(1);
    eventually()
        .until(
            () ->
                jdbc.sql(
                        "select exists (select from attempt where event_id = ? and provider = 'resend')")
                    .param(unknown.getFirst())
                    .query(Boolean.class)
                    .single());
    primaryResponds(503, "");

    List<UUID> unsent = pay(40);
    assertThat(sentThrough(unsent)).containsExactly("http");
    assertThat(unsent).allMatch(event -> PROVIDER.callsFor(event) == 1);
    assertThat(operator.get("/provider").at("/fallback/active").asBoolean()).isTrue();

    primaryResponds(200, "{\"id\":\"1\"}");
    assertThat(sentThrough(unknown)).containsExactly("resend");
    assertThat(PROVIDER.callsFor(unknown.getFirst())).isZero();
  }

  @ParameterizedTest
  @CsvSource({"429, daily_quota_exceeded", "503, unavailable"})
  void fallbackTakesTheOnlyEmailOfAQuietShop(int status, String error) {
    primaryResponds(status, "{\"name\":\"" + error + "\"}");
    assertThat(sentThrough(pay(1))).containsExactly("http");
  }

  @Test
  void withHoldForeverEmailsWaitWhileBothProvidersAreDown() {
    primaryResponds(503, "");
    PROVIDER.answers(503);
    List<UUID> events = pay(15);
    eventually().until(() -> operator.get("/provider").at("/fallback/lastFailure").isString());
    jdbc.sql("update provider set outage_since = now() - interval '1 year'").update();
    int probes = resend.getAllServeEvents().size();
    eventually().until(() -> resend.getAllServeEvents().size() >= probes + 2);

    PROVIDER.accepts();
    assertThat(sentThrough(events)).containsExactly("http");
    assertThat(
            jdbc.sql("select id from dead_letter where event_id in (:events)")
                .param("events", events)
                .query(Long.class)
                .list())
        .isEmpty();
  }

  private void primaryResponds(int status, String body) {
    resend.stubFor(WireMock.post("/emails").willReturn(WireMock.jsonResponse(body, status)));
  }

  private List<String> sentThrough(List<UUID> events) {
    awaitSent(events);
    return jdbc.sql("select distinct provider from processed_event where event_id in (:events)")
        .param("events", events)
        .query(String.class)
        .list();
  }
}
