package id.kabar.notification.operations.maintenance;

import id.kabar.notification.kafka.Topics;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Prunes expired data periodically. */
@Component
class Retention {

  private static final Logger log = LoggerFactory.getLogger(Retention.class);

  private final Pruning pruning;
  private final Topics topics;

  Retention(Pruning pruning, Topics topics) {
    this.pruning = pruning;
    this.topics = topics;
  }

  @Scheduled(
      initialDelayString = "${notification.ledger.prune-interval:10m}",
      fixedDelayString = "${notification.ledger.prune-interval:10m}")
  void prune() {
    long rows = pruning.pruneDeadLetters();
    try {
      rows += pruning.pruneLedger(topics.retention());
    } catch (KafkaException e) {
      log.warn(
          "Failed to read the topics' retention, which requires DescribeConfigs; not pruning the ledger: {}",
          e.toString());
    }
    if (rows > 0) {
      log.info("Pruned {} rows that were past their retention", rows);
    }
  }
}
