package id.kabar.orders.security;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpMethod;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authorization.AuthorizationDecision;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.config.annotation.web.configurers.AuthorizeHttpRequestsConfigurer;
import org.springframework.security.core.Authentication;
import org.springframework.security.web.access.intercept.RequestAuthorizationContext;
import org.springframework.stereotype.Component;
import org.springframework.web.ErrorResponseException;

/** The scope that each route requires, and which routes customers' tokens may use. */
@Component
class AccessRules {

  private static final String[] PUBLIC = {
    "/v3/api-docs/**", "/swagger-ui/**", "/swagger-ui.html", "/actuator/**", "/error"
  };

  /** Closed to customers unless an earlier rule matches, so a new route starts out closed. */
  private static final String[] API = {
    "/orders/**",
    "/payments/**",
    "/cancellations/**",
    "/refunds/**",
    "/shipments/**",
    "/corrections/**",
    "/corrected-orders/**",
    "/email-outcomes/**",
    "/rejected-reports/**",
    "/search/**",
    "/shop-outbox/**",
    "/events/**"
  };

  private final Caller caller;
  private final AccessSettings settings;

  AccessRules(Caller caller, AccessSettings settings) {
    this.caller = caller;
    this.settings = settings;
  }

  void apply(AuthorizeHttpRequestsConfigurer<?>.AuthorizationManagerRequestMatcherRegistry routes) {
    // These reports have no GET route. They match any method and a final slash, so that the error
    // names that mistake instead of a scope.
    routes.requestMatchers("/payments", "/payments/").access(shopOnly(Scope.PAY, Scope.WRITE));
    routes
        .requestMatchers("/orders/*/pay", "/orders/*/pay/")
        .access(
            settings.customerPayments()
                ? anyCaller(Scope.PAY, Scope.WRITE)
                : shopOnly(Scope.PAY, Scope.WRITE));
    routes
        .requestMatchers("/orders/*/cancel", "/orders/*/cancel/")
        .access(anyCaller(Scope.PLACE, Scope.WRITE));
    routes
        .requestMatchers(
            "/cancellations", "/refunds", "/shipments", "/orders/*/refunds", "/orders/*/shipments")
        .access(shopOnly(Scope.WRITE));
    for (HttpMethod read : List.of(HttpMethod.GET, HttpMethod.HEAD)) {
      routes
          .requestMatchers(read, "/orders", "/orders/*", "/orders/*/customer")
          .access(anyCaller(Scope.READ));
      routes.requestMatchers(read, API).access(shopOnly(Scope.READ));
      routes.requestMatchers(read, "/emails/*/*").access(shopOnly(Scope.READ)); // an order's data
      routes.requestMatchers(read, "/emails/**").access(shopOnly(Scope.SEND_EMAILS, Scope.READ));
    }
    routes.requestMatchers("/orders", "/orders/").access(anyCaller(Scope.PLACE, Scope.WRITE));
    routes
        .requestMatchers(
            "/corrections",
            "/orders/*/corrections",
            "/emails/*/recipients",
            "/rejected-reports/*/handled",
            "/email-outcomes",
            "/email-outcomes/attention")
        .access(shopOnly(Scope.CORRECT, Scope.WRITE));
    routes.requestMatchers("/emails/**").access(shopOnly(Scope.SEND_EMAILS));
    routes.requestMatchers(API).access(shopOnly(Scope.WRITE));
    routes.requestMatchers(PUBLIC).permitAll();
    routes.anyRequest().authenticated();
  }

  private static AuthorizationManager<RequestAuthorizationContext> anyCaller(Scope... scopes) {
    return (authentication, _) -> {
      requireOneOf(scopes, authentication.get());
      return new AuthorizationDecision(true);
    };
  }

  private AuthorizationManager<RequestAuthorizationContext> shopOnly(Scope... scopes) {
    return (authentication, _) -> {
      requireOneOf(scopes, authentication.get());
      try {
        caller.requireWholeShop();
      } catch (ErrorResponseException e) {
        throw new AccessDeniedException(String.valueOf(e.getBody().getDetail()), e);
      }
      return new AuthorizationDecision(true);
    };
  }

  private static void requireOneOf(Scope[] scopes, @Nullable Authentication authentication) {
    if (Stream.of(scopes).noneMatch(scope -> scope.isGrantedTo(authentication))) {
      throw new AccessDeniedException(
          Stream.of(scopes)
              .map(Scope::value)
              .collect(joining(" or ", "This request requires the scope ", ".")));
    }
  }
}
