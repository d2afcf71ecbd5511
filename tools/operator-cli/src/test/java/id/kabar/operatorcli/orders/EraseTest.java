package id.kabar.operatorcli.orders;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.FakeDeployment;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

@ResourceLock(Resources.SYSTEM_OUT)
class EraseTest {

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
      assertThat(result.output()).contains("2 requested emails and 3 attachments");
      assertThat(deployment.requests().getLast()).endsWith("\"orders\":[\"a\",\"b\"]}");
    }
  }
}
