package id.kabar.notification.web;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import id.kabar.testservers.Browser;
import java.io.IOException;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class SignInPageIT extends RunningService {

  @RegisterExtension static final Browser browser = new Browser();

  @AfterEach
  void theConsoleShowsOnlyRejections() {
    assertThat(browser.errors()).allMatch(error -> error.contains("status of 403"));
  }

  @Test
  void sharedLinkSurvivesAWrongPasswordAndAnExpiredSession() throws IOException {
    String link = url("/dead-letters/#" + idOf(rejected()));
    browser.visitSignedOut(link);
    browser.assertAccessible("sign-in");
    browser.signIn("operator", "wrong");
    browser.shows("#notice", "The name or the password is wrong");
    browser.signIn("operator", "secret");
    browser.shows("#letter-body", "HTTP 422");

    jdbc.sql("update operator_session set last_access_time = 0").update();

    browser.shows("#notice", "Your session has ended");
    browser.size(360, 740);
    browser.assertAccessible("sign-in-phone");
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.signIn("operator", "secret");
    browser.shows("#letter-body", "HTTP 422");
    assertThat(browser.url()).isEqualTo(link);
  }

  @Test
  void supportLeavesAForbiddenPageAndSignsOut() throws IOException {
    browser.visitSignedOut(url("/dead-letters/"));
    browser.signIn("agent", "secret");
    browser.shows("h1", "Your account may not open this page");
    browser.assertAccessible("forbidden");

    browser.click("#back");
    browser.shows("#account", "agent (support)");
    assertThat(browser.text("header nav")).contains("Templates").doesNotContain("Dead letters");
    browser.click("#sign-out");
    browser.shows("#notice", "You are signed out");

    browser.visit(url("/"));
    browser.shows("h1", "Sign in");
    browser.visit(url("/login"));
    browser.signIn("tamu", "look");
    browser.shows("#account", "tamu (reader)");
  }

  @Test
  void pageNeverActsAsAnAccountThatItDoesNotShow() {
    UUID event = rejected();
    browser.visitSignedOut(url("/dead-letters/#" + idOf(event)));
    browser.signIn("tamu", "look");
    browser.shows("#account", "tamu (reader)");

    browser.run(
        """
        const body = new URLSearchParams({ username: 'operator', password: 'secret' });
        return fetch('/login', { method: 'POST', body }).then(() => import('/session.js')).then(({ request }) => {
          request('POST', '/dead-letters/%s/discard', { reason: 'as another account' }).catch(() => {});
        });
        """
            .formatted(idOf(event)));

    browser.shows("#account", "operator");
    assertThat(deadLetterOf(event)).isEqualTo("OPEN REJECTED");
  }

  @Test
  void failedSignOutStaysVisibleAfterTheConnectionReturns() {
    browser.visitSignedOut(url("/"));
    browser.signIn("agent", "secret");
    browser.shows("#account", "agent");
    browser.run(
        "window.send = fetch; window.fetch = () => Promise.reject(new TypeError('Failed to fetch'))");

    browser.click("#sign-out");
    browser.shows("#notice", "This page may be out of date: Kabar did not respond.");
    browser.run("window.fetch = send");

    eventually().until(() -> !browser.isVisible("#notice"));
    assertThat(browser.text("header")).contains("still be signed in").doesNotContain("fetch");
  }

  @ParameterizedTest
  @CsvSource({"/templates, agent, Templates", "/dead-letters, operator, Dead letters"})
  void pageOpensWithoutItsFinalSlash(String path, String user, String title) {
    browser.visitSignedOut(url(path + "#/"));
    browser.signIn(user, "secret");

    browser.shows("h1", title);
    assertThat(browser.url()).isEqualTo(url(path + "/#/"));
  }

  private String url(String path) {
    return "http://localhost:" + port + path;
  }
}
