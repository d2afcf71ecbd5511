package id.kabar.notification.restore;

import id.kabar.notification.event.NewEmail;
import java.util.List;

/**
 * Accounts for the events that Kafka holds after a restore, even if order-service has lost them.
 */
public interface LostEvents {

  /** Safe to repeat. */
  void expect(List<NewEmail> published);
}
