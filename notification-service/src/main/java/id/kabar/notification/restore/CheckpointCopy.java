package id.kabar.notification.restore;

import org.apache.kafka.common.KafkaException;

/**
 * The copy of the ledger's checkpoint in Kafka, which a restore of the database does not affect.
 * Reading and writing throw {@link KafkaException}.
 */
public interface CheckpointCopy {

  /** Returns the position, or zero if there is no copy. */
  long read();

  void write(long position);

  /** The consumer group that holds the copy, on which the service requires the Read permission. */
  String group();
}
