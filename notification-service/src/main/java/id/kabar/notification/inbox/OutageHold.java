package id.kabar.notification.inbox;

import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.restore.KeyWindows;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import id.kabar.support.logging.Story;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.stereotype.Component;

/** Dead-letters the emails that are due during an outage that has outlasted the hold. */
@Component
public class OutageHold {

  private static final Logger log = LoggerFactory.getLogger(OutageHold.class);

  private static final String DEAD_LETTER_WAITING =
      SqlFile.read(OutageHold.class, "dead-letter-waiting.sql");

  private record Moved(UUID eventId, UUID orderId, Cause cause) {}

  private static final RowMapper<Moved> MOVED = new DataClassRowMapper<>(Moved.class);

  private final QueueStatements statements;
  private final QueueMetrics metrics;
  private final Map<String, String> parameters;

  OutageHold(QueueStatements statements, QueueMetrics metrics, EmailProviders providers) {
    this.statements = statements;
    this.metrics = metrics;
    this.parameters =
        Map.of(
            "detail",
            "the provider was unavailable for a long time",
            "lifetime",
            providers.claimLifetime().toString(),
            "keyWindows",
            KeyWindows.of(providers));
  }

  /** Dead-letters one batch. Returns whether there may be more. */
  public boolean deadLetterWaiting() {
    List<Moved> batch = statements.query(DEAD_LETTER_WAITING, parameters, MOVED);
    if (batch.isEmpty()) {
      return false;
    }
    log.warn(
        "The provider is still unavailable; waiting emails that became dead letters: {}",
        batch.size());
    for (Moved each : batch) {
      metrics.deadLettered(each.cause(), 1);
      if (Story.isEnabled()) {
        Story.log(
            each.orderId(),
            each.eventId(),
            "Became a dead letter (" + each.cause() + ") in a long outage");
      }
    }
    metrics.finished();
    return true;
  }
}
