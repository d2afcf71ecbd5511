package id.kabar.localstack;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.localstack.servers.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Issues tokens for the orders API of a local stack, in place of a shop's own log-in service.
 *
 * @param folder holds its keys
 */
record TestIssuer(Path folder) {

  private static final Duration GOOD_FOR = Duration.ofHours(12);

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

  /** What makes order-service believe its tokens. */
  Map<String, String> settings() {
    return Map.of(
        "SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_PUBLICKEYLOCATION",
        folder.resolve("public.pem").toUri().toString(),
        "ORDERS_ACCESS_CUSTOMERCLAIM",
        "email");
  }

  /** A new token for notification-service, which asks about orders. */
  Path tokenFile() {
    try {
      return Files.writeString(folder.resolve("notification-service.token"), token(null));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * A token to place, pay, cancel and look.
   *
   * @param customer whose orders it is good for; null for all
   */
  String token(@Nullable String customer) {
    Map<String, Object> claims = new HashMap<>();
    claims.put("iss", "kabar");
    claims.put("sub", customer == null ? "shop" : customer);
    claims.put("scope", "orders:read orders:write" + (customer == null ? " orders:all" : ""));
    claims.put("exp", Instant.now().plus(GOOD_FOR).getEpochSecond());
    if (customer != null) {
      claims.put("email", customer);
    }
    String signed = part(Map.of("alg", "RS256", "typ", "JWT")) + "." + part(claims);
    try {
      PrivateKey key =
          KeyFactory.getInstance("RSA")
              .generatePrivate(
                  new PKCS8EncodedKeySpec(Files.readAllBytes(folder.resolve("private.der"))));
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key);
      signature.update(signed.getBytes(UTF_8));
      return signed + "." + encoded(signature.sign());
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("no token can be signed with the keys in " + folder, e);
    }
  }

  private static String part(Map<String, Object> json) {
    return encoded(JsonMapper.shared().writeValueAsBytes(json));
  }

  private static String encoded(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
