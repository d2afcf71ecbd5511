package id.kabar.orders.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.support.digest.Sha256;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.oauth2.core.DefaultOAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.core.OAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.server.resource.introspection.BadOpaqueTokenException;
import org.springframework.security.oauth2.server.resource.introspection.OpaqueTokenIntrospector;

/**
 * Identifies the caller of an API key, as {@code kabar key create} generates it. A key has 256
 * random bits, so a fast hash without a salt is enough.
 */
final class ApiKeys implements OpaqueTokenIntrospector {

  private static final Pattern KEY = Pattern.compile(AccessSettings.Key.PREFIX + "[A-Za-z0-9]{43}");

  private final Map<String, AccessSettings.Key> keys;

  ApiKeys(Map<String, AccessSettings.Key> keys) {
    this.keys = keys;
  }

  /** The messages reach the caller, and never quote the token. */
  @Override
  public OAuth2AuthenticatedPrincipal introspect(String token) {
    if (!KEY.matcher(token).matches()) {
      throw new BadOpaqueTokenException(
          "It is not an API key, which is "
              + AccessSettings.Key.PREFIX
              + " followed by 43 letters and digits.");
    }
    byte[] presented = hash(token).getBytes(UTF_8);
    return keys.entrySet().stream()
        .filter(
            named ->
                named.getValue().hashes().stream()
                    .anyMatch(hash -> MessageDigest.isEqual(presented, hash.getBytes(UTF_8))))
        .map(named -> caller(named.getKey(), named.getValue().scopes()))
        .findFirst()
        .orElseThrow(
            () ->
                new BadOpaqueTokenException(
                    "The API key is unknown. Add its hash to orders.access.keys and restart order-service."));
  }

  private static String hash(String key) {
    return "sha256:" + Sha256.hex(key.getBytes(UTF_8));
  }

  private static OAuth2AuthenticatedPrincipal caller(String name, List<String> scopes) {
    List<GrantedAuthority> authorities = scopes.stream().map(Scope::authority).toList();
    return new DefaultOAuth2AuthenticatedPrincipal(name, Map.of("sub", name), authorities);
  }
}
