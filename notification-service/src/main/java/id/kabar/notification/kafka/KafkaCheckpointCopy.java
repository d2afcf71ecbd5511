package id.kabar.notification.kafka;

import id.kabar.notification.restore.CheckpointCopy;
import id.kabar.notification.settings.NotificationSettings;
import org.apache.kafka.common.TopicPartition;
import org.springframework.stereotype.Component;

/** Stores the ledger's checkpoint as the only offset of a consumer group that has no members. */
@Component
class KafkaCheckpointCopy implements CheckpointCopy {

  private final TopicAdmin admin;
  private final String group;
  private final TopicPartition partition;

  KafkaCheckpointCopy(TopicAdmin admin, NotificationSettings settings) {
    this.admin = admin;
    this.group = settings.listener().group() + "-ledger";
    this.partition = new TopicPartition(settings.topics().orderPaid(), 0);
  }

  @Override
  public long read() {
    return admin.committed(group).getOrDefault(partition, 0L);
  }

  @Override
  public void write(long position) {
    admin.commit(group, partition, position);
  }

  @Override
  public String group() {
    return group;
  }
}
