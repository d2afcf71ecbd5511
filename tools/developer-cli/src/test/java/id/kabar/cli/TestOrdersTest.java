package id.kabar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.StackFolder;
import id.kabar.localstack.command.Up;
import id.kabar.localstack.deployment.StackDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command mails an invented customer through the user's own provider. */
@ResourceLock(Resources.SYSTEM_OUT)
class TestOrdersTest {

  @TempDir Path data;

  @Test
  void upAndPayPlaceNoOrder() throws IOException {
    new StackFolder(data).externalProvider("EMAIL_PROVIDER");
    try (var stack = new FakeStack(data, "{}")) {
      Runnable verify = () -> Up.verifyFlow(new StackDeployment(LocalStack.at(data, 0)));

      assertThat(CommandRun.of(verify).output()).contains("no test order was placed");
      assertThat(stack.kabar("pay", "--timeout=0").errors()).contains("no test orders were placed");
      assertThat(stack.requests()).noneMatch(request -> request.startsWith("POST"));
    }
  }

  @Test
  void checkDoesNotLookForTheEmailsInTheStub() throws IOException {
    new StackFolder(data).externalProvider("EMAIL_PROVIDER");
    try (var stack = new FakeStack(data, "{}")) {
      assertThat(stack.kabar("check", "--timeout=0").errors()).contains("your email provider");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"chaos --seed 1", "soak", "up --email smtp"})
  void commandsThatNeedTheStubDoNotStart(String command) throws IOException {
    Files.createFile(data.resolve("unrelated")); // no stack can start here, even if the check fails
    String[] words =
        Stream.concat(Stream.of("--data=" + data), Stream.of(command.split(" ", -1)))
            .toArray(String[]::new);

    CommandRun run = CommandRun.kabar(Map.of("EMAIL_PROVIDER", "resend"), words);

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.errors()).contains("EMAIL_PROVIDER selects your own");
  }
}
