package id.kabar.notification.store;

import java.util.List;

/** The emails of one Kafka poll, in the order of their records. */
public record Batch(List<NewEmail> emails) {}
