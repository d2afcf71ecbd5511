package id.kabar.operatorcli.deployment;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Locale;

/**
 * A setting of a remote deployment, named alike as an option, a variable and a key of a context.
 */
public enum TargetSetting {
  ORDERS_URL,
  RELAY_URL,
  NOTIFICATIONS_URL,
  USER,
  PASSWORD_FILE,
  CA_FILE;

  static TargetSetting urlOf(OperatorApi service) {
    return switch (service) {
      case ORDER_SERVICE -> ORDERS_URL;
      case OUTBOX_RELAY -> RELAY_URL;
      case NOTIFICATION_SERVICE -> NOTIFICATIONS_URL;
    };
  }

  String key() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String option() {
    return "--" + key();
  }

  String variable() {
    return "KABAR_" + name();
  }

  boolean isUrl() {
    return name().endsWith("_URL");
  }

  /** Validates a value and makes it independent of the working directory. */
  String normalize(String typed) {
    String value = typed.strip();
    if (isUrl()) {
      return baseUrl(value);
    }
    if (this == USER || value.equals("-")) {
      return value;
    }
    // a shell does not expand ~ in --option=~/file
    return (value.startsWith("~/")
            ? Path.of(System.getProperty("user.home"), value.substring(2))
            : Path.of(value))
        .toAbsolutePath()
        .toString();
  }

  /** The messages omit the value, which may contain a password. */
  private String baseUrl(String value) {
    String name = "%s (%s)".formatted(option(), variable());
    if (value.contains("@")) {
      throw new IllegalArgumentException(
          name
              + " must not contain credentials. Use --user with --password-file or KABAR_PASSWORD.");
    }
    String invalid =
        name
            + " must be an http:// or https:// URL without a query, such as https://kabar.example.com.";
    try {
      if (!value.matches("https?://[^?#]+") || new URI(value).getHost() == null) {
        throw new IllegalArgumentException(invalid);
      }
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(invalid, e);
    }
    return value.replaceFirst("/+$", "");
  }
}
