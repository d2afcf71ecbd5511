package id.kabar.notification.oauth;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A client's registration at an issuer.
 *
 * @param purpose what the tokens are for, as the log names it
 * @param secretInBody whether to use {@code client_secret_post} instead of HTTP Basic
 * @param parameters additional fields of the token request
 */
public record OAuthClient(
    String purpose,
    String tokenUri,
    String id,
    String secret,
    boolean secretInBody,
    List<String> scopes,
    Map<String, String> parameters) {

  public OAuthClient {
    // OAuth separates scopes with spaces, Spring Boot with commas
    scopes = scopes.stream().flatMap(Pattern.compile("\\s+")::splitAsStream).toList();
  }

  /** Omits the secret, because this text may be logged. */
  @Override
  public String toString() {
    return "OAuthClient[tokenUri=" + tokenUri + ", id=" + id + "]";
  }
}
