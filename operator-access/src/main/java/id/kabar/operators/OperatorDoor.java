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
public final class OperatorDoor {

  private final Duration pauseAfterFailure;
  private final RequestMatcher supportRoutes;

  OperatorDoor(Duration pauseAfterFailure) {
    this(pauseAfterFailure, _ -> false);
  }

  private OperatorDoor(Duration pauseAfterFailure, RequestMatcher supportRoutes) {
    this.pauseAfterFailure = pauseAfterFailure;
    this.supportRoutes = supportRoutes;
  }

  /** Returns a copy that admits support accounts to these routes. By default they reach none. */
  public OperatorDoor withSupportRoutes(RequestMatcher routes) {
    return new OperatorDoor(pauseAfterFailure, routes);
  }

  /**
   * Guards what {@code http} matches.
   *
   * @param refusal the type of the problem that answers who has no credentials
   * @param open what everybody may ask for
   */
  public SecurityFilterChain guard(HttpSecurity http, String refusal, RequestMatcher... open) {
    AuthenticationEntryPoint askForCredentials =
        (request, response, refused) -> {
          response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"operator\"");
          new Refusal(
                  HttpStatus.UNAUTHORIZED,
                  refusal,
                  "Operator credentials are required: use HTTP Basic with the user operator and operator.password (OPERATOR_PASSWORD), or with an account from operator.users.")
              .answer(response);
        };
    var supportOnly =
        new Refusal(
            HttpStatus.FORBIDDEN,
            "support-only",
            "This account may only search for orders and resend emails.");
    var readOnly = new Refusal(HttpStatus.FORBIDDEN, "read-only", "This account is read-only.");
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
        .httpBasic(basic -> basic.authenticationEntryPoint(askForCredentials))
        .exceptionHandling(
            refusals ->
                refusals
                    .authenticationEntryPoint(askForCredentials)
                    .accessDeniedHandler(
                        (request, response, denied) ->
                            (request.isUserInRole(SUPPORT.name()) ? supportOnly : readOnly)
                                .answer(response)))
        .sessionManagement(
            sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
        // no session that a token could belong to; but a browser sends Basic credentials by itself
        .csrf(AbstractHttpConfigurer::disable)
        .addFilterBefore(new OwnPagesOnly(), BasicAuthenticationFilter.class)
        .addFilterBefore(new LogInPause(pauseAfterFailure), BasicAuthenticationFilter.class)
        .logout(AbstractHttpConfigurer::disable)
        .requestCache(AbstractHttpConfigurer::disable)
        .build();
  }
}
