package id.kabar.notification.web;

import static java.util.Objects.requireNonNullElse;
import static org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher.pathPattern;

import id.kabar.operators.OperatorAuthentication;
import id.kabar.operators.Rejection;
import id.kabar.operators.SignInForm;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.authentication.logout.HttpStatusReturningLogoutSuccessHandler;
import org.springframework.security.web.authentication.logout.LogoutFilter;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.stereotype.Component;

/**
 * Signs browsers in and out. The form is the 401 response at the URL that was requested, and
 * reloads it afterwards. Without a redirect, the fragment and a proxy's path prefix are kept, and
 * no parameter can lead to another site.
 */
@Component
class SignIn implements SignInForm {

  static final String PATH = "/login";

  private static final RequestMatcher SUBMISSION = pathPattern(HttpMethod.POST, PATH);

  private static final Rejection WRONG_CREDENTIALS =
      new Rejection(HttpStatus.UNAUTHORIZED, "unauthorized", "The name or the password is wrong.");

  private static final Rejection NO_SESSION =
      new Rejection(HttpStatus.UNAUTHORIZED, "unauthorized", "You are not signed in.");

  private static final Logger log = LoggerFactory.getLogger(SignIn.class);

  private final Sessions sessions;

  SignIn(Sessions sessions) {
    this.sessions = sessions;
  }

  /** Adds the form, sign-out and sessions. The open routes use no session. */
  void addTo(HttpSecurity http, RequestMatcher open) {
    http.addFilterBefore(new SessionFilter(sessions, this, open), LogoutFilter.class)
        .formLogin(
            form ->
                form.loginPage(PATH)
                    .successHandler(this::signIn)
                    .failureHandler((_, response, _) -> WRONG_CREDENTIALS.writeTo(response)))
        .logout(
            logout ->
                logout
                    .logoutRequestMatcher(pathPattern(HttpMethod.POST, "/logout"))
                    .addLogoutHandler((request, response, _) -> signOut(request, response))
                    .logoutSuccessHandler(
                        new HttpStatusReturningLogoutSuccessHandler(HttpStatus.NO_CONTENT)));
  }

  /** Always starts a new session, so a token that was planted in the browser is worthless. */
  private void signIn(
      HttpServletRequest request, HttpServletResponse response, Authentication account) {
    SessionCookie.tokens(request).forEach(sessions::end);
    SessionCookie.set(request, response, sessions.start(account.getName()));
    response.setStatus(HttpStatus.NO_CONTENT.value());
    log.info("Operator {} signed in", account.getName());
  }

  private void signOut(HttpServletRequest request, HttpServletResponse response) {
    SessionCookie.tokens(request).forEach(sessions::end);
    SessionCookie.remove(request, response);
  }

  /** Spring Security trims the name. Its length keeps it apart from the password. */
  @Override
  public @Nullable String credentials(HttpServletRequest request) {
    if (!SUBMISSION.matches(request)) {
      return null;
    }
    String name = requireNonNullElse(request.getParameter("username"), "").trim();
    return name.length() + ":" + name + requireNonNullElse(request.getParameter("password"), "");
  }

  @Override
  public boolean reject(
      HttpServletRequest request, HttpServletResponse response, Rejection rejection)
      throws IOException {
    boolean unauthorized = rejection.status() == HttpStatus.UNAUTHORIZED;
    if (unauthorized && OperatorAuthentication.usesBasic(request)) {
      return false; // the challenge makes a browser drop outdated credentials
    }
    if (HtmlPages.isNavigation(request)) {
      if (unauthorized) {
        response.setStatus(rejection.status().value());
        HtmlPages.signInForm(request, response, SessionCookie.isPresent(request));
      } else {
        HtmlPages.problem(
            request, response, rejection.status(), rejection.type(), rejection.detail());
      }
      return true;
    }
    if (unauthorized && isFromAPage(request)) {
      NO_SESSION.writeTo(response); // without the challenge, which opens the browser's own prompt
      return true;
    }
    return false;
  }

  /** A browser sends Sec-Fetch-Site only over HTTPS and to localhost. */
  private static boolean isFromAPage(HttpServletRequest request) {
    return request.getHeader("Sec-Fetch-Site") != null
        || request.getHeader("X-Kabar-Page") != null
        || !SessionCookie.tokens(request).isEmpty();
  }
}
