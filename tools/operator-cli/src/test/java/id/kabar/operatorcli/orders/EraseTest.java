package id.kabar.operatorcli.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.operatorcli.CommandRun;
import id.kabar.operatorcli.FakeDeployment;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@ResourceLock(Resources.SYSTEM_OUT)
class EraseTest {

  /** A preview, and the least that an erasure returns. */
  private static final String FORMER =
      """
      {"former": [{"orderNumber": "INV-1"}, {"id": "7", "orderNumber": null}, {"kind": "notice", "key": "K"}],
       "orders": 2, "emails": 1, "addresses": [], "orderIds": []}
      """;

  private static final JsonMapper JSON = JsonMapper.shared();

  private final List<String> questions = new ArrayList<>();

  @Test
  void addressWithOnlyStandaloneEmailsMatches() throws IOException {
    String erased =
        """
        {"orders": 0, "emails": 2, "attachments": 3, "events": 0, "answers": 0, "waiting": 0, "letters": 0,
         "addresses": ["stock@example.com"], "orderIds": [], "emailIds": ["a", "b"]}
        """;
    try (var deployment = new FakeDeployment(erased)) {
      var result = deployment.kabar("erase", "--address", "stock@example.com", "--require-match");

      assertThat(result.code()).isZero();
      assertThat(result.output())
          .contains("Erased 2 requested emails and 3 attachments")
          .doesNotContain("0 orders");
      assertThat(deployment.requests().getLast())
          .endsWith("\"orders\":[\"a\",\"b\"],\"kept\":[],\"events\":[]}");
    }
  }

  @Test
  void countOfOneIsInTheSingular() throws IOException {
    String erased =
        """
        {"orders": 1, "emails": 1, "attachments": 0, "events": 11, "answers": 1, "waiting": 0, "letters": 1,
         "kept": 1, "rows": 1, "addresses": [], "orderIds": []}
        """;
    try (var deployment = new FakeDeployment(erased)) {
      assertThat(deployment.kabar("erase", "--address", "a@example.com").output())
          .contains(
              "1 order, 11 events, 1 stored response, 0 waiting emails and 1 dead letter.",
              "1 requested email and 0 attachments",
              "Kept 1 order or email, which may be another person's.",
              "1 row of the shop's outbox");
    }
  }

  @Test
  void formerOnlyPassesTheKeptIdsToNotificationService() throws IOException {
    String erased =
        """
        {"orders": 0, "events": 0, "answers": 0, "waiting": 0, "letters": 0,
         "addresses": ["a@example.com"], "orderIds": [], "kept": 1, "keptIds": ["k"]}
        """;
    try (var deployment = new FakeDeployment(erased)) {
      var result = deployment.kabar("erase", "--address", "a@example.com", "--former-only");

      assertThat(result.output()).contains("Kept 1 order");
      assertThat(deployment.requests().getFirst())
          .startsWith("POST /erasures ")
          .contains("\"formerOnly\":true");
      assertThat(deployment.requests().getLast())
          .endsWith("\"orders\":[],\"kept\":[\"k\"],\"events\":[]}");
    }
  }

  @Test
  void passesTheEventsOfErasedEmailsToNotificationService() throws IOException {
    String erased = "{\"addresses\": [], \"orderIds\": [], \"emailEventIds\": [\"e\"]}";
    try (var deployment = new FakeDeployment(erased)) {
      deployment.kabar("erase", "--address", "a@example.com");

      assertThat(deployment.requests().getLast()).endsWith("\"kept\":[],\"events\":[\"e\"]}");
    }
  }

  @Test
  void everySliceHasTheAddressesAndAllKeptIds() throws IOException {
    String slice = "{\"waiting\": 2, \"letters\": 1, \"matched\": true}";
    String last = "{\"waiting\": 0, \"letters\": 0, \"matched\": false}";
    try (var deployment = withThreeSlices(request -> request.contains("20000") ? last : slice)) {
      var result =
          deployment.kabar("erase", "--address", "a@example.com", "--former-only", "--json");

      assertThat(deployment.requests().stream().skip(1))
          .map(request -> JSON.readTree(request.substring("POST /erasures ".length())))
          .map(EraseTest::summary)
          .containsExactly(
              "1 address, 10001 kept, 10000 orders from 0, 10000 events from 0",
              "1 address, 10001 kept, 10000 orders from 10000, 1 events from 10000",
              "1 address, 10001 kept, 1 orders from 20000, 0 events from none");
      assertThat(JSON.readTree(result.output()).path("notificationService"))
          .hasToString("{\"waiting\":4,\"letters\":2,\"matched\":true}");
    }
  }

  @Test
  void failedSliceIsPrintedWithTheRemainingOnes() throws IOException {
    try (var deployment =
        withThreeSlices(
            request -> request.contains("15000") ? FakeDeployment.GATEWAY_TIMEOUT : "{}")) {
      var result = deployment.kabar("erase", "--address", "a@example.com", "--former-only");

      assertThat(result.code()).isOne();
      assertThat(result.errors().lines().filter(line -> line.startsWith("{")))
          .map(line -> summary(JSON.readTree(line)))
          .containsExactly(
              "1 address, 10001 kept, 10000 orders from 10000, 1 events from 10000",
              "1 address, 10001 kept, 1 orders from 20000, 0 events from none");
    }
  }

  @Test
  void noStepHasTheTimeoutOfOtherCommands() throws IOException {
    try (var deployment = new FakeDeployment("{\"addresses\": [], \"orderIds\": []}")) {
      var result =
          CommandRun.kabar(
              Map.of(),
              _ -> deployment.client().withTimeout(Duration.ofNanos(1)),
              new String[] {"erase", "--address", "a@example.com"});

      assertThat(result.code()).as(result.errors()).isZero();
      assertThat(deployment.requests()).hasSize(3);
    }
  }

  @Test
  void lostResponseOfOrderServiceRequiresARepeat() throws IOException {
    for (String lost : List.of(FakeDeployment.NO_RESPONSE, FakeDeployment.GATEWAY_TIMEOUT)) {
      try (var deployment = new FakeDeployment(lost)) {
        var result = deployment.kabar("erase", "--address", "a@example.com", "--all");

        assertThat(result.code()).isOne();
        assertThat(result.errors()).contains("may have finished", "Repeat", "cannot find");
      }
    }
  }

  @Test
  void rejectedOrUnsentRequestHasNotFinished() throws IOException {
    String[] erase = {"erase", "--address", "a@example.com", "--all"};
    var deployment = new FakeDeployment(FakeDeployment.BAD_REQUEST);
    try (deployment) {
      assertThat(deployment.kabar(erase).errors()).contains("400").doesNotContain("finished");
    }
    assertThat(deployment.kabar(erase).errors())
        .contains("cannot connect")
        .doesNotContain("finished");
  }

  @Test
  void warnsThatTheShopsRowsArePending() throws IOException {
    String erased =
        """
        {"addresses": [], "orderIds": [], "shopOutboxPending": "The database is unavailable."}
        """;
    try (var deployment = new FakeDeployment(erased)) {
      var result = deployment.kabar("erase", "--address", "a@example.com");

      assertThat(result.code()).isZero();
      assertThat(result.output()).contains("not erased yet", "The database is unavailable.");
    }
  }

  @Test
  void notFoundResponseErasesNothing() throws IOException {
    try (var deployment = new FakeDeployment(FakeDeployment.NOT_FOUND)) {
      var result = deployment.kabar("erase", "--address", "a@example.com", "--former-only");

      assertThat(result.code()).isNotZero();
      assertThat(result.errors()).contains("404");
      assertThatThrownBy(() -> answer(deployment, "erase")).isInstanceOf(ServerFailed.class);
      assertThat(deployment.requests())
          .filteredOn(it -> it.startsWith("POST /erasures "))
          .singleElement()
          .asString()
          .contains("\"formerOnly\":true");
    }
  }

  @Test
  void terminalListsFormerOrdersAndRequiresAnExplicitChoice() throws IOException {
    try (var deployment = new FakeDeployment(FORMER)) {
      assertThat(answer(deployment, " Keep")).hasFieldOrPropertyWithValue("formerOnly", true);
      assertThat(answer(deployment, "erase")).hasFieldOrPropertyWithValue("all", true);
      assertThatIllegalArgumentException().isThrownBy(() -> answer(deployment, "y"));
      assertThat(questions.getFirst()).contains("order INV-1", "order 7", "email notice K");
    }
  }

  @Test
  void terminalAsksBeforeItEndsTheEmailsOfAnUnfinishedOrder() throws IOException {
    try (var deployment = new FakeDeployment("{\"unfinished\": [{\"orderNumber\": \"INV-2\"}]}")) {
      answer(deployment, "erase");
      assertThatIllegalArgumentException().isThrownBy(() -> answer(deployment, ""));
      assertThat(questions).hasSize(2).allMatch(it -> it.contains("order INV-2"));
    }
  }

  @Test
  void terminalAsksNothingWithoutSuchOrders() throws IOException {
    try (var deployment = new FakeDeployment("{\"former\": [], \"unfinished\": []}")) {
      assertThat(answer(deployment, "keep")).hasFieldOrPropertyWithValue("formerOnly", false);
      assertThat(questions).isEmpty();
    }
  }

  @Test
  void cutOffListLeadsOnlyToACommandThatErasesNothing() throws IOException {
    String response =
        "{\"orders\": 21, \"addresses\": [], \"orderIds\": [], \"unfinished\": %s}"
            .formatted(Collections.nCopies(21, "{\"orderNumber\": \"INV-3\"}"));
    try (var deployment = new FakeDeployment(response)) {
      answer(deployment, "erase");
      String result = deployment.kabar("erase", "--address", "a@example.com").output();

      assertThat(questions.getFirst()).contains("and 1 more, which --dry-run --json lists");
      assertThat(result.lines().filter(it -> it.contains("order INV-3")))
          .as("no later command can list the erased orders")
          .hasSize(21);
    }
  }

  @Test
  void scriptMustChoose() throws IOException {
    try (var deployment = new FakeDeployment(FORMER)) {
      var result = deployment.kabar("erase", "--address", "a@example.com");
      var both = deployment.kabar("erase", "--address", "a@example.com", "--all", "--former-only");

      assertThat(List.of(result.code(), both.code())).doesNotContain(0);
      assertThat(result.errors())
          .contains("order INV-1", "--former-only", "--all", "If a correction has failed");
      assertThat(deployment.requests()).singleElement().asString().contains("/erasures/preview");

      assertThat(deployment.kabar("erase", "--address", "a@example.com", "--all").code()).isZero();
      assertThat(deployment.requests())
          .as("a script that has chosen needs no second preview")
          .hasSize(3)
          .anyMatch(it -> it.startsWith("POST /erasures ") && it.contains("\"formerOnly\":false"));
    }
  }

  @Test
  void dryRunRequestsOnlyThePreview() throws IOException {
    try (var deployment = new FakeDeployment(FORMER)) {
      var result = deployment.kabar("erase", "--address", "a@example.com", "--dry-run", "--all");

      assertThat(result.code()).isZero();
      assertThat(result.output()).contains("order INV-1", "2 orders");
      assertThat(deployment.requests()).singleElement().asString().contains("/erasures/preview");
    }
  }

  @Test
  void resultAndDryRunNameWhatEndsAndWhatRemains() throws IOException {
    String response =
        """
        {"orders": 21, "emails": 1, "addresses": [], "orderIds": [], "keysWithAddress": 2, "unfinished": [%s],
         "keptInTopicsUntil": {"order.paid": "2030-01-15"}}
        """
            .formatted(String.join(",", Collections.nCopies(21, "{\"orderNumber\": \"100%s\"}")));
    try (var deployment = new FakeDeployment(response)) {
      assertThat(deployment.kabar("erase", "--address", "a@example.com", "--dry-run").output())
          .contains("21 orders and 1 requested email", "order 100%s", "and 1 more");
      assertThat(deployment.kabar("erase", "--address", "a@example.com").output())
          .contains("order 100%s", "2, permanently", "until 2030-01-15", "mailbox of bounces");
    }
  }

  @Test
  void namesAnAssumptionOnlyForATopicWhoseSettingsAreUnknown() throws IOException {
    String response =
        """
        {"orders": 1, "addresses": [], "orderIds": [],
         "keptInTopicsUntil": {"a": "2030-01-15", "b": "2030-02-15", "c": "2130-01-01"},
         "topicRetentions": {"a": "CHECKED", "b": "ASSUMED", "c": "UNLIMITED"}}
        """;
    try (var deployment = new FakeDeployment(response)) {
      assertThat(deployment.kabar("erase", "--address", "a@example.com").output().lines())
          .contains("  Kafka, a: until 2030-01-15")
          .anyMatch(line -> line.startsWith("  Kafka, b: until 2030-02-15, if the topic has"))
          .anyMatch(line -> line.startsWith("  Kafka, c: indefinitely"));
    }
  }

  @Test
  void jsonEscapesControlAndDirectionCharacters() throws IOException {
    String response = "{\"unfinished\": [{\"orderNumber\": \"1\u009b\u202e\"}]}";
    try (var deployment = new FakeDeployment(response)) {
      var result = deployment.kabar("erase", "--address", "a@example.com", "--dry-run", "--json");

      assertThat(result.output()).contains("1\\u009B\\u202E");
    }
  }

  /** The ids are numbers, so that a test can tell where a slice begins. */
  private static FakeDeployment withThreeSlices(UnaryOperator<String> notificationService)
      throws IOException {
    String erased =
        """
        {"addresses": ["a@example.com"], "orderIds": [0], "emailIds": %s, "emailEventIds": %s, "keptIds": %2$s}
        """
            .formatted(
                IntStream.rangeClosed(1, 20_000).boxed().toList(),
                IntStream.rangeClosed(0, 10_000).boxed().toList());
    return new FakeDeployment(
        request -> request.contains("formerOnly") ? erased : notificationService.apply(request));
  }

  private static String summary(JsonNode request) {
    return "%s address, %s kept, %s orders from %s, %s events from %s"
        .formatted(
            request.path("addresses").size(),
            request.path("kept").size(),
            request.path("orders").size(),
            request.at("/orders/0").asString("none"),
            request.path("events").size(),
            request.at("/events/0").asString("none"));
  }

  /** Returns the scope that results from typing this at each question. */
  private Erase.Scope answer(FakeDeployment deployment, String typed) {
    var scope = new Erase.Scope();
    Erase.decide(
        deployment.client(),
        "a@example.com",
        scope,
        Optional.of(
            question -> {
              questions.add(question);
              return typed;
            }));
    return scope;
  }
}
