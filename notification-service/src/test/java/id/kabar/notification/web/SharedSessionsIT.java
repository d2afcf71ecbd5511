package id.kabar.notification.web;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.SeveralInstances;
import id.kabar.serviceclient.ServiceClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two instances on one database. The second stands for a restart with changed accounts. */
@Tag("slow")
class SharedSessionsIT extends SeveralInstances {

  private ServiceClient first;
  private ServiceClient second;

  @BeforeAll
  void startTwoInstances() {
    first =
        ServiceClient.of(
            start(
                    "operator.users.removed.password=secret",
                    "operator.users.reset.password=secret",
                    "operator.users.demoted.password=secret")
                .service());
    second =
        ServiceClient.of(
            start(
                    "operator.pause-after-failure=1h",
                    "server.forward-headers-strategy=native",
                    "operator.users.reset.password=changed",
                    "operator.users.demoted.password=secret",
                    "operator.users.demoted.role=support")
                .service());
  }

  @Test
  void sessionIsValidOnBothInstancesUntilSignOutOnEither() {
    Session session = Session.start(first, "operator", "secret");
    assertThat(session.at(second).status("/me")).isEqualTo(200);

    session.at(second).client().call("POST", "/logout", null).expect(204);

    assertThat(session.status("/me")).isEqualTo(401);
  }

  @ParameterizedTest
  @ValueSource(strings = {"removed", "reset", "demoted"})
  void changeOfTheAccountEndsItsSession(String account) {
    Session session = Session.start(first, account, "secret");
    assertThat(session.status("/me")).isEqualTo(200);

    assertThat(session.at(second).status("/me")).isEqualTo(401);
    assertThat(session.status("/me")).isEqualTo(401);
  }

  @Test
  void formAndHttpBasicShareOneThrottleThatSignOutDoesNotReset() {
    ServiceClient known = second.as("operator", "secret");
    ServiceClient mistyped = second.as("operator", "mistyped");
    known.get("/me");
    mistyped.call("POST", "/logout", null).expect(204);

    assertThat(Session.submit(known, "operator", "wrong").status()).isEqualTo(401);

    assertThat(Session.submit(second, "operator", "other").status()).isEqualTo(429);
    assertThat(mistyped.call("GET", "/me", null).status()).isEqualTo(429);
    assertThat(known.call("GET", "/me", null).status()).isEqualTo(200);
  }

  /** Spring Boot has deprecated the documented setting; it needs an alias once this fails. */
  @Test
  void clientsBehindAReverseProxyHaveTheirOwnThrottles() {
    ServiceClient guessing = second.with("X-Forwarded-For", "192.0.2.1");
    ServiceClient other = second.with("X-Forwarded-For", "192.0.2.2");

    assertThat(Session.submit(guessing, "operator", "wrong").status()).isEqualTo(401);

    assertThat(Session.submit(guessing, "operator", "other").status()).isEqualTo(429);
    assertThat(Session.submit(other, "operator", "other").status()).isEqualTo(401);
  }
}
