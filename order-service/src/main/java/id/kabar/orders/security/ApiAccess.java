package id.kabar.orders.security;

import id.kabar.operators.OperatorAccess;
import id.kabar.operators.OperatorAuthentication;
import id.kabar.orders.api.Problem;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.config.observation.SecurityObservationSettings;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtTypeValidator;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.web.BearerTokenAuthenticationEntryPoint;
import org.springframework.security.oauth2.server.resource.web.authentication.BearerTokenAuthenticationFilter;
import org.springframework.security.web.AuthenticationEntryPoint;
import org.springframework.security.web.DefaultSecurityFilterChain;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.firewall.HttpFirewall;
import org.springframework.security.web.firewall.StrictHttpFirewall;
import org.springframework.security.web.util.matcher.AnyRequestMatcher;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.servlet.HandlerExceptionResolver;

/**
 * Authentication of the API. It requires bearer tokens if {@code
 * spring.security.oauth2.resourceserver.jwt} names an issuer or a public key, or if {@code
 * orders.access.keys} has an API key. Without either, the service starts only if {@code
 * orders.access.required} is false, and the API is then open.
 */
@Configuration(proxyBeanMethods = false)
@Import(OperatorAccess.class)
class ApiAccess {

  private static final Logger log = LoggerFactory.getLogger(ApiAccess.class);

  private final HandlerExceptionResolver problems;

  ApiAccess(@Qualifier("handlerExceptionResolver") HandlerExceptionResolver problems) {
    this.problems = problems;
  }

  /**
   * Lets unusual methods, ids and double slashes through, because the API rejects them with a
   * precise error, and lists the rejected report.
   */
  @Bean
  HttpFirewall firewall() {
    StrictHttpFirewall firewall = new StrictHttpFirewall();
    firewall.setUnsafeAllowAnyHttpMethod(true);
    firewall.setAllowSemicolon(true);
    firewall.setAllowUrlEncodedDoubleSlash(true); // also a plain one, which matches no route
    firewall.setAllowedHeaderNames(name -> true);
    firewall.setAllowedHeaderValues(value -> true);
    firewall.setAllowedParameterNames(name -> true);
    return firewall;
  }

  @Bean
  @Order(1)
  SecurityFilterChain operatorsOnly(HttpSecurity http, OperatorAuthentication authentication) {
    return authentication.protect(
        http.securityMatcher(
            "/erasures/**",
            "/diagnostics",
            "/rejected-reports/*/dismiss",
            "/shop-outbox/retry",
            "/shop-outbox/accept-restore",
            "/shop-outbox/*/retry",
            "/shop-outbox/*/dismiss"),
        "operator-credentials");
  }

  /** Replaces Spring Security's default, which rejects the access tokens of RFC 9068. */
  @Bean
  JwtTypeValidator tokenTypes() {
    var types = new JwtTypeValidator("JWT", "at+jwt", "application/at+jwt");
    types.setAllowEmpty(true);
    return types;
  }

  /** Avoids a span for each security filter of each request. */
  @Bean
  SecurityObservationSettings noObservations() {
    return SecurityObservationSettings.noObservations();
  }

  @Bean
  @Order(2)
  SecurityFilterChain callersOfTheApi(
      HttpSecurity http,
      AccessRules rules,
      AccessSettings settings,
      OAuth2ResourceServerProperties resourceServer,
      @Nullable JwtDecoder decoder,
      @Nullable JwtAuthenticationConverter converter) {
    settings.checkRequired(decoder, resourceServer.getJwt().getAudiences());
    if (settings.leavesApiOpen(decoder)) {
      return new DefaultSecurityFilterChain(AnyRequestMatcher.INSTANCE); // nothing to filter
    }
    http.csrf(AbstractHttpConfigurer::disable)
        .headers(AbstractHttpConfigurer::disable)
        .logout(AbstractHttpConfigurer::disable)
        .requestCache(AbstractHttpConfigurer::disable)
        .sessionManagement(
            sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS));
    var tokens = new BearerTokens(new ApiKeys(settings.keys()), decoder, converter);
    AuthenticationEntryPoint challenge = challenge();
    return http.authorizeHttpRequests(rules::apply)
        .oauth2ResourceServer(
            server ->
                server
                    .authenticationManagerResolver(_ -> tokens)
                    .authenticationEntryPoint(challenge)
                    .withObjectPostProcessor(handleIssuerOutage(challenge)))
        .exceptionHandling(
            errors ->
                errors
                    .authenticationEntryPoint(challenge)
                    .accessDeniedHandler(
                        (request, response, denied) ->
                            respond(
                                request,
                                response,
                                Problem.NOT_ALLOWED.exception(
                                    String.valueOf(denied.getMessage())))))
        .build();
  }

  private AuthenticationEntryPoint challenge() {
    var bearer = new BearerTokenAuthenticationEntryPoint();
    return (request, response, failure) -> {
      bearer.commence(request, response, failure);
      respond(
          request,
          response,
          Problem.TOKEN_MISSING.exception(
              failure instanceof OAuth2AuthenticationException invalid
                  ? "The token is invalid: " + invalid.getError().getDescription()
                  : "Send an API key or an access token in the header Authorization: Bearer."));
    };
  }

  /** An unavailable issuer is a 503, because the token may well be valid. */
  private ObjectPostProcessor<BearerTokenAuthenticationFilter> handleIssuerOutage(
      AuthenticationEntryPoint challenge) {
    return new ObjectPostProcessor<>() {
      @Override
      public <F extends BearerTokenAuthenticationFilter> F postProcess(F filter) {
        filter.setAuthenticationFailureHandler(
            (request, response, failure) -> {
              if (failure instanceof AuthenticationServiceException) {
                log.warn(
                    "Cannot verify tokens: {}",
                    NestedExceptionUtils.getMostSpecificCause(failure).toString());
                response.setHeader(HttpHeaders.RETRY_AFTER, "5");
                respond(
                    request,
                    response,
                    Problem.TOKEN_UNCHECKED.exception(
                        "The token issuer is unavailable. Retry later."));
              } else {
                challenge.commence(request, response, failure);
              }
            });
        return filter;
      }
    };
  }

  private void respond(
      HttpServletRequest request, HttpServletResponse response, ErrorResponseException problem) {
    if (problems.resolveException(request, response, null, problem) == null) {
      throw problem;
    }
  }

  /**
   * Shows whether the API requires bearer tokens, which API keys are too; neither status is
   * unhealthy.
   */
  @Bean
  HealthIndicator accessHealthIndicator(AccessSettings settings, @Nullable JwtDecoder decoder) {
    String access = settings.leavesApiOpen(decoder) ? "OPEN" : "TOKENS";
    return () -> Health.status(access).build();
  }
}
