package id.kabar.notification.provider;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/** Checks the settings of a selected provider, so that a mistake stops the startup and is named. */
public final class RequiredSetting {

  private RequiredSetting() {}

  /** Returns the value without surrounding whitespace, such as the line break of a secret file. */
  public static String text(String name, @Nullable String value, String advice) {
    if (value == null || value.isBlank()) {
      throw new InvalidConfigurationPropertyValueException(name, "", "It is required. " + advice);
    }
    return value.strip();
  }

  /** Returns the value if it is an absolute HTTP or HTTPS URL. */
  public static URI url(String name, URI value) {
    if (value.getAuthority() == null || !String.valueOf(value.getScheme()).matches("(?i)https?")) {
      throw new InvalidConfigurationPropertyValueException(
          name, value, "It must be a URL that starts with https:// or http://.");
    }
    return value;
  }
}
