package id.kabar.notification.web;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.serviceclient.ServiceClient.Response;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sessions, as a browser's requests see them. {@code SignInPageIT} uses a real browser. */
class SignInIT extends RunningService {

  private static final String OF_A_BROWSER = "text/html,application/xhtml+xml,*/*;q=0.8";

  @Test
  void sessionHasTheRoleAndTheAuditNameOfItsAccount() {
    String deadLetter = "/dead-letters/" + idOf(rejected());

    assertThat(signedIn("agent").status("/dead-letters")).isEqualTo(403);
    assertThat(signedIn("operator").client().get(deadLetter + "?full=true").toString())
        .contains("\"operator\":\"operator\"");
  }

  @ParameterizedTest
  @CsvSource({
    "Origin, http://localhost:PORT, kabar-session-PORT=, false",
    "X-Forwarded-Proto, https, __Host-kabar-session-PORT=, true"
  })
  void cookieIsHiddenFromScriptsAndOtherSites(
      String header, String value, String name, boolean secure) {
    Response response =
        Session.submit(
            anonymous().with(header, value.replace("PORT", "" + port)), "agent", "secret");

    String cookie = response.headers().firstValue("Set-Cookie").orElseThrow();
    assertThat(cookie)
        .startsWith(name.replace("PORT", "" + port))
        .contains("; HttpOnly", "; SameSite=Lax");
    assertThat(cookie.contains("; Secure")).isEqualTo(secure);
  }

  @Test
  void wrongPasswordGetsNeitherASessionNorAChallenge() {
    Response response = Session.submit(anonymous(), "agent", "wrong");

    assertThat(response.status()).isEqualTo(401);
    assertThat(response.headers().map()).doesNotContainKeys("set-cookie", "www-authenticate");
  }

  @Test
  void apiClientsGetAChallengeAndNoSession() {
    Response rejected =
        Session.send(anonymous().with("Accept", "text/html, */*"), "GET", "/me", "");

    assertThat(rejected.headers().firstValue("WWW-Authenticate"))
        .contains("Basic realm=\"operator\"");
    assertThat(rejected.json().get("type").asString()).endsWith("/unauthorized");
    assertThat(operator().call("GET", "/me", null).headers().firstValue("Set-Cookie")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Sec-Fetch-Site, same-origin, problem+json",
    "X-Kabar-Page, true, problem+json",
    "Cookie, kabar-session=outdated, problem+json",
    "Sec-Fetch-Mode, navigate, html",
    "Accept, '" + OF_A_BROWSER + "', html"
  })
  void browsersGetNoChallenge(String header, String value, String type) {
    Response response = Session.send(anonymous().with(header, value), "GET", "/dead-letters/", "");

    assertThat(response.status()).isEqualTo(401);
    assertThat(response.headers().firstValue("WWW-Authenticate")).isEmpty();
    assertThat(response.headers().firstValue("Content-Type").orElseThrow()).contains(type);
  }

  @ParameterizedTest
  @CsvSource({
    "agent, /dead-letters/, 403, Your account may not open this page",
    "operator, /no/page, 404, This page does not exist",
    "operator, /dead-letters/jobs?limit=0, 400, between 1 and 100"
  })
  void errorsOfANavigationArePagesWithAWayBack(String name, String path, int status, String text) {
    Response response =
        Session.send(signedIn(name).client().with("Accept", OF_A_BROWSER), "GET", path, "");

    assertThat(response.status()).isEqualTo(status);
    assertThat(response.headers().allValues("Content-Type"))
        .containsExactly("text/html;charset=UTF-8");
    assertThat(response.headers().firstValue("Content-Security-Policy")).isPresent();
    assertThat(response.text()).contains(text, "id=\"back\" href=\"./../\"");
  }

  @Test
  void browserMayAcceptMoreThanTenLanguages() {
    String languages = "id,en,de,fr,es,it,nl,pt,ja,ko,zh,ar;q=0.1";

    assertThat(operator().with("Accept-Language", languages).call("GET", "/me", null).status())
        .isEqualTo(200);
  }

  @Test
  void signingInAgainReplacesTheSession() {
    Session planted = signedIn("agent");

    Session own = Session.start(planted.client(), "operator", "secret");

    assertThat(own.id()).isNotEqualTo(planted.id());
    assertThat(planted.status("/me")).isEqualTo(401);
  }

  @Test
  void storedIdIsNotEnoughToUseASession() {
    String forged = "kabar-session=" + signedIn("agent").id() + "." + UUID.randomUUID();

    assertThat(new Session(anonymous(), forged).status("/me")).isEqualTo(401);
  }

  @Test
  void anotherSiteCanNeitherSignInNorSignOut() {
    Session session = signedIn("agent");
    ServiceClient elsewhere = session.client().with("Origin", "https://elsewhere.example");

    assertThat(Session.submit(elsewhere, "operator", "secret").status()).isEqualTo(403);
    assertThat(elsewhere.call("POST", "/logout", null).status()).isEqualTo(403);
    session.status("/logout"); // as a link does
    assertThat(session.status("/me")).isEqualTo(200);
  }

  @Test
  void onlyAnActionExtendsASession() {
    Session polling = signedIn("agent");
    Session working = signedIn("agent");

    idle(50, polling, working);
    polling.client().with("X-Kabar-Background", "true").get("/me");
    working.client().get("/me");
    idle(20, polling, working);

    assertThat(polling.status("/me")).isEqualTo(401);
    assertThat(working.status("/me")).isEqualTo(200);
  }

  @Test
  void sessionInConstantUseEndsAfterTwelveHours() {
    Session session = signedIn("agent");

    jdbc.sql("update operator_session set creation_time = creation_time - ? where session_id = ?")
        .params(721 * 60_000, session.id())
        .update();

    assertThat(session.status("/me")).isEqualTo(401);
  }

  @Test
  void signingInPrunesExpiredSessions() {
    Session abandoned = signedIn("agent");
    idle(61, abandoned);

    signedIn("agent");

    assertThat(jdbc.sql("select session_id from operator_session").query(String.class).list())
        .isNotEmpty()
        .doesNotContain(abandoned.id());
  }

  @Test
  void httpBasicAndHealthNeedNoSessionStore() {
    Session session = signedIn("agent");
    jdbc.sql("alter table operator_session rename to unavailable").update();
    try {
      assertThat(session.client().as("operator", "secret").get("/me").toString())
          .contains("OPERATOR");
      assertThat(session.status("/actuator/health/liveness")).isEqualTo(200);
      assertThat(session.client().call("GET", "/me", null).text()).contains("database-unavailable");
      assertThat(session.client().call("POST", "/logout", null).status()).isEqualTo(503);
      assertThat(Session.submit(anonymous(), "agent", "secret").status()).isEqualTo(503);
    } finally {
      jdbc.sql("alter table unavailable rename to operator_session").update();
    }
    assertThat(session.status("/me")).isEqualTo(200);
  }

  private Session signedIn(String name) {
    return Session.start(anonymous(), name, "secret");
  }

  private void idle(int minutes, Session... sessions) {
    for (Session session : sessions) {
      jdbc.sql(
              """
              update operator_session
              set last_access_time = last_access_time - :millis, expiry_time = expiry_time - :millis
              where session_id = :id
              """)
          .param("millis", minutes * 60_000)
          .param("id", session.id())
          .update();
    }
  }
}
