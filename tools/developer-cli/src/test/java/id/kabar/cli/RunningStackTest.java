package id.kabar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.faulttesting.history.Fact.Delivery;
import id.kabar.faulttesting.history.Sources;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.command.Up;
import id.kabar.localstack.deployment.StackDeployment;
import id.kabar.operatorcli.deployment.NotRunning;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands that find the services of a local stack through its data folder. */
@ResourceLock(Resources.SYSTEM_OUT)
class RunningStackTest {

  @TempDir Path data;

  @Test
  void operatorCommandsAuthenticateAtAReadyInstance() throws IOException {
    try (var stack = new FakeStack(data, "{}")) {
      assertThat(stack.kabar("notifications", "status").code()).isZero();
      assertThat(stack.kabar("outbox", "status").code()).isZero();
      assertThat(stack.requests()).containsExactly("GET /provider", "GET /outbox");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"paused":{"since":"10:00","operator":"sari","reason":"topic is moved"}} | The outbox was paused at 10:00 by sari (topic is moved)
          {"gate":"SHUT","reason":"THROTTLED","since":"10:00","throttledMillis":15000} | the provider's rate quota is exceeded; the next call is in 15 s
          {"manual":"PAUSED","manualBy":"budi","manualReason":"wrong template"} | paused by budi: wrong template
          """)
  void upReportsWhySendingIsSuspended(String response, String expected) throws IOException {
    try (var _ = new FakeStack(data, response)) {
      Runnable verify = () -> Up.verifyFlow(new StackDeployment(LocalStack.at(data, 0)));

      assertThat(CommandRun.of(verify).output()).contains(expected);
    }
  }

  @Test
  void readsTheStubsKeysToTheLastPage() throws IOException {
    UnaryOperator<String> stub =
        request ->
            switch (request) {
              case "GET /__admin/inbox/keys?limit=10000" ->
                  """
                  {"key":"one","accepted":1,"repeated":0}
                  {"key":"a key","accepted":1,"repeated":0}
                  """;
              case "GET /__admin/inbox/keys?limit=10000&after=a+key" ->
                  "{\"key\":\"last\",\"accepted\":1,\"repeated\":2}\n";
              default -> "";
            };
    try (var stack = new FakeStack(data, stub)) {
      assertThat(Sources.of(LocalStack.at(data, 0)).inbox())
          .extracting(Delivery::key)
          .containsExactly("one", "a key", "last");
      assertThat(stack.kabar("stub", "deliveries").output().lines()).hasSize(3);
    }
  }

  @Test
  void withoutAStackShowsHowToStartOne() {
    CommandRun run = CommandRun.kabar(data, 0, "dead-letters", "list", "--on", "local");

    assertThat(run.code()).isEqualTo(NotRunning.EXIT_CODE);
    assertThat(run.errors()).contains("`./kabar up`").doesNotContain("compose");
  }
}
