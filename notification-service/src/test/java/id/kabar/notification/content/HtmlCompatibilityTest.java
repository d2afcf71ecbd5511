package id.kabar.notification.content;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.Ports;
import id.kabar.notification.provider.Email;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.ExternalProgram;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Runs Mailpit's HTML check, which rates markup against the mail client data of caniemail.com. */
@Tag("slow")
class HtmlCompatibilityTest {

  private static final GivenContent SHOP =
      new GivenContent(
          "shop.name",
          "Toko Sari",
          "shop.support-email",
          "help@toko.example",
          "time-zone",
          "Asia/Jakarta");

  @Test
  void mailClientsSupportTheBuiltInTemplates(@TempDir Path folder) throws Exception {
    String address = "127.0.0.1:" + Ports.free();
    Process process =
        new ProcessBuilder(
                ExternalProgram.require("mailpit").toString(),
                "--listen=" + address,
                "--smtp=127.0.0.1:" + Ports.free(),
                "--database=" + folder.resolve("mailpit.db"),
                "--disable-version-check",
                "--block-remote-css-and-fonts")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("mailpit.log").toFile())
            .start();
    try {
      ServiceClient mailpit = ServiceClient.of(URI.create("http://" + address));
      await().atMost(Duration.ofMinutes(2)).until(() -> mailpit.isHealthy("/readyz"));
      for (EmailKind kind : SHOP.kinds.all()) {
        for (String language : List.of("en", "id")) {
          JsonNode result =
              check(mailpit, SHOP.email(kind.name(), "{'customerLocale': '" + language + "'}"));
          String description = language + "/" + kind.name() + " " + result.get("Total");
          System.out.println("Mailpit HTML check: " + description);
          assertThat(result.at("/Total/Supported").doubleValue()).as(description).isGreaterThan(90);
          assertThat(result.at("/Total/Unsupported").doubleValue()).as(description).isLessThan(5);
        }
      }
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  private static JsonNode check(ServiceClient mailpit, Email email) {
    Object message =
        Map.of(
            "From",
            Map.of("Email", email.from()),
            "To",
            List.of(Map.of("Email", email.to())),
            "HTML",
            email.html());
    String id = mailpit.post("/api/v1/send", message).required("ID").asString();
    return mailpit.get("/api/v1/message/" + id + "/html-check");
  }
}
