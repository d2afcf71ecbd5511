package id.kabar.notification.orderservice;

import id.kabar.notification.oauth.OAuthClient;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * How to reach order-service, for corrected addresses, reconciliation, order searches, resends, and
 * events that carry no address.
 *
 * @param url Base URL of order-service, such as {@code http://order-service:8080}. Required.
 * @param tokenFile File with an API key that has the scopes {@code orders:read} and {@code
 *     orders:correct}, or with a token that also has {@code orders:all}. It is read for every
 *     request, so it can be replaced without a restart. Ignored if client credentials are set.
 * @param sslBundle Name of the SSL bundle that trusts the certificate of order-service. If unset,
 *     the JVM's trust store applies.
 */
@ConfigurationProperties("notification.orders")
record OrderServiceSettings(
    String url, @Nullable Path tokenFile, @Nullable String sslBundle, @DefaultValue OAuth2 oauth2) {

  OrderServiceSettings {
    Assert.hasText(
        url,
        "notification.orders.url (NOTIFICATION_ORDERS_URL) is required, because order-service knows which addresses were corrected or erased. Set its base URL, such as http://order-service:8080.");
    requireHttpUrl("notification.orders.url", url);
  }

  /**
   * The OAuth 2.0 client credentials grant.
   *
   * @param tokenUri Token endpoint of the issuer. Setting it enables client credentials.
   * @param clientId Client id of notification-service at the issuer.
   * @param clientSecret Secret of that client.
   * @param scopes Scopes to request. Add {@code orders:correct} once the issuer grants it, because
   *     {@code kabar doctor} fails without it.
   * @param resource Value of the token request's {@code resource} parameter (RFC 8707), for issuers
   *     that derive the audience from it.
   * @param audience Value of the token request's {@code audience} parameter, for issuers that
   *     require it.
   * @param secretInBody Whether to send the secret in the request body ({@code client_secret_post})
   *     instead of with HTTP Basic.
   * @param sslBundle Name of the SSL bundle that trusts the certificate of the token endpoint. If
   *     unset, the JVM's trust store applies.
   */
  record OAuth2(
      @Nullable String tokenUri,
      @DefaultValue("notification-service") String clientId,
      @DefaultValue("") String clientSecret,
      @DefaultValue({"orders:read", "orders:all"}) List<String> scopes,
      @Nullable String resource,
      @Nullable String audience,
      @DefaultValue("false") boolean secretInBody,
      @Nullable String sslBundle) {

    OAuth2 {
      requireHttpUrl("notification.orders.oauth2.token-uri", tokenUri);
      if ((tokenUri == null) != clientSecret.isEmpty()) {
        throw new IllegalArgumentException(
            "Set both notification.orders.oauth2.token-uri and notification.orders.oauth2.client-secret, or neither");
      }
    }

    /** Null if client credentials are not enabled. */
    @Nullable OAuthClient client() {
      if (tokenUri == null) {
        return null;
      }
      Map<String, String> parameters = new HashMap<>();
      if (resource != null) {
        parameters.put("resource", resource);
      }
      if (audience != null) {
        parameters.put("audience", audience);
      }
      return new OAuthClient(
          "order-service", tokenUri, clientId, clientSecret, secretInBody, scopes, parameters);
    }

    /** Omits the secret, because this text may be logged. */
    @Override
    public String toString() {
      return "OAuth2[tokenUri=" + tokenUri + ", clientId=" + clientId + "]";
    }
  }

  private static void requireHttpUrl(String setting, @Nullable String url) {
    if (url != null && !url.matches("https?://\\S+")) {
      throw new IllegalArgumentException(
          setting + " must be a URL that starts with http:// or https://");
    }
  }
}
