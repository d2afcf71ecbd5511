package id.kabar.operatorcli.orders;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.FakeDeployment;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@ResourceLock(Resources.SYSTEM_OUT)
class ShopOutboxTest {

  private static final String PAYLOAD = "{\"customerName\": \"Zoë\"}";

  @Test
  void listsTheRowsWithTheirErrors() throws IOException {
    String report =
        """
        {"shopOutbox":{"enabled":true,"waiting":2,"oldestWaitingSeconds":3,"failed":2,"oldestFailedSeconds":7300,
         "rows":[{"id":17,"type":"payment","orderNumber":"100%s","status":"failed",
                  "createdAt":"2026-12-01T00:00:00Z","error":"totalAmount is required"},
                 {"id":18,"type":"email","reference":"1042","status":"failed","createdAt":"2026-12-01T00:00:00Z"}]}}
        """;
    try (var deployment = new FakeDeployment(report)) {
      var result = deployment.kabar("shop-outbox");

      assertThat(result.code()).isOne();
      assertThat(result.output())
          .containsSubsequence("2  waiting", "3 s", "2  failed", "2 h")
          .containsSubsequence("17", "payment", "100%s", "totalAmount is required", "2 newer rows")
          .containsPattern("email +1042");
    }
  }

  @Test
  void namesTheSettingIfThereIsNoShopOutbox() throws IOException {
    try (var deployment = new FakeDeployment("{}")) {
      assertThat(deployment.kabar("shop-outbox").errors()).contains("orders.shop-outbox.url");
    }
  }

  @Test
  void blamesNoSettingWhileOrderServiceIsUnavailable() throws IOException {
    try (var deployment = new FakeDeployment("{\"shopOutbox\": null}")) {
      assertThat(deployment.kabar("shop-outbox").errors())
          .contains("order-service is unavailable")
          .doesNotContain("orders.shop-outbox.url");
    }
  }

  @Test
  void retriesAndDismisses(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("payload.json"), PAYLOAD);
    InputStream stdin = System.in;
    System.setIn(new ByteArrayInputStream(PAYLOAD.getBytes(UTF_8)));
    try (var deployment = new FakeDeployment("{\"rows\": 1}")) {
      assertThat(deployment.kabar("shop-outbox", "--retry", "1", "2").output())
          .contains("--payload");
      deployment.kabar("shop-outbox", "--retry", "3", "--payload", file.toString());
      deployment.kabar("shop-outbox", "--retry", "4", "--payload", "-");
      deployment.kabar("shop-outbox", "--retry-all");
      deployment.kabar("shop-outbox", "--dismiss", "5");

      assertThat(deployment.requests())
          .containsExactly(
              "POST /shop-outbox/1/retry",
              "POST /shop-outbox/2/retry",
              "POST /shop-outbox/3/retry " + PAYLOAD,
              "POST /shop-outbox/4/retry " + PAYLOAD,
              "POST /shop-outbox/retry",
              "POST /shop-outbox/5/dismiss");
    } finally {
      System.setIn(stdin);
    }
  }

  @Test
  void invalidUsageChangesNothing(@TempDir Path folder) throws IOException {
    String valid = "--payload=" + Files.writeString(folder.resolve("valid"), PAYLOAD);
    String[][] commands = {
      {"shop-outbox", "--retry=1", "--dismiss=1"},
      {"shop-outbox", "--retry=1", "--retry=2", valid},
      {"shop-outbox", "--retry-all", valid},
      {"shop-outbox", "--retry=1", "--payload=" + folder.resolve("missing")},
      {"shop-outbox", "--retry=1", "--payload=" + Files.createFile(folder.resolve("empty"))},
      {
        "shop-outbox",
        "--retry=1",
        "--payload=" + Files.writeString(folder.resolve("wide"), PAYLOAD, UTF_16)
      }
    };
    try (var deployment = new FakeDeployment("{}")) {
      assertThat(List.of(commands))
          .allSatisfy(words -> assertThat(deployment.kabar(words).code()).isEqualTo(2));
      assertThat(deployment.requests()).isEmpty();
    }
  }
}
