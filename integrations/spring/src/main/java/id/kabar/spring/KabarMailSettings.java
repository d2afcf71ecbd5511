package id.kabar.spring;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.sql.init.DatabaseInitializationMode;

/**
 * The starter's settings.
 *
 * @param enabled Whether the starter replaces the application's mail senders.
 * @param direct Whether to send through spring.mail.host after the commit, without Kabar.
 * @param salt Secret for the hash of the recipient in each key. After a change, a repeated email is
 *     sent again.
 * @param dataSource Name of the DataSource bean that has kabar_outbox. Defaults to the primary one.
 * @param initializeSchema When to create kabar_outbox if it is missing.
 * @param checkTable Whether a missing kabar_outbox stops the application's startup.
 * @param requireTransaction Whether to throw if an email cannot join a writable transaction.
 * @param exemptSenders Names of the mail sender beans that bypass Kabar.
 */
@ConfigurationProperties("kabar.mail")
record KabarMailSettings(
    @DefaultValue("true") boolean enabled,
    @DefaultValue("false") boolean direct,
    @DefaultValue("") String salt,
    @Nullable String dataSource,
    @DefaultValue("embedded") DatabaseInitializationMode initializeSchema,
    @DefaultValue("true") boolean checkTable,
    @DefaultValue("false") boolean requireTransaction,
    @DefaultValue Set<String> exemptSenders) {

  String saltFor(Databases databases) {
    // Spring Boot binds an unresolved placeholder as text.
    if (!salt.isBlank() && !salt.startsWith("${")) {
      return salt;
    }
    if (databases.areInMemory()) {
      return "in-memory"; // these keys never reach Kabar
    }
    throw new StartupFailure(
        "Kabar needs a salt to hide the recipients' addresses in its keys.",
        "Set kabar.mail.salt to a permanent random secret, such as the output of"
            + " `openssl rand -hex 16`. Tests can set kabar.mail.direct=true instead.");
  }
}
