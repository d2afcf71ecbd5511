package id.kabar.benchmarks.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.benchmarks.Database;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.stream.IntStream;
import org.apache.commons.codec.digest.MurmurHash3;

/** Where the events of a backlog are put. */
enum Table {
  /** The product's own; Debezium reads the same. */
  OUTBOX_EVENT(
      "select count(*) from outbox_event",
      """
      insert into outbox_event (id, aggregate_type, aggregate_id, event_type, payload)
      select id::uuid, 'Order', key, 'OrderPaid', payload::json from (%s) e order by n
      """
          .formatted(Events.ROWS)),

  /** Of the articles' relay; its application makes it. */
  OUTBOX_MESSAGE(
      "select count(*) from outbox_message where not published",
      """
      insert into outbox_message (id, order_id, payload, published)
      select n, key, payload, false from (%s) e order by n
      """
          .formatted(Events.ROWS)),

  /** namastack-outbox's own; its application makes it. */
  OUTBOX_RECORD(
      "select count(*) from outbox_record where status = 'NEW'",
      """
      insert into outbox_record (id, status, record_key, record_type, payload, created_at,
        failure_count, next_retry_at, handler_id, partition_no)
      select id, 'NEW', key, 'java.lang.String', to_json(payload)::text,
        now() + n * interval '1 microsecond', 0, now(),
        'id.kabar.benchmarks.namastack.Handler#handle(java.lang.String,io.namastack.outbox.handler.OutboxRecordMetadata)',
        (?::integer[])[1 + n %% %d]
      from (%s) e order by n
      """
          .formatted(Events.KEYS, Events.ROWS));

  private static final int NAMASTACK_PARTITIONS = 256;

  private final String waiting;
  private final String fill;

  /**
   * @param waiting counts the events that are not published
   * @param fill inserts many events
   */
  Table(String waiting, String fill) {
    this.waiting = waiting;
    this.fill = fill;
  }

  double waiting(Database database) throws SQLException {
    return database.number(waiting);
  }

  /** Writes the events from first to last in one transaction. */
  void fill(Database database, int first, int last) throws SQLException {
    try (Connection owner = database.connect();
        PreparedStatement statement = owner.prepareStatement(fill)) {
      int parameter = 1;
      if (this == OUTBOX_RECORD) {
        statement.setObject(
            parameter++, IntStream.range(0, Events.KEYS).map(Table::partition).toArray());
      }
      statement.setInt(parameter++, first);
      statement.setInt(parameter, last);
      statement.executeUpdate();
    }
  }

  private static int partition(int event) {
    byte[] key = Events.key(event).getBytes(UTF_8);
    return (MurmurHash3.hash32x86(key, 0, key.length, 0) & Integer.MAX_VALUE)
        % NAMASTACK_PARTITIONS;
  }
}
