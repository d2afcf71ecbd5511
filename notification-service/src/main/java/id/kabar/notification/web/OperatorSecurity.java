package id.kabar.notification.web;

import id.kabar.operators.OperatorAccess;
import id.kabar.operators.OperatorAuthentication;
import id.kabar.operators.OperatorBodyLimit;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.DispatcherTypeRequestMatcher;
import org.springframework.security.web.util.matcher.OrRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/**
 * Health, metrics and the sign-in form are public; everything else on this port requires an
 * account.
 */
@Configuration(proxyBeanMethods = false)
@Import({OperatorAccess.class, OperatorBodyLimit.class})
class OperatorSecurity {

  /** The pages load only their own files, and cannot be framed. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src data:; connect-src 'self';"
          + " frame-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  /** An email needs inline styles and the shop's logo, but no scripts. */
  private static final String PREVIEW_POLICY =
      "default-src 'none'; style-src 'unsafe-inline'; img-src https: data:; base-uri 'none';"
          + " form-action 'none'; frame-ancestors 'self'";

  /** A remote image in a message may report to anyone that it was opened. */
  private static final String MESSAGE_POLICY = PREVIEW_POLICY.replace(" https:", "");

  private static final RequestMatcher PREVIEW_FRAME = get("/preview.html");

  /** The form, and the files that it and the error page need. */
  private static final RequestMatcher SIGN_IN_FORM =
      new OrRequestMatcher(
          PathPatternRequestMatcher.pathPattern(SignIn.PATH),
          get("/login.js"),
          get("/dom.js"),
          get("/common.css"),
          get("/session.css"));

  private static final RequestMatcher SUPPORT_ROUTES =
      new OrRequestMatcher(
          get("/"),
          get("/*.html"),
          get("/*.js"),
          get("/*.css"),
          get("/support/**"),
          get("/templates/**"),
          get("/email/kinds"),
          get("/email/preview"),
          get("/me"),
          get("/flow"),
          get("/emails"),
          get("/emails/attention"),
          get("/emails/daily"),
          get("/search"),
          get("/rejected-reports/*/recipient"),
          get("/orders"),
          get("/orders/*"),
          get("/orders/*/emails/*/preview"),
          PathPatternRequestMatcher.pathPattern(HttpMethod.POST, "/orders/*/emails"),
          PathPatternRequestMatcher.pathPattern(HttpMethod.POST, "/orders/*/emails/*/send-again"),
          PathPatternRequestMatcher.pathPattern(HttpMethod.POST, "/orders/*/emails/*/arrived"),
          PathPatternRequestMatcher.pathPattern(HttpMethod.POST, "/orders/*/emails/*/handled"),
          PathPatternRequestMatcher.pathPattern(HttpMethod.POST, "/rejected-reports/*/handled"),
          PathPatternRequestMatcher.pathPattern(HttpMethod.POST, "/orders/*/corrections"));

  @Bean
  SecurityFilterChain operatorsOnly(
      HttpSecurity http, OperatorAuthentication authentication, SignIn signIn) {
    http.headers(
        headers ->
            headers.addHeaderWriter(
                (request, response) ->
                    response.setHeader("Content-Security-Policy", policy(request))));
    var open =
        new OrRequestMatcher(EndpointRequest.to("health", "info", "prometheus"), SIGN_IN_FORM);
    signIn.addTo(http, open);
    return authentication
        .withSignInForm(signIn)
        .withSupportRoutes(SUPPORT_ROUTES)
        // Otherwise an error before authentication, such as an oversized form, would become a 401.
        .protect(
            http, "unauthorized", open, new DispatcherTypeRequestMatcher(DispatcherType.ERROR));
  }

  private static String policy(HttpServletRequest request) {
    if (!PREVIEW_FRAME.matches(request)) {
      return POLICY;
    }
    return "message".equals(request.getQueryString()) ? MESSAGE_POLICY : PREVIEW_POLICY;
  }

  private static RequestMatcher get(String path) {
    return PathPatternRequestMatcher.pathPattern(HttpMethod.GET, path);
  }
}
