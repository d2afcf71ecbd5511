package id.kabar.notification.deadletter;

import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.restore.KeyWindows;
import id.kabar.notification.settings.NotificationSettings;
import java.util.Map;
import org.springframework.stereotype.Component;

/** The settings on which the status of a dead letter depends. */
@Component
public class DeadLetterRules {

  private final Map<String, Object> parameters;

  DeadLetterRules(NotificationSettings settings, EmailProviders providers) {
    NotificationSettings.Redrive redrive = settings.redrive();
    this.parameters =
        Map.of(
            "maxReplays", settings.deadLetters().maxReplays(),
            "maxRedrives", redrive.allowedAttempts(),
            "backoff", redrive.backoff().toString(),
            "maxBackoff", redrive.maxBackoff().toString(),
            "keyWindows", KeyWindows.of(providers));
  }

  /** The arguments of the SQL function {@code dead_letter_status}. */
  public Map<String, Object> parameters() {
    return parameters;
  }
}
