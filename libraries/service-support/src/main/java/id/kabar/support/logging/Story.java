package id.kabar.support.logging;

import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Logs each step of an email with the same two ids, so that one search finds all steps. */
public final class Story {

  /** Outside {@code id.kabar}, so that each can be enabled without the other. */
  public static final String LOGGER = "kabar.story";

  private static final Logger log = LoggerFactory.getLogger(LOGGER);

  /** Another application's aggregate id is any text, and must not forge a line. */
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

  private Story() {}

  /** Callers check this before they prepare a line. */
  public static boolean isEnabled() {
    return log.isDebugEnabled();
  }

  /**
   * Logs a step; inside a transaction, only after its commit.
   *
   * @param aggregate the id of the order or of a standalone email. An unreadable record may lack
   *     either id
   * @param step without customer data or text from a server
   */
  public static void log(@Nullable Object aggregate, @Nullable UUID event, String step) {
    if (!isEnabled()) {
      return;
    }
    String line =
        UNPRINTABLE
            .matcher(step + " [aggregate=" + aggregate + " event=" + event + "]")
            .replaceAll("?");
    if (TransactionSynchronizationManager.isSynchronizationActive()) {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void afterCommit() {
              log.debug("{}", line);
            }
          });
    } else {
      log.debug("{}", line);
    }
  }

  /** Names a record's place in Kafka, alike for its producer and its consumer. */
  public static String position(String topic, int partition, long offset) {
    return topic + ", partition " + partition + ", offset " + offset;
  }
}
