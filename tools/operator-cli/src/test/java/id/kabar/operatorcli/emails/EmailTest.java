package id.kabar.operatorcli.emails;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.CommandRun;
import id.kabar.operatorcli.FakeDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@ResourceLock(Resources.SYSTEM_OUT)
class EmailTest {

  @TempDir Path data;

  @Test
  void previewsAKindWithAFileSavedOnWindows() throws IOException {
    Path file = Files.writeString(data.resolve("refund.json"), "{\"amount\": 5}\r\n", UTF_16);
    Path html = data.resolve("out/refund.html");
    try (var deployment =
        new FakeDeployment("{\"text\":\"Refunded\",\"html\":\"<p>\\nRefunded\"}")) {
      assertThat(
              deployment
                  .kabar("email", "preview", "refund", file.toString(), "--html=" + html)
                  .output())
          .contains("Refunded");
      assertThat(deployment.requests())
          .containsExactly("POST /email/preview {\"fields\":{\"amount\":5},\"kind\":\"refund\"}");
      assertThat(html).hasContent("<p>\nRefunded");
    }
  }

  @Test
  void previewNamesTheLineOfAnInvalidFileOrTemplate() throws IOException {
    Path file = Files.writeString(data.resolve("order.json"), "{\n amount }");
    try (var deployment = new FakeDeployment("{\"templateError\":\"en/body.txt, line 3\"}")) {
      assertThat(deployment.kabar("email", "preview", "--file=" + file).errors())
          .contains("order.json, line 2");
      assertThat(deployment.kabar("email", "preview").errors()).contains("en/body.txt, line 3");
    }
  }

  @Test
  void testPrintsTheWholeResponse() throws IOException {
    String reply = "454 4.7.0 " + "100% busy ".repeat(100) + "end";
    try (var deployment =
        new FakeDeployment(
            "{\"accepted\":false,\"answer\":\""
                + reply
                + "\",\"settings\":\"spring.mail.host\"}")) {
      CommandRun run = deployment.kabar("email", "test", "--to=me@example.com");
      assertThat(run.code()).isNotZero();
      assertThat(run.errors()).contains(reply, "spring.mail.host");
    }
  }

  @Test
  void exportKeepsTheShopsFiles() throws IOException {
    Path english = Files.createDirectories(data.resolve("templates/en"));
    Files.writeString(english.resolve("body.txt"), "own");
    try (var deployment =
        new FakeDeployment("{\"en/receipt/body.txt\":\"a\",\"en/refund/body.txt\":\"b\"}")) {
      deployment.kabar("email", "export", english.getParent().toString());
      assertThat(english.resolve("refund/body.txt")).hasContent("b");
      assertThat(english.resolve("receipt")).doesNotExist();
    }
  }
}
