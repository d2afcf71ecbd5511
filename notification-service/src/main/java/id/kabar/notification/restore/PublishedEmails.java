package id.kabar.notification.restore;

import id.kabar.notification.event.NewEmail;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** The emails of the events that Kafka still holds, whether or not the service has read them. */
public interface PublishedEmails {

  /**
   * Passes on the emails of all events from a time until now, in batches.
   *
   * @throws org.apache.kafka.common.KafkaException if some could not be read
   */
  void readFrom(Instant time, Consumer<List<NewEmail>> batches);
}
