package id.kabar.operators;

import static id.kabar.operators.Role.OPERATOR;
import static id.kabar.operators.Role.READER;
import static id.kabar.operators.Role.SUPPORT;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.logout.LogoutFilter;
import org.springframework.security.web.csrf.CsrfFilter;
import org.springframework.security.web.util.matcher.RequestMatcher;

/**
 * Authenticates operators with HTTP Basic and enforces their roles. Rejects cross-site requests and
 * slows down password guessing.
 */
public final class OperatorAuthentication {

  private final Duration pauseAfterFailure;
  private final RequestMatcher supportRoutes;
  private final @Nullable SignInForm form;

  OperatorAuthentication(Duration pauseAfterFailure) {
    this(pauseAfterFailure, _ -> false, null);
  }

  private OperatorAuthentication(
      Duration pauseAfterFailure, RequestMatcher supportRoutes, @Nullable SignInForm form) {
    this.pauseAfterFailure = pauseAfterFailure;
    this.supportRoutes = supportRoutes;
    this.form = form;
  }

  /** Returns a copy that admits support accounts to these routes. By default they reach none. */
  public OperatorAuthentication withSupportRoutes(RequestMatcher routes) {
    return new OperatorAuthentication(pauseAfterFailure, routes, form);
  }

  /**
   * Returns a copy that also throttles this form and lets it respond to browsers. The service
   * configures form login and logout.
   */
  public OperatorAuthentication withSignInForm(SignInForm form) {
    return new OperatorAuthentication(pauseAfterFailure, supportRoutes, form);
  }

  /**
   * Accepts the same headers as Spring Security's filter, which needs no space after the scheme.
   */
  public static boolean usesBasic(HttpServletRequest request) {
    String header = request.getHeader(HttpHeaders.AUTHORIZATION);
    return header != null && header.trim().regionMatches(true, 0, "Basic", 0, 5);
  }

  /**
   * Protects the routes that {@code http} matches.
   *
   * @param problemType the type of the 401 response to a request without valid credentials
   * @param open routes that need no credentials
   */
  public SecurityFilterChain protect(
      HttpSecurity http, String problemType, RequestMatcher... open) {
    var rejections = new Rejections(form);
    var unauthorized =
        new Rejection(
            HttpStatus.UNAUTHORIZED,
            problemType,
            "Operator credentials are required: use HTTP Basic with the user operator and operator.password (OPERATOR_PASSWORD), or with an account from operator.users.");
    AuthenticationEntryPoint requireCredentials =
        (request, response, failure) -> rejections.send(request, response, unauthorized);
    var supportOnly =
        new Rejection(
            HttpStatus.FORBIDDEN,
            "support-only",
            "This account may only find emails and send them again.");
    var readOnly = new Rejection(HttpStatus.FORBIDDEN, "read-only", "This account is read-only.");
    if (form == null) {
      http.logout(AbstractHttpConfigurer::disable);
    }
    return http.authorizeHttpRequests(
            requests -> {
              if (open.length > 0) {
                requests.requestMatchers(open).permitAll();
              }
              requests
                  .requestMatchers(
                      (RequestMatcher)
                          request ->
                              request.isUserInRole(SUPPORT.name())
                                  && supportRoutes.matches(request))
                  .permitAll();
              requests.requestMatchers(HttpMethod.GET).hasAnyRole(OPERATOR.name(), READER.name());
              requests.requestMatchers(HttpMethod.HEAD).hasAnyRole(OPERATOR.name(), READER.name());
              requests.anyRequest().hasRole(OPERATOR.name());
            })
        .httpBasic(basic -> basic.authenticationEntryPoint(requireCredentials))
        .exceptionHandling(
            exceptions ->
                exceptions
                    .authenticationEntryPoint(requireCredentials)
                    .accessDeniedHandler(
                        (request, response, denied) ->
                            rejections.send(
                                request,
                                response,
                                request.isUserInRole(SUPPORT.name()) ? supportOnly : readOnly)))
        .sessionManagement(
            sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
        // API clients have no CSRF token; CrossSiteRequestFilter takes its place
        .csrf(AbstractHttpConfigurer::disable)
        .addFilterBefore(new CrossSiteRequestFilter(rejections), CsrfFilter.class)
        // after logout, which succeeds without checking the credentials that the throttle has seen
        .addFilterAfter(new LoginThrottle(pauseAfterFailure, form), LogoutFilter.class)
        .requestCache(AbstractHttpConfigurer::disable)
        .build();
  }
}
