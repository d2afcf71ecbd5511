package id.kabar.orders.security;

import id.kabar.operators.OperatorAccess;
import id.kabar.operators.OperatorDoor;
import id.kabar.orders.api.Problem;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.security.authentication.AuthenticationServiceException;
import org.springframework.security.config.ObjectPostProcessor;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.config.observation.SecurityObservationSettings;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtException;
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
 * Who may use the API: whoever reaches the port, or, where {@code
 * spring.security.oauth2.resourceserver.jwt} names an issuer or a key, who has a token of it.
 */
@Configuration(proxyBeanMethods = false)
@Import(OperatorAccess.class)
class ApiAccess {

  private static final Logger log = LoggerFactory.getLogger(ApiAccess.class);

  private static final String READ = "SCOPE_orders:read";
  private static final String WRITE = "SCOPE_orders:write";

  /** What describes the API, and what watches the service, on a port of its own. */
  private static final String[] OPEN = {
    "/v3/api-docs/**", "/swagger-ui/**", "/swagger-ui.html", "/actuator/**", "/error"
  };

  private final HandlerExceptionResolver problems;

  ApiAccess(@Qualifier("handlerExceptionResolver") HandlerExceptionResolver problems) {
    this.problems = problems;
  }

  /** The API itself answers odd methods and ids, and names what is wrong with them. */
  @Bean
  HttpFirewall firewall() {
    StrictHttpFirewall firewall = new StrictHttpFirewall();
    firewall.setUnsafeAllowAnyHttpMethod(true);
    firewall.setAllowSemicolon(true);
    firewall.setAllowedHeaderNames(name -> true);
    firewall.setAllowedHeaderValues(value -> true);
    firewall.setAllowedParameterNames(name -> true);
    return firewall;
  }

  @Bean
  @Order(1)
  SecurityFilterChain operatorsOnly(HttpSecurity http, OperatorDoor door) {
    return door.guard(http.securityMatcher("/erasures"), "operator-credentials");
  }

  /** Else each request has a span for each filter. */
  @Bean
  SecurityObservationSettings noObservations() {
    return SecurityObservationSettings.noObservations();
  }

  @Bean
  @Order(2)
  SecurityFilterChain callersOfTheApi(HttpSecurity http, ObjectProvider<JwtDecoder> tokens) {
    JwtDecoder decoder = tokens.getIfAvailable();
    if (decoder == null) {
      log.warn(
          "Whoever reaches this port sees and changes all orders. To ask for tokens, set"
              + " spring.security.oauth2.resourceserver.jwt.issuer-uri");
      return new DefaultSecurityFilterChain(AnyRequestMatcher.INSTANCE); // nothing to filter
    }
    http.csrf(AbstractHttpConfigurer::disable)
        .headers(AbstractHttpConfigurer::disable)
        .logout(AbstractHttpConfigurer::disable)
        .requestCache(AbstractHttpConfigurer::disable)
        .sessionManagement(
            sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS));
    AuthenticationEntryPoint askForToken = askForToken();
    return http.authorizeHttpRequests(
            requests ->
                requests
                    .requestMatchers(HttpMethod.GET, "/orders/**")
                    .hasAuthority(READ)
                    .requestMatchers(HttpMethod.HEAD, "/orders/**")
                    .hasAuthority(READ)
                    .requestMatchers("/orders/**")
                    .hasAuthority(WRITE)
                    .requestMatchers(OPEN)
                    .permitAll()
                    .anyRequest()
                    .authenticated())
        .oauth2ResourceServer(
            server ->
                server
                    .jwt(jwt -> jwt.decoder(token -> decode(decoder, token)))
                    .authenticationEntryPoint(askForToken)
                    .withObjectPostProcessor(issuerMayBeAway(askForToken)))
        .exceptionHandling(
            refusals ->
                refusals
                    .authenticationEntryPoint(askForToken)
                    .accessDeniedHandler(
                        (request, response, denied) ->
                            answer(
                                request,
                                response,
                                Problem.NOT_ALLOWED.exception(
                                    "It needs the scope orders:read to look, and orders:write to"
                                        + " place, pay or cancel."))))
        .build();
  }

  private AuthenticationEntryPoint askForToken() {
    var bearer = new BearerTokenAuthenticationEntryPoint();
    return (request, response, refused) -> {
      bearer.commence(request, response, refused);
      answer(
          request,
          response,
          Problem.TOKEN_MISSING.exception(
              "Send the header Authorization: Bearer, with a token of the shop's issuer that has"
                  + " not expired."));
    };
  }

  /** Where an issuer is named, it is asked for its keys with the first token. */
  private static Jwt decode(JwtDecoder decoder, String token) {
    try {
      return decoder.decode(token);
    } catch (JwtDecoderInitializationException e) {
      throw new JwtException("The issuer does not tell its keys", e);
    }
  }

  /** That the issuer's keys cannot be had is no fault of the client's. */
  private ObjectPostProcessor<BearerTokenAuthenticationFilter> issuerMayBeAway(
      AuthenticationEntryPoint askForToken) {
    return new ObjectPostProcessor<>() {
      @Override
      public <F extends BearerTokenAuthenticationFilter> F postProcess(F filter) {
        filter.setAuthenticationFailureHandler(
            (request, response, refused) -> {
              if (refused instanceof AuthenticationServiceException) {
                log.warn("Tokens cannot be checked: {}", refused.getMessage());
                response.setHeader(HttpHeaders.RETRY_AFTER, "5");
                answer(
                    request,
                    response,
                    Problem.TOKEN_UNCHECKED.exception("The issuer does not answer. Try again."));
              } else {
                askForToken.commence(request, response, refused);
              }
            });
        return filter;
      }
    };
  }

  private void answer(
      HttpServletRequest request, HttpServletResponse response, ErrorResponseException problem) {
    if (problems.resolveException(request, response, null, problem) == null) {
      throw problem;
    }
  }

  /** Tells who watches whether the API asks for tokens; it is well either way. */
  @Bean
  HealthIndicator accessHealthIndicator(ObjectProvider<JwtDecoder> tokens) {
    String access = tokens.getIfAvailable() == null ? "OPEN" : "TOKENS";
    return () -> Health.status(access).build();
  }
}
