package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.oneserver.Addresses;
import id.kabar.oneserver.NewServer;
import id.kabar.oneserver.Question;
import id.kabar.oneserver.Release;
import id.kabar.oneserver.ServerFolder;
import id.kabar.serviceclient.Programs;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.unit.DataSize;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The folder of {@code kabar init}, as Docker Compose reads it. No container is started. */
@Tag("slow")
class ServerFolderIT {

  private static final String AWKWARD = "Sari's \"Café\" $5 #1 $HOME $$ `id` \\n \\\" \\$ \\";

  /** Kabar derives other values from these answers, so they cannot be arbitrary text. */
  private static final Map<Question, String> PARSED =
      Map.of(
          Question.SHOP_DATABASE,
          "jdbc:mysql://db:3306/shop",
          Question.SUPPORT_USER,
          "sari",
          Question.HTTP_KEYS,
          "true",
          Question.SUBNET,
          "");

  private ServerFolder folder;

  @BeforeAll
  static void requireDocker() {
    Docker.assumeItAnswers();
  }

  @BeforeEach
  void init(@TempDir Path parent) {
    Map<Question, String> answers = new EnumMap<>(Question.class);
    List.of(Question.values()).forEach(question -> answers.put(question, AWKWARD));
    answers.putAll(PARSED);
    var addresses = new Addresses(8080, 9082, 9083, "kabar.example.com");
    var server = new NewServer(parent.resolve("Toko Café"), addresses, Release.running());
    server.write(answers);
    folder = server.folder();
  }

  @Test
  void everyAnswerReachesASettingOfItsServiceUnchanged() {
    JsonNode services = services();

    for (Question question : EnumSet.complementOf(EnumSet.copyOf(PARSED.keySet()))) {
      String service = question == Question.CURRENCY ? "order-service" : "notification-service";
      assertThat(
              services.at("/%s/environment/%s".formatted(service, question.variable())).asString())
          .as(question.variable())
          .isEqualTo(AWKWARD.replace("$", "$$")); // `config` escapes its output
    }
    assertThat(services.at("/notification-service/environment/EMAIL_HTTP_IDEMPOTENT_URL"))
        .isEqualTo(services.requiredAt("/notification-service/environment/EMAIL_URL"));
    for (String service : List.of("order-service", "outbox-relay", "notification-service")) {
      assertThat(services.required(service).required("environment").propertyNames())
          .as(service)
          .filteredOn(name -> !name.matches("(SPRING_MAIL|SERVER)_.*")) // not on this class path
          .filteredOn(name -> !name.equals("KABAR_PROFILES")) // read before Spring starts
          .allMatch(Settings.of(service)::knows);
    }
  }

  @Test
  void isClosedRestartsAndFitsIntoFourGigabytes() {
    JsonNode services = services();

    assertThat(services.propertyNames())
        .containsExactlyInAnyOrder(
            "orders-db",
            "notifications-db",
            "kafka",
            "order-service",
            "outbox-relay",
            "notification-service");
    assertThat(services.findValues("ports").stream().flatMap(JsonNode::valueStream))
        .map(port -> port.path("host_ip").asString() + ":" + port.path("target").asInt())
        .containsExactlyInAnyOrder(
            "127.0.0.1:8080", "127.0.0.1:9081", "127.0.0.1:9082", "127.0.0.1:9083");
    assertThat(services.at("/order-service/environment/ORDERS_ACCESS_REQUIRED").asString())
        .isEqualTo("true");
    assertThat(services.values())
        .allSatisfy(
            service -> {
              assertThat(service.path("restart").asString()).isEqualTo("unless-stopped");
              assertThat(service.at("/logging/options/max-size").asString()).isEqualTo("10m");
            });
    assertThat(services.valueStream().mapToLong(each -> each.required("mem_limit").asLong()).sum())
        .isLessThanOrEqualTo(DataSize.ofGigabytes(3).toBytes());
  }

  @Test
  void healthChecksLogInAndAllowForABusyMachine() {
    JsonNode services = services();

    assertThat(services.at("/orders-db/healthcheck/test").toString())
        .contains("psql", "outbox_relay");
    assertThat(services.at("/notifications-db/healthcheck/test").toString())
        .contains("psql", "notification_service");
    assertThat(services.findValues("healthcheck"))
        .map(check -> check.path("timeout").asString())
        .containsOnly("30s");
  }

  @Test
  void everyContainerIsCheckedOftenOnlyWhileItStarts() {
    assertThat(services())
        .map(it -> it.path("healthcheck"))
        .map(it -> it.path("start_interval").asString() + ", " + it.path("interval").asString())
        .containsOnly("3s, 5m0s");
  }

  @Test
  void hostLinkIsUnprivilegedAndSharesOneVolumeWithEachService() {
    folder.set(Map.of("COMPOSE_PROFILES", "host-link"));
    JsonNode services = services();

    JsonNode link = services.required("host-link");
    assertThat(link.path("read_only").asBoolean()).isTrue();
    assertThat(link.path("cap_drop")).hasToString("[\"ALL\"]");
    assertThat(services.propertyNames())
        .filteredOn(name -> services.get(name).toString().contains("\"database-link\""))
        .containsExactlyInAnyOrder("host-link", "order-service");
    assertThat(services.propertyNames())
        .filteredOn(name -> services.get(name).toString().contains("\"mail-link\""))
        .containsExactlyInAnyOrder("host-link", "notification-service");
  }

  @Test
  void hostLinkGetsOnlyThePortsWhichTheServicesShare(@TempDir Path parent) {
    var server = new NewServer(parent, new Addresses(8080, 9082, 9083, null), Release.running());
    server.write(
        Map.of(
            Question.SHOP_DATABASE, "jdbc:mysql://localhost:3306/shop?sslMode=trust",
            Question.SMTP_HOST, "localhost",
            Question.SMTP_PORT, "25"));
    folder = server.folder();
    folder.set(Map.of("KABAR_DATABASE_PORT", "3307", "KABAR_SMTP_PORT", "26"));
    JsonNode services = services();

    assertThat(services.at("/host-link/environment").properties())
        .map(variable -> variable.getKey() + "=" + variable.getValue().asString())
        .containsOnly("KABAR_DATABASE_PORT=3307", "KABAR_SMTP_PORT=26", "KABAR_IMAP_PORT=");
    assertThat(services.at("/order-service/environment/ORDERS_SHOP_OUTBOX_URL").asString())
        .isEqualTo("jdbc:mysql://localhost:3307/shop?sslMode=trust");
    assertThat(services.at("/notification-service/environment/SPRING_MAIL_PORT").asString())
        .isEqualTo("26");
  }

  @Test
  void noPasswordHasADefault() {
    List<String> passwords =
        folder.variables().keySet().stream().filter(name -> name.endsWith("_PASSWORD")).toList();

    assertThat(passwords).hasSize(5);
    for (String name : passwords) {
      folder.set(Map.of(name, ""));
      Programs.Result result = Programs.run(folder.path(), List.of("docker", "compose", "config"));
      assertThat(result.code()).isNotZero();
      assertThat(result.errors()).contains(name, "is missing from .env");
      folder.set(Map.of(name, "restored"));
    }
  }

  private JsonNode services() {
    return JsonMapper.shared()
        .readTree(folder.compose("config", "--format", "json"))
        .required("services");
  }
}
