package id.kabar.operatorcli.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;

/** An API key and the settings with which order-service accepts it. */
public record ApiKey(String name, List<String> scopes, String secret) {

  /** What a shop's backend needs. */
  public static final String SHOP_SCOPES = "orders:read,orders:write,emails:send";

  public static final String NOTIFICATION_SERVICE_SCOPES = "orders:read,orders:correct";

  static final List<String> SCOPES =
      List.of(
          "orders:read",
          "orders:write",
          "orders:place",
          "orders:pay",
          "orders:correct",
          "orders:all",
          "emails:send",
          "emails:secrets");

  private static final String ALPHABET =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

  /** 256 bits. */
  private static final int LENGTH = 43;

  public ApiKey {
    if (!name.matches("[a-z][a-z0-9]{0,31}")) {
      throw new IllegalArgumentException(
          "The name becomes part of an environment variable. Use up to 32 lower-case letters and digits and start with a letter, as in shop or notifications.");
    }
    if (scopes.isEmpty() || !SCOPES.containsAll(scopes)) {
      throw new IllegalArgumentException(
          "--scopes takes one or more of " + String.join(", ", SCOPES) + ".");
    }
  }

  public static ApiKey generate(String name, List<String> scopes, RandomGenerator random) {
    return new ApiKey(
        name,
        scopes,
        random
            .ints(LENGTH, 0, ALPHABET.length())
            .mapToObj(index -> ALPHABET.substring(index, index + 1))
            .collect(joining("", "kabar_", "")));
  }

  String hash() {
    return hashOf(secret);
  }

  /** The form in which the settings of order-service name a key. */
  public static String hashOf(String secret) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(secret.getBytes(UTF_8));
      return "sha256:" + HexFormat.of().formatHex(digest);
    } catch (NoSuchAlgorithmException everyJdkHasIt) {
      throw new IllegalStateException(everyJdkHasIt);
    }
  }

  /** The environment variables of order-service; no value needs quotes. */
  public Map<String, String> settings() {
    String prefix = "ORDERS_ACCESS_KEYS_" + name.toUpperCase(Locale.ROOT);
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put(prefix + "_HASHES", hash());
    settings.put(prefix + "_SCOPES", String.join(",", scopes));
    return settings;
  }

  /** Omits the secret, because this text may be logged. */
  @Override
  public String toString() {
    return "ApiKey[name=" + name + "]";
  }
}
