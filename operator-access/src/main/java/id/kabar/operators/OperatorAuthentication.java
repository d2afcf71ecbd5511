package id.kabar.operators;

import static id.kabar.operators.Role.OPERATOR;
import static id.kabar.operators.Role.READER;
import static id.kabar.operators.Role.SUPPORT;

import java.time.Duration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.www.BasicAuthenticationFilter;
import org.springframework.security.web.util.matcher.RequestMatcher;

/**
 * Authenticates operators with HTTP Basic and enforces their roles. Rejects cross-site requests and
 * slows down password guessing.
 */
public final class OperatorAuthentication {

  private final Duration pauseAfterFailure;
  private final RequestMatcher supportRoutes;

  OperatorAuthentication(Duration pauseAfterFailure) {
    this(pauseAfterFailure, _ -> false);
  }

  private OperatorAuthentication(Duration pauseAfterFailure, RequestMatcher supportRoutes) {
    this.pauseAfterFailure = pauseAfterFailure;
    this.supportRoutes = supportRoutes;
  }

  /** Returns a copy that admits support accounts to these routes. By default they reach none. */
  public OperatorAuthentication withSupportRoutes(RequestMatcher routes) {
    return new OperatorAuthentication(pauseAfterFailure, routes);
  }

  /**
   * Protects the routes that {@code http} matches.
   *
   * @param problemType the type of the 401 response to a request without valid credentials
   * @param open routes that need no credentials
   */
  public SecurityFilterChain protect(
      HttpSecurity http, String problemType, RequestMatcher... open) {
    AuthenticationEntryPoint requireCredentials =
        (request, response, failure) -> {
          response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"operator\"");
          new Rejection(
                  HttpStatus.UNAUTHORIZED,
                  problemType,
                  "Operator credentials are required: use HTTP Basic with the user operator and operator.password (OPERATOR_PASSWORD), or with an account from operator.users.")
              .writeTo(response);
        };
    var supportOnly =
        new Rejection(
            HttpStatus.FORBIDDEN,
            "support-only",
            "This account may only search for orders and resend emails.");
    var readOnly = new Rejection(HttpStatus.FORBIDDEN, "read-only", "This account is read-only.");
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
                            (request.isUserInRole(SUPPORT.name()) ? supportOnly : readOnly)
                                .writeTo(response)))
        .sessionManagement(
            sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
        // a CSRF token needs a session; CrossSiteRequestFilter takes its place
        .csrf(AbstractHttpConfigurer::disable)
        .addFilterBefore(new CrossSiteRequestFilter(), BasicAuthenticationFilter.class)
        .addFilterBefore(new LoginThrottle(pauseAfterFailure), BasicAuthenticationFilter.class)
        .logout(AbstractHttpConfigurer::disable)
        .requestCache(AbstractHttpConfigurer::disable)
        .build();
  }
}
