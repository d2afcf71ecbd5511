package id.kabar.orders.shopoutbox.connection;

import id.kabar.support.tls.RequiredTls;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Translates the TLS parameters of other clients, as hosting providers print them. Both drivers
 * ignore unknown parameters, and would connect without encryption or verification. A remote
 * database is read over TLS unless the URL states a mode.
 */
final class DriverUrl {

  private DriverUrl() {}

  static String of(String url) {
    boolean postgres = Dialect.of(url) == Dialect.POSTGRESQL;
    String mode = postgres ? "sslmode" : "sslMode";
    String authority = postgres ? "sslrootcert" : "serverSslCert";
    String[] parts = url.replaceFirst("^jdbc:mysql:", "jdbc:mariadb:").split("\\?", 2);
    Map<String, String> parameters = new LinkedHashMap<>();
    for (String parameter : (parts.length == 1 ? "" : parts[1]).split("&", -1)) {
      String[] pair = parameter.split("=", 2);
      String value = pair.length == 2 ? pair[1] : "";
      switch (normalized(pair[0])) {
        case "" -> {}
        case "sslmode" -> parameters.put(mode, mode(value, postgres));
        case "sslca", "sslrootcert", "serversslcert" -> parameters.put(authority, value);
        case "channelbinding" -> parameters.put("channelBinding", value);
        case "ssl", "tls", "requiressl", "sslaccept" -> {
          switch (normalized(value)) {
            case "false", "0", "off", "no" -> {}
            case "skipverify", "acceptinvalidcerts" ->
                parameters.putIfAbsent(mode, mode("require", postgres));
            case "prefer", "preferred" -> parameters.putIfAbsent(mode, mode(value, postgres));
            default -> parameters.putIfAbsent(mode, "verify-full");
          }
        }
        default -> parameters.put(pair[0], value);
      }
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
    StringJoiner translated = new StringJoiner("&", parts[0] + "?", "").setEmptyValue(parts[0]);
    parameters.forEach((name, value) -> translated.add(name + "=" + value));
    return translated.toString();
  }

  /**
   * The driver rejects an unknown mode. MariaDB's has none that falls back to plain text, and a URL
   * that allows plain text must keep working with a server that has no TLS.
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
