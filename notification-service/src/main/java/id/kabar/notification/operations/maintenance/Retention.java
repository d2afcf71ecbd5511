package id.kabar.notification.operations.maintenance;

import id.kabar.notification.kafka.Topics;
import id.kabar.support.tasks.TaskFailed;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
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
      throw new TaskFailed(
          "The ledger is not pruned without the topics' retention, which requires DescribeConfigs: "
              + NestedExceptionUtils.getMostSpecificCause(e),
          !(e instanceof AuthorizationException));
    } finally {
      if (rows > 0) {
        log.info("Pruned {} rows that were past their retention", rows);
      }
    }
  }
}
