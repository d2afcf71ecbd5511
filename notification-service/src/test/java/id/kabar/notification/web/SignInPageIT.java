package id.kabar.notification.web;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.RunningService;
import id.kabar.testservers.Browser;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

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

  private String url(String path) {
    return "http://localhost:" + port + path;
  }
}
