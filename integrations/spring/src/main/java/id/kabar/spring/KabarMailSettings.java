package id.kabar.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The starter's settings.
 *
 * @param enabled Whether emails go through Kabar.
 * @param salt Secret for the hash of the recipient in each key. After a change, a repeated email is
 *     sent again.
 * @param dataSource Name of the DataSource bean that has kabar_outbox. Defaults to the primary one.
 */
@ConfigurationProperties("kabar.mail")
record KabarMailSettings(
    @DefaultValue("true") boolean enabled,
    @DefaultValue("") String salt,
    @Nullable String dataSource) {

  KabarMailSettings {
    // Spring Boot binds an unresolved placeholder as text.
    if (salt.isBlank() || salt.startsWith("${")) {
      throw new IllegalArgumentException(
          "Set kabar.mail.salt to a permanent random secret, such as the output of"
              + " `openssl rand -hex 16`. It hides the recipients' addresses in Kabar's keys.");
    }
  }
}
