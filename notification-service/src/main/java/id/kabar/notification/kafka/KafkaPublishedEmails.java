package id.kabar.notification.kafka;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.inbox.NewEmails;
import id.kabar.notification.restore.PublishedEmails;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.springframework.stereotype.Component;

/** Derives emails from the records of the event topics in the same way as the listener. */
@Component
class KafkaPublishedEmails implements PublishedEmails {

  private final EventTopics topics;
  private final NewEmails emails;

  KafkaPublishedEmails(EventTopics topics, NewEmails emails) {
    this.topics = topics;
    this.emails = emails;
  }

  @Override
  public void readFrom(Instant time, Consumer<List<NewEmail>> batches) {
    topics.read(time, records -> batches.accept(emails.of(records, (_, causedNoEmail) -> {})));
  }
}
