package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.Service;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.OidcIssuer;
import id.kabar.testservers.OnlyInProof;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The runbooks, run through the remote CLI against standalone jars that require tokens. */
@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    coveredBy = {
      "RemoteTargetTest",
      "OperatorCommandsTest",
      "OidcAccessIT",
      "OrderServiceClientIT"
    })
class RemoteOperationIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Pattern RUNBOOK_BLOCK = Pattern.compile("(?s)(?<!-->\n)```sh\n(.*?)```");

  /** Arguments such as EVENT_ID, which the reader fills in. */
  private static final Pattern PLACEHOLDER = Pattern.compile("(?<!--cause) [A-Z_]{2,}\\b");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  static Path folder;

  private static OidcIssuer issuer;
  private static StandaloneDeployment deployment;
  private static String apiKey;

  @BeforeAll
  static void deploy() throws Exception {
    issuer = OidcIssuer.start(folder, Duration.ofSeconds(10));
    deployment = new StandaloneDeployment(folder, issuer);
    JsonNode created = JsonMapper.shared().readTree(kabar("key create shop --json"));
    apiKey = created.required("key").asString();
    deployment.start(
        JsonMapper.shared()
            .convertValue(
                created.required("settings"), new TypeReference<Map<String, String>>() {}));
    Path password =
        Files.writeString(folder.resolve("password"), StandaloneDeployment.PASSWORD + "\n");
    kabar(
        "context set prod --orders-url %s --relay-url %s --notifications-url %s --user %s --password-file '%s'"
            .formatted(
                deployment.url(Service.ORDER_SERVICE),
                deployment.url(Service.OUTBOX_RELAY),
                deployment.url(Service.NOTIFICATION_SERVICE),
                StandaloneDeployment.USER,
                password));
    eventually("doctor", "Errors: 0");
  }

  @AfterAll
  static void stop() {
    if (deployment != null) {
      deployment.close();
    }
    if (issuer != null) {
      issuer.close();
    }
  }

  @Test
  void doctorCoversTheDeploymentAndSendsNoEmail() throws Exception {
    int before = emails("countsOnly=true");

    String report = eventually("doctor", "Errors: 0");

    assertThat(report)
        .contains(
            "The caller shop has an API key",
            "Tokens must have the audience",
            "No standby is connected",
            "order.paid has replication factor 1",
            "Fix: Use replication factor 3",
            "order.events keeps events for",
            "Has WRITE on topic order.paid",
            "order-service accepts",
            " provider: ",
            " templates: ",
            " reconciliation: ");
    assertThat(emails("countsOnly=true")).isEqualTo(before);
    assertThat(
            ServiceClient.of(deployment.url(Service.ORDER_SERVICE))
                .call("GET", "/orders", null)
                .status())
        .isEqualTo(401);
    assertThat(run("kill outbox-relay").output()).contains("works only on this machine");
  }

  @ParameterizedTest
  @ValueSource(strings = {"outbox.md", "provider-outages.md", "reconciliation.md"})
  void runbookWorksAsWritten(String page) throws Exception {
    List<String> commands =
        RUNBOOK_BLOCK
            .matcher(Files.readString(Script.CHECKOUT.resolve("docs/operations/" + page)))
            .results()
            .flatMap(block -> block.group(1).lines())
            .filter(line -> line.startsWith("kabar ") && !PLACEHOLDER.matcher(line).find())
            .toList();

    assertThat(commands).isNotEmpty();
    for (String command : commands) {
      kabar(command.substring("kabar ".length()));
    }
  }

  @Test
  void operatorResolvesADeadLetterResendsAndErases() throws Exception {
    stub()
        .call("PUT", "/__admin/faults", Map.of("mode", "status", "status", 422, "address", "ani@"))
        .orFail();
    try {
      pay("INV/2026/0042", "ani@example.com");
      assertThat(kabar("dead-letters --await 1")).contains("1 REJECTED");
    } finally {
      stub().call("DELETE", "/__admin/faults", null).orFail();
    }

    long id =
        JsonMapper.shared()
            .readTree(kabar("dead-letters list --state OPEN --json"))
            .at("/letters/0/id")
            .asLong();
    assertThat(kabar("dead-letters show " + id)).contains("422").doesNotContain("ani@example.com");
    kabar("dead-letters replay --cause REJECTED --reason 'provider fixed'");
    awaitOneEmail("ani@example.com");
    eventually("order INV/2026/0042", "SENT");
    assertThat(kabar("order INV/2026/0042 --resend --to ani@new.example --reason mistyped"))
        .contains(StandaloneDeployment.USER);
    awaitOneEmail("ani@new.example");

    assertThat(kabar("erase --address Ani@example.com")).contains("Erased from 1 order,");
    assertThat(kabar("erase --address Ani@example.com")).contains("Nothing matched");
  }

  @Test
  void expiredTokenIsReportedAndTheEmailFollowsWhenTheIssuerReturns() throws Exception {
    kabar("outbox pause --reason 'hold the event until the token has expired'");
    pay("INV/2026/0043", "budi@example.com");
    issuer.process().stop();
    try {
      eventually("doctor", "no token for order-service");
      assertThat(
              ServiceClient.of(deployment.url(Service.ORDER_SERVICE))
                  .with("Authorization", "Bearer " + apiKey)
                  .get("/orders?customerEmail=budi@example.com")
                  .required("orders"))
          .as("a key of the CLI is the shop's, and needs no issuer")
          .hasSize(1);
      kabar("outbox resume");
      assertThat(eventually("notifications status", "Waiting emails: 1"))
          .contains("no token for order-service");
      assertThat(emails("address=budi@example.com")).isZero();
    } finally {
      issuer.process().start();
    }

    awaitOneEmail("budi@example.com");
    eventually("doctor", "Errors: 0");
  }

  private static void pay(String number, String address) throws Exception {
    ServiceClient.of(deployment.url(Service.ORDER_SERVICE))
        .with(
            "Authorization",
            "Bearer " + issuer.token(OidcIssuer.AUDIENCE, "orders:pay orders:all", null))
        .post(
            "/payments",
            Map.of("orderNumber", number, "customerEmail", address, "totalAmount", 15_000_000));
  }

  private static ServiceClient stub() {
    return ServiceClient.of(deployment.url(Service.EMAIL_STUB));
  }

  private static int emails(String query) {
    return stub().get("/__admin/inbox?" + query).required("accepted").asInt();
  }

  private static void awaitOneEmail(String address) {
    assertThat(
            await().atMost(TIMEOUT).until(() -> emails("address=" + address), count -> count > 0))
        .isOne();
  }

  private static String eventually(String arguments, String expected) {
    return await()
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(2))
        .until(() -> run(arguments).output(), output -> output.contains(expected));
  }

  /** Runs a command that must succeed, and returns its output. */
  private static String kabar(String arguments) throws Exception {
    Script.Run run = run(arguments);
    assertThat(run.code()).as("kabar %s%n%s", arguments, run.output()).isZero();
    return run.output();
  }

  private static Script.Run run(String arguments) throws Exception {
    Script.Run run =
        Script.run(
            Map.of(
                "XDG_CONFIG_HOME",
                folder.toString(),
                "KABAR_CONTEXT",
                "prod",
                "KABAR_DATA",
                folder.resolve("no-stack").toString(),
                "KABAR_BUILD",
                "no"),
            List.of("sh", "-c", "./kabar " + arguments));
    System.out.println("$ kabar " + arguments + "\n" + run.output());
    return run;
  }
}
