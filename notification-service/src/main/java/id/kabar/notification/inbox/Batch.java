package id.kabar.notification.inbox;

import id.kabar.notification.event.NewEmail;
import java.util.List;

/** The emails of one Kafka poll, in the order of their records. */
public record Batch(List<NewEmail> emails) {}
