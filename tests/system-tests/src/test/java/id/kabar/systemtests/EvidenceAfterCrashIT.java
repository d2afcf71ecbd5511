package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static id.kabar.systemtests.Kabar.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.Ports;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.systemtests.FakePostmark.Message;
import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A crash during a burst through a provider without idempotency keys. */
@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    coveredBy = {"DeliveryEvidenceIT", "SmtpReportsIT", "PostmarkProviderTest"})
class EvidenceAfterCrashIT {

  private static final int ORDERS = 300;
  private static final int RESPONSES_BEFORE_CRASH = 100;

  private final int webhookPort = Ports.free();

  @Test
  void everyAcceptedEmailIsMarkedSentAndNoneIsDoubled() throws IOException {
    try (FakePostmark postmark = new FakePostmark();
        Kabar kabar = start(postmark)) {
      postmark.respondToFirst(RESPONSES_BEFORE_CRASH);
      kabar.operate(NOTIFICATION, "/provider/pause", Map.of("reason", "collect a burst"));
      List<String> orders =
          IntStream.range(0, ORDERS).mapToObj(_ -> kabar.shop().buy().orderId()).toList();
      kabar.operate(NOTIFICATION, "/provider/resume", Map.of("reason", "send the burst"));
      patiently("requests are in flight")
          .until(() -> postmark.accepted().size() >= RESPONSES_BEFORE_CRASH + 4);

      kabar.kill(NOTIFICATION);
      postmark.respondToFirst(Integer.MAX_VALUE);
      kabar.start(NOTIFICATION);
      kabar.awaitConsumed();

      List<Message> accepted = postmark.accepted();
      String searchable = accepted.get(RESPONSES_BEFORE_CRASH).eventId();
      String notFound = accepted.get(RESPONSES_BEFORE_CRASH + 1).eventId();
      kabar.awaitState(searchable, "SENT");
      assertThat(kabar.databases().stateOf(notFound)).contains("UNSENT");

      ServiceClient webhook =
          ServiceClient.of(URI.create("http://127.0.0.1:" + webhookPort)).as("hook", "secret");
      accepted.stream()
          .filter(each -> !each.isSearchable())
          .forEach(each -> webhook.call("POST", "/webhooks/postmark", each.json()).expect(200));

      // A request that the crash cut off never reached the provider, and has no evidence.
      int cutOff = ORDERS - accepted.size();
      assertThat(accepted).extracting(Message::eventId).doesNotHaveDuplicates();
      patiently("every accepted email is marked sent")
          .until(() -> kabar.databases().unsent(orders), unsent -> unsent == cutOff);
      assertThat(postmark.accepted()).isEqualTo(accepted);
      assertThat(unknownOutcomes(kabar, "OPEN"))
          .hasSize(cutOff)
          .doesNotContainAnyElementsOf(accepted.stream().map(Message::eventId).toList());
      List<String> resolved = unknownOutcomes(kabar, "RESOLVED");
      assertThat(resolved).contains(searchable, notFound);
      System.out.printf(
          "Accepted %s, resolved by evidence %s, cut off %s%n",
          accepted.size(), resolved.size(), cutOff);
    }
  }

  private static List<String> unknownOutcomes(Kabar kabar, String state) {
    return kabar
        .management(NOTIFICATION)
        .get("/dead-letters?cause=OUTCOME_UNKNOWN&state=" + state)
        .required("letters")
        .findValuesAsString("eventId");
  }

  private Kabar start(FakePostmark postmark) {
    Map<String, String> settings =
        Map.of(
            "EMAIL_PROVIDER",
            "postmark",
            "EMAIL_TIMEOUT",
            "8s",
            "EMAIL_POSTMARK_URL",
            postmark.url(),
            "EMAIL_POSTMARK_SERVER_TOKEN",
            "token",
            "EMAIL_POSTMARK_WEBHOOK_CREDENTIALS",
            "hook:secret",
            "EMAIL_WEBHOOKS_PORT",
            Integer.toString(webhookPort));
    LocalStack stack =
        LocalStack.onFreePorts(Path.of("target", "stack-postmark").toAbsolutePath())
            .withOneRelay()
            .withEach(Service.NOTIFICATION_SERVICE, _ -> settings);
    try {
      stack.wipe();
      stack.start();
      return new Kabar(stack);
    } catch (RuntimeException e) {
      stack.close();
      throw e;
    }
  }
}
