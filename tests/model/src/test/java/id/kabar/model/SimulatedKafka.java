package id.kabar.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.restore.CheckpointCopy;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;

/** One partition with the service's offset, and the copy of the ledger's checkpoint. */
public final class SimulatedKafka implements CheckpointCopy {

  private final List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
  private final List<UUID> eventIds = new ArrayList<>();
  private final Set<UUID> dropped = new HashSet<>();

  private final Clock clock;
  private int start;
  private int committed;
  private long checkpoint;
  private Instant checkpointAt = Instant.MIN;

  SimulatedKafka(Clock clock) {
    this.clock = clock;
  }

  void publish(UUID id, String key, String payload, Map<String, String> fields, Instant at) {
    var headers = new RecordHeaders();
    fields.forEach((name, value) -> headers.add(name, value.getBytes(UTF_8)));
    eventIds.add(id);
    records.add(
        new ConsumerRecord<>(
            "events",
            0,
            records.size(),
            at.toEpochMilli(),
            TimestampType.CREATE_TIME,
            0,
            0,
            key.getBytes(UTF_8),
            payload.getBytes(UTF_8),
            headers,
            Optional.empty()));
  }

  /** Returns the unread records and commits their offsets. */
  List<ConsumerRecord<byte[], byte[]>> poll() {
    var unread = List.copyOf(records.subList(committed, records.size()));
    committed = records.size();
    return unread;
  }

  void rewind() {
    committed = start;
  }

  void dropRecords() {
    dropped.addAll(eventIds);
    start = records.size();
    committed = start;
  }

  /** Drops the records that are past the topics' retention. */
  void expireRecords() {
    start = records.size() - since(clock.instant().minus(Retention.KAFKA)).size();
    dropped.addAll(eventIds.subList(0, start));
    committed = Math.max(committed, start);
  }

  List<UUID> unread() {
    return eventIds.subList(committed, eventIds.size());
  }

  /** When the checkpoint last advanced, as sending makes it. */
  Instant checkpointAt() {
    return checkpointAt;
  }

  /** A new, empty cluster. */
  void replace() {
    dropRecords();
    checkpoint = 0;
    checkpointAt = Instant.MIN;
  }

  /** False also for an event that was lost before the relay published it. */
  boolean holds(UUID event) {
    return eventIds.contains(event) && !hasDropped(event);
  }

  boolean hasDropped(UUID event) {
    return dropped.contains(event);
  }

  void reset() {
    records.clear();
    eventIds.clear();
    dropped.clear();
    replace();
  }

  public List<ConsumerRecord<byte[], byte[]>> since(Instant time) {
    return records.stream()
        .skip(start)
        .filter(each -> each.timestamp() >= time.toEpochMilli())
        .toList();
  }

  public long committed() {
    return committed;
  }

  public long end() {
    return records.size();
  }

  @Override
  public long read() {
    return checkpoint;
  }

  @Override
  public void write(long position) {
    checkpoint = position;
    checkpointAt = clock.instant();
  }

  @Override
  public String group() {
    return "simulated";
  }
}
