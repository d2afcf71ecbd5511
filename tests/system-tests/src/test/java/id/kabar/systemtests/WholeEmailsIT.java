package id.kabar.systemtests;

import static id.kabar.localstack.Service.NOTIFICATION_SERVICE;
import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static id.kabar.systemtests.Kabar.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.ShopDatabase;
import id.kabar.localstack.servers.Ports;
import id.kabar.support.link.Forwarder;
import id.kabar.support.link.HostLink;
import id.kabar.testservers.Postfix;
import id.kabar.testservers.SlowReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Random texts and files of every size arrive unchanged at a receiver that stalls and reads slowly.
 * The emails of one provider wait together, so that Kabar also groups them.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WholeEmailsIT {

  private static final long SEED = Long.getLong("kabar.prove.seed", 19);
  private static final int KIB = 1024;
  private static final int MAX_FILE_BYTES = 5 * KIB * KIB;
  private static final int MAX_MIME_BYTES = 7 * KIB * KIB;

  /**
   * The sizes above which a service reads, stores, downloads or sends an email differently, each
   * with one byte more. The last two enclose the thresholds that apply to a request in Base64.
   */
  private static final int[] SIZES =
      IntStream.concat(
              IntStream.of(8, 16, 64, 128, 200, 256, 512, 1024)
                  .flatMap(threshold -> IntStream.of(threshold * KIB, threshold * KIB + 1)),
              IntStream.of(2 * KIB * KIB, MAX_MIME_BYTES))
          .toArray();

  @AutoClose private Kabar kabar;
  private JdbcClient shop;
  private volatile Map<String, String> provider = Map.of();

  @BeforeAll
  void start() {
    LocalStack stack =
        LocalStack.onFreePorts(Path.of("target", "stack-whole-emails").toAbsolutePath())
            .withOneRelay()
            .with(NOTIFICATION_SERVICE, "EMAIL_FROM", Postfix.SENDER)
            .withEach(NOTIFICATION_SERVICE, _ -> provider);
    var _ = new ShippedHeaps(stack);
    stack.wipe();
    stack.start();
    kabar = new Kabar(stack);
    kabar.kill(NOTIFICATION);
    shop = kabar.databases().jdbc(stack.jdbcUrl(ShopDatabase.NAME));
  }

  @ParameterizedTest(name = "TLS: {0}")
  @ValueSource(booleans = {false, true})
  void overSmtpThroughTheHostLink(boolean tls, @TempDir Path folder) throws IOException {
    List<RandomEmail> emails = emails(tls ? 1 : 0);
    int port = Ports.free();
    HostLink.listen(port, folder.resolve("socket"));
    try (Postfix postfix =
            Postfix.start(
                emails.stream().map(RandomEmail::to).toList(),
                "smtpd_tls_security_level = " + (tls ? "encrypt" : "none"),
                "smtpd_client_connection_count_limit = 0");
        var slow = new SlowReader(postfix.port());
        var _ = new Forwarder(folder.resolve("socket"), slow.port())) {
      send(
          emails,
          Map.of(
              "EMAIL_PROVIDER",
              "smtp",
              "SPRING_MAIL_HOST",
              "localhost",
              "SPRING_MAIL_PORT",
              Integer.toString(port),
              "SPRING_MAIL_USERNAME",
              Postfix.USERNAME,
              "SPRING_MAIL_PASSWORD",
              Postfix.PASSWORD));

      for (RandomEmail email : emails) {
        assertThat(
                patiently("Postfix delivers")
                    .pollDelay(Duration.ZERO)
                    .until(() -> postfix.emailsOf(email.to()), arrived -> !arrived.isEmpty()))
            .map(arrived -> EmailParts.of(arrived.getBytes(UTF_8)))
            .as("%s, seed %s", email.to(), SEED)
            .containsExactly(email.parts());
      }
    }
  }

  /** All APIs share the upload, and each adapter's own test compares its files. */
  static List<ProviderApi> overAnApi() {
    return Proof.LONG ? List.of(ProviderApi.values()) : List.of(ProviderApi.POSTMARK);
  }

  @ParameterizedTest
  @MethodSource
  void overAnApi(ProviderApi api) throws IOException {
    List<RandomEmail> emails = emails(2 + overAnApi().indexOf(api));
    Queue<JsonNode> requests = new ConcurrentLinkedQueue<>();
    HttpServer server = ProviderApi.serve(requests::add);
    try (var slow = new SlowReader(server.getAddress().getPort())) {
      send(emails, api.settings("http://127.0.0.1:" + slow.port()));
    } finally {
      server.stop(0);
    }

    for (RandomEmail email : emails) {
      assertThat(
              requests.stream().filter(it -> api.recipient(it).equals(email.to())).map(api::parts))
          .as("%s, seed %s", email.to(), SEED)
          .containsExactly(email.parts());
    }
  }

  /** Both sides of a threshold have the same form, which changes from one round to the next. */
  private static List<RandomEmail> emails(int round) {
    var random = new Random(SEED * 100 + round);
    List<RandomEmail> emails = new ArrayList<>();
    for (int i = 0; i < SIZES.length; i++) {
      int turn = Math.floorMod(SEED + round + i / 2, 4);
      boolean mime = turn % 2 == 0;
      int size = mime ? SIZES[i] : Math.min(SIZES[i], MAX_FILE_BYTES);
      String to =
          "%s-%s-%s-%s@%s"
              .formatted(
                  turn < 2 ? "row" : "http", mime ? "mime" : "file", size, round, Shop.CUSTOMERS);
      emails.add(
          mime ? RandomEmail.inMime(to, size, random) : RandomEmail.withFile(to, size, random));
    }
    return emails;
  }

  /** Returns when the provider has accepted them all. Its connections have ended by then. */
  private void send(List<RandomEmail> emails, Map<String, String> settings) {
    provider = settings;
    List<String> rows = new ArrayList<>();
    for (RandomEmail email : emails) {
      String json = JsonMapper.shared().writeValueAsString(email.request());
      if (email.to().startsWith("row")) {
        rows.add(json);
      } else {
        kabar.shop().orders().call("POST", "/emails", json).expect(201);
      }
    }
    shop.sql("insert into kabar_outbox (type, payload) select 'email', unnest(cast(? as text[]))")
        .param(rows.toArray(String[]::new))
        .update();
    kabar.start(NOTIFICATION);
    try {
      patiently("no row waits").until(() -> errorsOf("waiting").isEmpty());
      assertThat(errorsOf("failed")).isEmpty();
      kabar.awaitConsumed();
      patiently("the inbox is empty").until(kabar.databases()::inboxIsEmpty);
      assertThat(kabar.management(NOTIFICATION).get("/dead-letters").required("letters")).isEmpty();
    } finally {
      kabar.stop(NOTIFICATION);
    }
  }

  private List<String> errorsOf(String status) {
    return shop.sql("select error from kabar_outbox where status = ?")
        .param(status)
        .query(String.class)
        .list();
  }
}
