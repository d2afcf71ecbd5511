package id.kabar.operators;

import static id.kabar.operators.OperatorAccess.OPERATOR;
import static id.kabar.operators.OperatorAccess.READER;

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
 * Lets operators in by HTTP Basic, those with a read-only account to look. Refuses what a page of
 * another site makes their browser ask for, and slows down who guesses passwords.
 */
public final class OperatorDoor {

  private final Duration pauseAfterFailure;

  OperatorDoor(Duration pauseAfterFailure) {
    this.pauseAfterFailure = pauseAfterFailure;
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
    var onlyLooks = new Refusal(HttpStatus.FORBIDDEN, "read-only", "This account is read-only.");
    return http.authorizeHttpRequests(
            requests -> {
              if (open.length > 0) {
                requests.requestMatchers(open).permitAll();
              }
              requests.requestMatchers(HttpMethod.GET).hasAnyRole(OPERATOR, READER);
              requests.requestMatchers(HttpMethod.HEAD).hasAnyRole(OPERATOR, READER);
              requests.anyRequest().hasRole(OPERATOR);
            })
        .httpBasic(basic -> basic.authenticationEntryPoint(askForCredentials))
        .exceptionHandling(
            refusals ->
                refusals
                    .authenticationEntryPoint(askForCredentials)
                    .accessDeniedHandler((request, response, denied) -> onlyLooks.answer(response)))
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
