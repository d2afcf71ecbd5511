package id.kabar.operatorcli.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.operatorcli.FakeDeployment;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@ResourceLock(Resources.SYSTEM_OUT)
class EraseTest {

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
      assertThat(deployment.requests().getLast()).endsWith("\"orders\":[\"a\",\"b\"],\"kept\":[]}");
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
              "Kept 1 order or email,",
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
      assertThat(deployment.requests().getLast()).endsWith("\"orders\":[],\"kept\":[\"k\"]}");
    }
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
      assertThatThrownBy(() -> keeps(deployment, "erase")).isInstanceOf(ServerFailed.class);
      assertThat(deployment.requests()).noneMatch(it -> it.startsWith("POST /erasures "));
    }
  }

  @Test
  void listsFormerOrdersAndRequiresAnExplicitChoice() throws IOException {
    String preview =
        """
        {"former": [{"orderNumber": "INV-1"}, {"id": "7", "orderNumber": null}, {"kind": "notice", "key": "K"}]}
        """;
    try (var deployment = new FakeDeployment(preview)) {
      assertThat(keeps(deployment, " Keep")).isTrue();
      assertThat(keeps(deployment, "erase")).isFalse();
      assertThatIllegalArgumentException().isThrownBy(() -> keeps(deployment, "y"));
      assertThat(questions.getFirst()).contains("order INV-1", "order 7", "email notice K");
    }
  }

  @Test
  void asksNothingWithoutFormerOrders() throws IOException {
    try (var deployment = new FakeDeployment("{\"former\": []}")) {
      assertThat(keeps(deployment, "keep")).isFalse();
      assertThat(questions).isEmpty();
    }
  }

  private boolean keeps(FakeDeployment deployment, String typed) {
    return Erase.asksToKeep(
        deployment.client(),
        "a@example.com",
        question -> {
          questions.add(question);
          return typed;
        });
  }
}
