package id.kabar.notification.oauth;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.oauth2.client.endpoint.OAuth2ClientCredentialsGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientClientCredentialsTokenResponseClient;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/**
 * Obtains access tokens with the client credentials grant. All callers share one token request, and
 * a token is renewed in the background after half its lifetime, so a short outage of the issuer has
 * no effect. Spring's authorized client manager does neither.
 */
public final class ClientCredentials {

  private static final Logger log = LoggerFactory.getLogger(ClientCredentials.class);

  /** Keeps a wrong secret or audience from causing one token request per email. */
  private static final Duration MINIMUM_INTERVAL = Duration.ofSeconds(5);

  /** For a response without {@code expires_in}, which Spring Security reports as one second. */
  private static final Duration DEFAULT_LIFETIME = Duration.ofMinutes(5);

  private record Token(String value, Instant renewAt, Instant usableUntil) {}

  private final RestClientClientCredentialsTokenResponseClient issuer =
      new RestClientClientCredentialsTokenResponseClient();
  private final OAuth2ClientCredentialsGrantRequest grant;
  private final InstantSource clock;

  private @Nullable Token current;
  private @Nullable CompletableFuture<Token> request;
  private Instant requestedAt = Instant.EPOCH;

  public ClientCredentials(OAuthClient client, RestClient.Builder http, InstantSource clock) {
    this.clock = clock;
    this.grant =
        new OAuth2ClientCredentialsGrantRequest(
            ClientRegistration.withRegistrationId(client.purpose())
                .authorizationGrantType(AuthorizationGrantType.CLIENT_CREDENTIALS)
                .tokenUri(client.tokenUri())
                .clientId(client.id())
                .clientSecret(client.secret())
                .clientAuthenticationMethod(
                    client.secretInBody()
                        ? ClientAuthenticationMethod.CLIENT_SECRET_POST
                        : ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                .scope(client.scopes())
                .build());
    issuer.setRestClient(
        http.configureMessageConverters(
                converters ->
                    converters
                        .addCustomConverter(new FormHttpMessageConverter())
                        .addCustomConverter(new OAuth2AccessTokenResponseHttpMessageConverter()))
            .defaultStatusHandler(
                HttpStatusCode::isError,
                (sent, response) ->
                    new OAuth2ErrorResponseErrorHandler()
                        .handleError(sent.getURI(), sent.getMethod(), response))
            .build());
    issuer.setParametersCustomizer(parameters -> parameters.setAll(client.parameters()));
  }

  /**
   * Returns a token. After a timeout the token request continues for later callers.
   *
   * @throws TokenUnavailable if the issuer provides none in time
   */
  public String token(Duration timeout) {
    try {
      return currentOrNext().get(timeout.toMillis(), TimeUnit.MILLISECONDS).value();
    } catch (ExecutionException e) {
      Throwable root = NestedExceptionUtils.getMostSpecificCause(e);
      throw new TokenUnavailable(root.toString(), isPermanent(root));
    } catch (TimeoutException e) {
      throw new TokenUnavailable(
          "no response from the issuer within " + timeout.toMillis() + " ms", false);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new TokenUnavailable("interrupted", false);
    }
  }

  /** Drops the token after a server rejected it, as it does after a key rotation. */
  public synchronized void invalidate() {
    current = null;
  }

  private synchronized CompletableFuture<Token> currentOrNext() {
    Instant now = clock.instant();
    boolean due = current == null || now.isAfter(current.renewAt());
    boolean allowed = Duration.between(requestedAt, now).abs().compareTo(MINIMUM_INTERVAL) >= 0;
    if (request == null || (due && allowed && request.isDone())) {
      requestedAt = now;
      request = CompletableFuture.supplyAsync(() -> fetch(now), Thread::startVirtualThread);
    }
    return current != null && now.isBefore(current.usableUntil())
        ? CompletableFuture.completedFuture(current)
        : request;
  }

  private Token fetch(Instant now) {
    try {
      OAuth2AccessToken issued = issuer.getTokenResponse(grant).getAccessToken();
      Duration reported = Duration.between(issued.getIssuedAt(), issued.getExpiresAt());
      Duration lifetime = reported.toSeconds() > 1 ? reported : DEFAULT_LIFETIME;
      var token =
          new Token(issued.getTokenValue(), now.plus(lifetime.dividedBy(2)), now.plus(lifetime));
      synchronized (this) {
        current = token;
      }
      return token;
    } catch (RuntimeException e) {
      log.warn(
          "Failed to obtain a token for {}: {}",
          grant.getClientRegistration().getRegistrationId(),
          e.getMessage());
      throw e;
    }
  }

  private static boolean isPermanent(Throwable root) {
    return switch (root) {
      case HttpClientErrorException e -> e.getStatusCode().value() != 429;
      case OAuth2AuthorizationException _,
          GeneralSecurityException _,
          SSLPeerUnverifiedException _ ->
          true;
      default -> false;
    };
  }
}
