package id.kabar.orders.shopoutbox.connection;

import id.kabar.support.tls.RequiredTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Translates the parameters of other clients, as hosting providers print them. Both drivers ignore
 * unknown parameters, and would connect without encryption or verification, or to a standby. A
 * remote database is read over TLS unless the URL states a mode.
 */
final class DriverUrl {

  private static final Pattern NO_VERIFICATION =
      Pattern.compile("(?i)[?&]verifyServerCertificate=(false|no|off|0)(&|$)");

  private DriverUrl() {}

  static String of(String given) {
    String url = RequiredTls.withoutPreferred(given);
    boolean postgres = Dialect.of(url) == Dialect.POSTGRESQL;
    String mode = postgres ? "sslmode" : "sslMode";
    String authority = postgres ? "sslrootcert" : "serverSslCert";
    String[] parts = url.replaceFirst("^jdbc:mysql:", "jdbc:mariadb:").split("\\?", 2);
    boolean unverified = !postgres && NO_VERIFICATION.matcher(url).find();
    boolean required = false;
    Map<String, String> parameters = new LinkedHashMap<>();
    for (String parameter : (parts.length == 1 ? "" : parts[1]).split("&", -1)) {
      String[] pair = parameter.split("=", 2);
      String value = pair.length == 2 ? pair[1] : "";
      switch (normalized(pair[0])) {
        case "", "verifyservercertificate" -> {}
        case "sslmode" -> parameters.put(mode, mode(value, postgres));
        case "sslca", "sslrootcert", "serversslcert" -> parameters.put(authority, value);
        case "channelbinding" -> parameters.put("channelBinding", value);
        case "ssl", "tls", "requiressl", "sslaccept" -> {
          switch (normalized(value)) {
            case "false", "0", "off", "no" -> {}
            case "require", "required" -> required = true;
            case "skipverify", "acceptinvalidcerts" ->
                parameters.putIfAbsent(mode, mode("require", postgres));
            case "prefer", "preferred" -> parameters.putIfAbsent(mode, mode(value, postgres));
            default -> parameters.putIfAbsent(mode, unverified ? "trust" : "verify-full");
          }
        }
        default -> parameters.put(pair[0], value);
      }
    }
    if (!postgres && parameters.entrySet().removeIf(DriverUrl::isUseSsl)) {
      parameters.put("useSSL", "true"); // MariaDB's driver ignores a value such as TRUE
    }
    // MariaDB's driver turns useSSL into verify-full, whatever sslMode says.
    if (unverified && parameters.remove("useSSL", "true")) {
      parameters.merge(
          mode, "trust", (stated, trust) -> stated.equalsIgnoreCase("disable") ? trust : stated);
    }
    if (required) {
      boolean verifiable =
          parameters.containsKey(authority) || parameters.containsKey("trustStore");
      parameters.putIfAbsent(mode, verifiable ? "verify-full" : mode("require", postgres));
    }
    boolean publicAuthority = parameters.remove(authority, "system");
    String verifying = publicAuthority ? "verify-full" : "verify-ca";
    if (publicAuthority || parameters.containsKey(authority)) {
      parameters.putIfAbsent(mode, verifying);
    }
    if (postgres && (publicAuthority || hasRootCertificate(parameters))) {
      parameters.replace(mode, "require", verifying); // as libpq does, and pgJDBC does not
    }
    if (postgres
        && "verify-full".equals(parameters.get(mode))
        && (publicAuthority || !hasCertificateFiles(parameters))) {
      parameters.putIfAbsent("sslfactory", "org.postgresql.ssl.DefaultJavaSSLFactory");
    }
    if (RequiredTls.forDatabase(url)) { // unverified: most managed databases have a private CA
      parameters.putIfAbsent(mode, mode("require", postgres));
    }
    String attributes = parameters.remove("target_session_attrs");
    if (postgres && parameters.getOrDefault("host", parts[0]).contains(",")) {
      parameters.putIfAbsent("targetServerType", serverType(attributes));
    }
    StringJoiner translated = new StringJoiner("&", parts[0] + "?", "").setEmptyValue(parts[0]);
    parameters.forEach((name, value) -> translated.add(name + "=" + value));
    return translated.toString();
  }

  /**
   * The driver rejects an unknown mode. MariaDB's has none that falls back to plain text, so {@code
   * PREFERRED} does not encrypt the connection to a local server, which may have no TLS.
   */
  private static String mode(String value, boolean postgres) {
    return switch (normalized(value)) {
      case "disabled" -> "disable";
      case "prefer", "preferred" -> postgres ? "prefer" : "disable";
      case "require", "required", "trust" -> postgres ? "require" : "trust";
      case "verifyca" -> "verify-ca";
      case "verifyfull", "verifyidentity" -> "verify-full";
      default -> value;
    };
  }

  private static boolean isUseSsl(Map.Entry<String, String> parameter) {
    return (parameter.getKey() + "=" + parameter.getValue()).matches("(?i)useSSL=(true|yes|1|)");
  }

  /** Translates libpq's {@code target_session_attrs}. The driver rejects an unknown type. */
  private static String serverType(@Nullable String attributes) {
    return switch (attributes) {
      case null -> "primary";
      case "read-write" -> "primary";
      case "read-only", "standby" -> "secondary";
      case "prefer-standby" -> "preferSecondary";
      default -> attributes;
    };
  }

  /** pgJDBC reads either these files or Java's trust store. */
  private static boolean hasCertificateFiles(Map<String, String> parameters) {
    return parameters.containsKey("sslkey") || hasRootCertificate(parameters);
  }

  private static boolean hasRootCertificate(Map<String, String> parameters) {
    return !parameters.getOrDefault("sslrootcert", "").isEmpty()
        || Files.exists(Path.of(System.getProperty("user.home"), ".postgresql", "root.crt"));
  }

  private static String normalized(String word) {
    return word.toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
  }
}
