package id.kabar.orders.security;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationProvider;
import org.springframework.security.oauth2.server.resource.authentication.OpaqueTokenAuthenticationProvider;

/**
 * Authenticates a bearer token as either an API key or a JWT, never as both, so that a key does not
 * depend on the issuer.
 */
final class BearerTokens implements AuthenticationManager {

  private final AuthenticationProvider keys;
  private final @Nullable AuthenticationProvider jwts;

  /** The converter exists if settings name other claims for the subject or the scopes. */
  BearerTokens(
      ApiKeys keys, @Nullable JwtDecoder decoder, @Nullable JwtAuthenticationConverter converter) {
    this.keys = new OpaqueTokenAuthenticationProvider(keys);
    this.jwts = decoder == null ? null : jwts(decoder, converter);
  }

  @Override
  public Authentication authenticate(Authentication request) {
    String token = ((BearerTokenAuthenticationToken) request).getToken();
    AuthenticationProvider provider =
        jwts == null || token.startsWith(AccessSettings.Key.PREFIX) ? keys : jwts;
    return requireNonNull(provider.authenticate(request));
  }

  private static AuthenticationProvider jwts(
      JwtDecoder decoder, @Nullable JwtAuthenticationConverter converter) {
    var provider = new JwtAuthenticationProvider(token -> decode(decoder, token));
    if (converter != null) {
      provider.setJwtAuthenticationConverter(converter);
    }
    return provider;
  }

  /** The issuer's keys are fetched when the first token arrives. */
  private static Jwt decode(JwtDecoder decoder, String token) {
    try {
      return decoder.decode(token);
    } catch (JwtDecoderInitializationException e) {
      throw new JwtException("Failed to fetch the issuer's keys", e);
    }
  }
}
