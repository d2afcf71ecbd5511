package id.kabar.localstack;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import id.kabar.localstack.servers.Folders;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Issues tokens for the orders API of a local stack, in place of a shop's own log-in service.
 *
 * @param folder holds its keys
 */
record TestIssuer(Path folder) {

  private static final String AUDIENCE = "kabar-orders";
  private static final Duration LIFETIME = Duration.ofHours(12);

  /** The token file is written only when notification-service starts. */
  private static final Duration SERVICE_LIFETIME = Duration.ofDays(3650);

  static Path create(Path folder) throws IOException {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048);
      KeyPair keys = generator.generateKeyPair();
      Files.createDirectories(folder);
      Folders.writeSecret(folder.resolve("private.der"), keys.getPrivate().getEncoded());
      String encoded =
          Base64.getMimeEncoder(64, new byte[] {'\n'})
              .encodeToString(keys.getPublic().getEncoded());
      Files.writeString(
          folder.resolve("public.pem"),
          "-----BEGIN PUBLIC KEY-----\n" + encoded + "\n-----END PUBLIC KEY-----\n");
      return folder;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK can make RSA keys", e);
    }
  }

  /** The settings with which order-service accepts these tokens. */
  Map<String, String> settings() {
    return Map.of(
        "SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_PUBLICKEYLOCATION",
        folder.resolve("public.pem").toUri().toString(),
        "SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES",
        AUDIENCE,
        "ORDERS_ACCESS_CUSTOMERCLAIM",
        "email");
  }

  /** Writes a read-only token for notification-service. */
  Path tokenFile() {
    String token =
        sign(
            claims(
                "notification-service",
                "orders:read orders:correct orders:all emails:secrets",
                SERVICE_LIFETIME));
    try {
      return Files.writeString(folder.resolve("notification-service.token"), token);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A token to read, place and cancel orders. Unless it is a customer's, it can also pay.
   *
   * @param customer the address whose orders it is limited to; null for all orders
   */
  String token(@Nullable String customer) {
    return sign(
        customer == null
            ? claims("shop", "orders:read orders:write orders:all emails:send", LIFETIME)
            : claims(customer, "orders:read orders:write", LIFETIME).claim("email", customer));
  }

  private static JWTClaimsSet.Builder claims(String subject, String scope, Duration lifetime) {
    return new JWTClaimsSet.Builder()
        .issuer("kabar")
        .audience(AUDIENCE)
        .subject(subject)
        .claim("scope", scope)
        .expirationTime(Date.from(Instant.now().plus(lifetime)));
  }

  private String sign(JWTClaimsSet.Builder claims) {
    var token =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.RS256).type(JOSEObjectType.JWT).build(),
            claims.build());
    try {
      var key = new PKCS8EncodedKeySpec(Files.readAllBytes(folder.resolve("private.der")));
      token.sign(new RSASSASigner(KeyFactory.getInstance("RSA").generatePrivate(key)));
      return token.serialize();
    } catch (GeneralSecurityException | IOException | JOSEException e) {
      throw new ServerFailed(
          "Failed to sign a token with the key in %s: %s".formatted(folder, e), e);
    }
  }
}
