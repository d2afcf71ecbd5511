package id.kabar.notification.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpHeaders;

/** A support account may search, resend and view templates, and nothing else. */
class SupportRoleIT extends RunningService {

  @ParameterizedTest
  @CsvSource({
    "GET, /me, 200",
    "GET, /flow, 200",
    "GET, /orders/ID?full=true, 200",
    "GET, /orders?orderNumber=INV/ID, 200",
    "GET, /dead-letters, 403",
    "GET, /provider, 403",
    "GET, /actuator/metrics, 403",
    "POST, /provider/pause, 403",
    "POST, /dead-letters/replay, 403",
    "POST, /waiting-emails/ID/discard, 403",
    "POST, /waiting-emails/discard, 403",
    "GET, /templates/, 200",
    "GET, /email/kinds, 200",
    "GET, /email/preview, 200",
    "POST, /email/preview, 403",
    "POST, /email/test, 403",
    "DELETE, /orders/ID, 403"
  })
  void reachesOnlyTheSupportRoutes(String method, String path, int status) {
    var support =
        anonymous()
            .with(
                "Authorization", "Basic " + HttpHeaders.encodeBasicAuth("agent", "secret", UTF_8));

    assertThat(support.call(method, path.replace("ID", ORDERS.paid().toString()), null).status())
        .isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource({
    "agent, secret, 8, 200, 1",
    "operator, secret, 8, 200, 1",
    "tamu, look, 8, 403, 0",
    "agent, secret, 9, 503, 0"
  })
  void rejectedRecipientIsAuditedAndHiddenFromReaders(
      String user, String password, int report, int status, long audited) {
    String audits = "select count(*) from dead_letter_audit where operator = ? and action = 'SHOW'";
    long before = one(Long.class, audits, user);
    var caller =
        anonymous()
            .with("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, password, UTF_8));

    assertThat(caller.call("GET", "/rejected-reports/" + report + "/recipient", null).status())
        .isEqualTo(status);
    assertThat(one(Long.class, audits, user) - before).isEqualTo(audited);
  }
}
