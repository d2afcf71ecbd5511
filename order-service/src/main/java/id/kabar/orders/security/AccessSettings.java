package id.kabar.orders.security;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.security.oauth2.jwt.JwtDecoder;

/**
 * The API keys, and what an issuer's tokens may do.
 *
 * @param required Whether order-service fails to start without an API key or an issuer. The demos
 *     set it to false, which opens the API to everyone who can reach it.
 * @param keys API keys by the name of their caller.
 * @param anyAudience Whether order-service may start with an issuer but without an audience. It
 *     then also accepts the issuer's tokens for other APIs. Set it only if the issuer's tokens have
 *     no audience.
 * @param customerClaim Claim that holds a customer's email address, usually {@code email}. A token
 *     without the scope {@code orders:all} is then limited to the orders of that address. It does
 *     not apply to API keys.
 * @param customerTokens Whether customers can get tokens from the issuer, which requires {@code
 *     orders.access.customer-claim}. Set it to false if only your services get tokens. Without a
 *     claim, every token can then access all orders.
 * @param customerPayments Whether a customer's token may mark its own orders paid.
 */
@ConfigurationProperties("orders.access")
record AccessSettings(
    @DefaultValue("true") boolean required,
    @DefaultValue Map<String, Key> keys,
    @DefaultValue("false") boolean anyAudience,
    @Nullable String customerClaim,
    @DefaultValue("true") boolean customerTokens,
    @DefaultValue("false") boolean customerPayments) {

  AccessSettings {
    customerClaim = customerClaim == null || customerClaim.isBlank() ? null : customerClaim;
    keys.forEach((name, key) -> key.check("orders.access.keys." + name));
    requireOneNamePerHash(keys);
    keys = new HashMap<>(keys);
    keys.computeIfPresent("notifications", (_, key) -> key.forNotificationService());
  }

  /** The decoder exists if an issuer or its public key is configured. */
  boolean leavesApiOpen(@Nullable JwtDecoder decoder) {
    return decoder == null && keys.isEmpty();
  }

  /**
   * Fails the startup if all orders would be open to anyone, to any customer, or to tokens for
   * other APIs.
   */
  void checkRequired(@Nullable JwtDecoder decoder, List<String> audiences) {
    if (decoder != null && customerTokens && customerClaim == null) {
      throw new FailureAnalyzedException(
          "Tokens are accepted, but no claim identifies customers, so a customer's token could access every order.",
          """
          If customers can get tokens from your issuer, add the scope orders:all to the tokens of the shop and of notification-service, and set orders.access.customer-claim=email.
          If only your services can get tokens, set orders.access.customer-tokens=false. See docs/guides/authentication.md.
          """);
    }
    if (decoder != null && !anyAudience && audiences.stream().allMatch(String::isBlank)) {
      throw new FailureAnalyzedException(
          "Tokens are accepted, but no audience is set, so a token for another API of your issuer could access the orders.",
          """
          Check that the tokens of the shop and of notification-service name this API in their claim aud, and set spring.security.oauth2.resourceserver.jwt.audiences to that value.
          If your issuer's tokens have no audience, set orders.access.any-audience=true. See docs/guides/authentication.md.
          """);
    }
    if (required && leavesApiOpen(decoder)) {
      throw new FailureAnalyzedException(
          "Neither an API key nor an issuer is configured, so anyone could use the order API.",
          """
          Create one key for the shop and one for notification-service, and set what they print on order-service:

              kabar key create shop
              kabar key create notifications --scopes orders:read,orders:correct

          Save the second key in a file, and name that file in notification-service's NOTIFICATION_ORDERS_TOKENFILE.
          To use tokens instead, set spring.security.oauth2.resourceserver.jwt.issuer-uri and spring.security.oauth2.resourceserver.jwt.audiences.
          Only a demo should open the API with orders.access.required=false. See docs/guides/authentication.md.
          """);
    }
  }

  /**
   * The keys of one caller. No message quotes a value, because it may be a misplaced key.
   *
   * @param hashes Hashes of this caller's API keys, as {@code kabar key create} prints them; two
   *     during a rotation. Once a key is configured, the API requires a key or a token.
   * @param scopes Scopes of this caller's API keys, such as {@code orders:read,orders:write}.
   *     Required.
   */
  record Key(@DefaultValue List<String> hashes, @DefaultValue List<String> scopes) {

    /** No JWT starts like this. */
    static final String PREFIX = "kabar_";

    private static final Pattern HASH = Pattern.compile("sha256:[0-9a-f]{64}");
    private static final Pattern SPACES = Pattern.compile("\\s+");

    Key {
      hashes = words(hashes);
      scopes = words(scopes);
    }

    /** OAuth separates scopes with spaces, Spring Boot with commas. */
    private static List<String> words(List<String> entries) {
      return entries.stream()
          .flatMap(SPACES::splitAsStream)
          .filter(word -> !word.isEmpty())
          .toList();
    }

    /**
     * Adds the scope for secrets, unless the key can do more than notification-service needs. It is
     * implied, because the settings of existing server folders do not list it.
     */
    private Key forNotificationService() {
      return Stream.of(Scope.READ, Scope.CORRECT, Scope.ALL)
              .map(Scope::value)
              .toList()
              .containsAll(scopes)
          ? new Key(
              hashes, Stream.concat(scopes.stream(), Stream.of(Scope.SECRETS.value())).toList())
          : this;
    }

    private void check(String setting) {
      String fix =
          " Set it to the hash that `kabar key create` printed: sha256: and 64 hexadecimal digits.";
      if (hashes.isEmpty()) {
        throw new IllegalArgumentException(setting + ".hashes is missing or empty." + fix);
      }
      if (hashes.stream().anyMatch(hash -> hash.contains(PREFIX))) {
        throw new IllegalArgumentException(setting + ".hashes contains a key, not its hash." + fix);
      }
      if (!hashes.stream().allMatch(HASH.asMatchPredicate())) {
        throw new IllegalArgumentException(setting + ".hashes contains an invalid hash." + fix);
      }
      String choice = " Choose from " + String.join(", ", Scope.names()) + ".";
      if (scopes.isEmpty()) {
        throw new IllegalArgumentException(setting + ".scopes is missing or empty." + choice);
      }
      if (!Scope.names().containsAll(scopes)) {
        throw new IllegalArgumentException(setting + ".scopes contains an unknown scope." + choice);
      }
    }
  }

  private static void requireOneNamePerHash(Map<String, Key> keys) {
    Map<String, String> names = new HashMap<>();
    keys.forEach(
        (name, key) -> {
          for (String hash : key.hashes()) {
            String other = names.put(hash, name);
            if (other != null && !other.equals(name)) {
              throw new IllegalArgumentException(
                  "orders.access.keys.%s and orders.access.keys.%s have the same hash. Create a key for each name."
                      .formatted(other, name));
            }
          }
        });
  }
}
