package id.kabar.notification.settings;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/** Resolves a setting that names one of Spring Boot's SSL bundles. */
public final class SslBundleSetting {

  private SslBundleSetting() {}

  /** Returns null if the setting is unset, which selects the JVM's trust store. */
  public static @Nullable SslBundle resolve(
      SslBundles bundles, String setting, @Nullable String name) {
    if (name == null) {
      return null;
    }
    if (!bundles.getBundleNames().contains(name)) {
      throw new InvalidConfigurationPropertyValueException(
          setting,
          name,
          "No SSL bundle has this name. Set spring.ssl.bundle.pem."
              + name
              + ".truststore.certificate=file:PATH.");
    }
    return bundles.getBundle(name);
  }
}
