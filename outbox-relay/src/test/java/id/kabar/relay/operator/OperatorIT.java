package id.kabar.relay.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.relay.OutboxRelayApplication;
import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.publish.Availability;
import id.kabar.relay.publish.GivenRelay;
import id.kabar.relay.publish.GivenTopic;
import id.kabar.relay.publish.GivenTopic.Message;
import id.kabar.testservers.Database;
import id.kabar.testservers.HeldPool;
import id.kabar.testservers.OpenApiTools;
import id.kabar.testservers.ReleasedApi;
import id.kabar.testservers.TestKafka;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.JsonNode;

/** What an operator can do with an outbox: inspect it, pause it, and decide about single events. */
@Tag("slow")
class OperatorIT {

  private static final String PARKED = "/outbox/parked";
  private static final String REPLAYS = "/outbox/replays";

  private static GivenOutbox outbox;
  private static GivenTopic topic;
  private static ConfigurableApplicationContext relay;
  private static RestClient http;

  @BeforeAll
  static void start() {
    outbox = GivenOutbox.fresh();
    topic = GivenTopic.fresh();
    Database database = outbox.relay();
    relay =
        SpringApplication.run(
            OutboxRelayApplication.class,
            "--server.port=0",
            "--spring.datasource.url=" + database.jdbcUrl(),
            "--spring.datasource.username=" + database.user(),
            "--spring.datasource.password=" + database.password(),
            "--spring.kafka.bootstrap-servers=" + TestKafka.shared().bootstrapServers(),
            "--operator.password=secret",
            "--relay.routes.OrderPaid=" + topic.name(),
            "--relay.health.sample-interval=200ms",
            "--relay.replay.max-events=3");
    http =
        RestClient.builder()
            .baseUrl("http://localhost:" + relay.getEnvironment().getProperty("local.server.port"))
            .defaultHeaders(headers -> headers.setBasicAuth("operator", "secret"))
            .defaultStatusHandler(HttpStatusCode::isError, (request, rejection) -> {})
            .build();
  }

  @AfterAll
  static void stop() {
    relay.close();
  }

  @BeforeEach
  void nothingWasPublishedYet() {
    outbox.awaitPublished();
    outbox.execute("truncate outbox_archive, outbox_audit");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          revoke delete on outbox_event from outbox_relay | grant delete on outbox_event to outbox_relay | permission denied for table outbox_event (SQL state 42501)
          create trigger broken before delete on outbox_event execute function broken() | drop trigger broken on outbox_event | SQL state P0001
          revoke select on outbox_event from outbox_relay | grant select on outbox_event to outbox_relay | permission denied for table outbox_event (SQL state 42501)
          """)
  void doctorAndStatusNameAFailingStatementUntilItSucceeds(
      String breaks, String fixes, String error) {
    Availability database = relay.getBean(Availability.class);
    outbox.execute(
        "create or replace function broken() returns trigger language plpgsql as $$ begin raise 'ani@example.com'; end $$");
    outbox.execute(breaks);
    outbox.append("a");
    try {
      await().until(() -> database.outage() != null);

      // An idle worker ends the outage until the next batch fails.
      await()
          .untilAsserted(
              () -> {
                assertThat(get("/diagnostics", String.class))
                    .contains("orders database", error)
                    .doesNotContain("ani@", "Check Kafka");
                assertThat(get("/outbox", String.class)).contains(error).doesNotContain("ani@");
              });
    } finally {
      outbox.execute(fixes);
    }
    outbox.awaitPublished();
    await().until(() -> database.outage() == null);
    assertThat(get("/diagnostics", String.class)).contains("No events are parked or overdue");
    assertThat(get("/outbox", String.class)).contains("\"databaseOutage\":null");
  }

  @Test
  void retriesAndDiscardsParkedEventsAndAuditsEachAction() {
    UUID lost = outbox.append("OrderMoved", "a", "{}");
    UUID behind = outbox.append("a");
    UUID late = outbox.append("OrderMoved", "b", "{}");
    UUID single = outbox.append("OrderMoved", "c", "{}");
    await().until(() -> outbox.parked() == 3);

    JsonNode listed = get(PARKED + "?aggregateId=a", JsonNode.class).path("parked");
    assertThat(listed).hasSize(1);
    assertThat(listed.path(0).path("id").asString()).isEqualTo(lost.toString());
    assertThat(listed.path(0).path("error").asString()).contains("relay.routes.OrderMoved");
    assertThat(listed.path(0).path("attempts").asInt()).isEqualTo(1);

    assertThat(rejection(PARKED + "/retry", "{}")).isEqualTo("nothing-selected");
    assertThat(rejection(PARKED + "/discard", "{'all':true}")).isEqualTo("reason-missing");
    assertThat(rejection(PARKED + "/retry", "{'all':true,'dryrun':true}"))
        .as("a misspelt dryRun must not act")
        .isEqualTo("invalid-body");
    assertThat(rejection(PARKED + "/" + behind + "/retry", "")).isEqualTo("no-such-parked-event");
    assertThat(selected("/retry", "{'error':'No route','dryRun':true}")).isEqualTo(3);
    assertThat(outbox.parked()).isEqualTo(3);

    assertThat(selected("/" + lost + "/discard?reason=test", "")).isEqualTo(1);
    await().until(() -> topic.ids().contains(behind));
    outbox.execute("update outbox_event set event_type = 'OrderPaid'");
    assertThat(selected("/" + single + "/retry", "")).isEqualTo(1);
    await().until(() -> topic.ids().contains(single));
    assertThat(outbox.parked()).as("the other one").isEqualTo(1);
    assertThat(selected("/retry", "{'eventType':'OrderPaid'}")).isEqualTo(1);

    outbox.awaitPublished();
    assertThat(topic.ids()).contains(late).doesNotContain(lost);
    assertThat(audit())
        .containsExactly(
            "operator retry 0 id=%s: ".formatted(behind),
            "operator discard 1 id=%s: test".formatted(lost),
            "operator retry 1 id=%s: ".formatted(single),
            "operator retry 1 eventType=OrderPaid: ");
  }

  @Test
  void rejectsALargeBody() {
    assertThat(rejection("/outbox/pause", "{'reason':'" + "x".repeat(3_000_000) + "'}"))
        .isEqualTo("body-too-large");
    assertThat(audit()).isEmpty();
  }

  private static int selected(String action, String json) {
    return post(PARKED + action, json).path("selected").asInt();
  }

  @Test
  void addressInAReasonIsMasked() {
    post("/outbox/pause", "{'reason':'for ani@example.com'}");
    post("/outbox/resume", "{'reason':'for ani@example.com'}");

    assertThat(audit()).hasSize(2).allMatch(entry -> entry.endsWith("for ***@***"));
  }

  @Test
  void pauseHoldsForAllRelaysAndOutlivesThem() {
    assertThat(rejection("/outbox/pause", "{}")).isEqualTo("reason-missing");
    assertThat(post("/outbox/pause", "{'reason':'a drill'}").toString())
        .isEqualTo("{\"paused\":true,\"changed\":true}");
    assertThat(post("/outbox/pause", "{'reason':'again'}").path("changed").asBoolean()).isFalse();

    UUID waiting = outbox.append("b");
    try (GivenRelay later = new GivenRelay(outbox, topic).start()) {
      await().until(() -> later.meters.timer("outbox.claim").count() > 3);
      await().until(() -> get("/outbox", JsonNode.class).path("workers").asInt() == 4);
      assertThat(outbox.pending()).isEqualTo(1);

      JsonNode status = get("/outbox", JsonNode.class);
      assertThat(status.path("paused").path("operator").asString()).isEqualTo("operator");
      assertThat(status.path("paused").path("reason").asString()).isEqualTo("a drill");
      assertThat(status.path("pending").asInt()).isEqualTo(1);
      assertThat(status.path("due").asInt()).isEqualTo(1);
      assertThat(status.path("buckets")).hasSize(1);
      assertThat(status.path("relays").asInt()).isEqualTo(2);
      assertThat(status.path("doorbell").asString()).isEqualTo("hears");
    }
    await().until(() -> get("/actuator/prometheus", String.class).contains("outbox_paused 1.0"));
    assertThat(get("/actuator/health", String.class)).contains("pausedSince");

    assertThat(post("/outbox/resume", "{}").toString())
        .isEqualTo("{\"paused\":false,\"changed\":true}");
    outbox.awaitPublished();
    assertThat(topic.ids()).contains(waiting);
    assertThat(audit())
        .containsExactly(
            "operator pause 64 all relays: a drill", "operator resume 64 all relays: ");
  }

  @Test
  void replayKeepsIdsAndOrderAndLimitsItsRate() {
    String key = "replayed";
    List<UUID> published = List.of(outbox.append(key), outbox.append(key), outbox.append(key));
    UUID other = outbox.append("other");
    outbox.awaitPublished();
    List<Message> before = messages(key);

    assertThat(rejection(REPLAYS, "{'reason':'x'}")).isEqualTo("nothing-selected");
    assertThat(rejection(REPLAYS, "{'aggregateId':'replayed'}")).isEqualTo("reason-missing");
    assertThat(rejection(REPLAYS, "{'all':true,'perSecond':0}")).isEqualTo("invalid-rate");
    assertThat(rejection(REPLAYS, "{'publishedFrom':'2020-01-01','reason':'x'}"))
        .isEqualTo("too-many-events");
    assertThat(post(REPLAYS, "{'aggregateId':'replayed','dryRun':true}").toString())
        .contains("\"events\":3,\"dryRun\":true");

    long start = System.nanoTime();
    String order = "{'aggregateId':'replayed','perSecond':2,'reason':'they were lost'}";
    int id = post(REPLAYS, order).path("replay").path("id").asInt();
    UUID live = outbox.append(key);
    await().until(() -> messages(key).size() == 7);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofSeconds(1));

    assertThat(messages(key).stream().filter(message -> !message.id().equals(live)).skip(3))
        .as("the same ids, bytes and headers")
        .isEqualTo(before);
    assertThat(GivenTopic.firstArrivals(topic.messages()).get(key))
        .startsWith(published.toArray(UUID[]::new))
        .endsWith(live);
    assertThat(topic.ids()).containsOnlyOnce(other);
    JsonNode replay = get(REPLAYS + "/" + id, JsonNode.class);
    assertThat(replay.path("sent").asInt()).isEqualTo(3);
    assertThat(replay.path("finishedAt").isNull()).isFalse();
    assertThat(rejection(REPLAYS + "/" + id + "/cancel", "{}")).isEqualTo("no-such-replay");
    outbox.awaitPublished();
    assertThat(outbox.number("select count(*) from outbox_archive where payload is not null"))
        .as("kept once")
        .isEqualTo(5);
  }

  @Test
  void headerSaysThatAFullListOfReplaysMayHaveOlderOnes() {
    var few = http.get().uri(REPLAYS).retrieve().toEntity(JsonNode.class);
    outbox.execute(
        """
        insert into outbox_replay (operator, reason, selected, events, per_second, finished_at)
        select 'filler', 'a drill', 'all', 0, 1, now() from generate_series(1, 101)
        """);
    var many = http.get().uri(REPLAYS).retrieve().toEntity(JsonNode.class);
    outbox.execute("delete from outbox_replay where operator = 'filler'");

    assertThat(few.getHeaders().get("Kabar-More")).containsExactly("false");
    assertThat(many.getHeaders().get("Kabar-More")).containsExactly("true");
    assertThat(many.getBody()).hasSize(100);
  }

  @Test
  void replayWaitsWhileTheOutboxIsPausedAndCanBeCancelled() {
    UUID event = outbox.append("a");
    outbox.awaitPublished();
    post("/outbox/pause", "{'reason':'a drill'}");
    JsonNode started = post(REPLAYS, "{'id':'%s','reason':'why not'}".formatted(event));
    assertThat(started.path("events").asInt()).isEqualTo(1);
    assertThat(outbox.number("select outbox_replay_step()")).isZero();

    int id = started.path("replay").path("id").asInt();
    assertThat(post(REPLAYS + "/" + id + "/cancel", "{}").path("unsent").asInt()).isEqualTo(1);
    post("/outbox/resume", "{}");

    outbox.append("a");
    outbox.awaitPublished();
    assertThat(topic.ids()).containsOnlyOnce(event);
    assertThat(audit()).contains("operator cancel-replay 1 replay " + id + ": ");
  }

  @Test
  void busyPoolIsNotReportedAsAnOutage() throws SQLException {
    HikariDataSource pool = relay.getBean(DataSource.class).unwrap(HikariDataSource.class);
    try (HeldPool _ = new HeldPool(pool, pool.getMaximumPoolSize())) {
      JsonNode problem = get(PARKED, JsonNode.class);

      assertThat(problem.path("type").asString()).endsWith("/database-unavailable");
      assertThat(problem.path("detail").asString()).startsWith("No database connection was free");
    }
  }

  private static <T> T get(String path, Class<T> type) {
    return http.get().uri(path).retrieve().body(type);
  }

  /** Quotes may be single ones. */
  private static JsonNode post(String path, String json) {
    var request = http.post().uri(path).contentType(MediaType.APPLICATION_JSON);
    return request.body(json.replace('\'', '"')).retrieve().body(JsonNode.class);
  }

  /** The last word of a rejection's type, such as {@code reason-missing}. */
  private static String rejection(String path, String json) {
    return post(path, json).path("type").asString().replaceAll(".*/", "");
  }

  private static List<Message> messages(String key) {
    return topic.messages().stream().filter(message -> message.key().equals(key)).toList();
  }

  private static List<String> audit() {
    return outbox.texts(
        "select concat(operator, ' ', action, ' ', count, ' ', selected, ': ', reason) from outbox_audit order by at");
  }

  @Test
  void openApiDescriptionPassesRedocly(@TempDir Path folder) throws Exception {
    JsonNode api = http.get().uri("/v3/api-docs").retrieve().body(JsonNode.class);

    assertThat(api.at("/components/schemas/ParkedSelection/properties").propertyNames())
        .contains("error");
    assertThat(api.at("/components/schemas/ReplaySelection/properties").propertyNames())
        .contains("firstId");
    assertThat(new OpenApiTools(folder, api.toString()).lint()).contains("is valid");
  }

  @Test
  void keepsReleasedHealthComponents() {
    assertThat(get("/actuator/health", JsonNode.class).path("components").propertyNames())
        .contains("broker", "db", "ladder", "relay");
  }

  @Test
  void keepsReleasedRoutesParametersAndFields() throws Exception {
    JsonNode api = http.get().uri("/v3/api-docs").retrieve().body(JsonNode.class);

    assertThat(ReleasedApi.missingFrom(api)).isEmpty();
  }
}
