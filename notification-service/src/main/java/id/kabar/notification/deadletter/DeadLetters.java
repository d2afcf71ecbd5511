package id.kabar.notification.deadletter;

import id.kabar.notification.event.DeadLetterHeaders;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.Rows;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueMetrics;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Adds and closes dead letters outside the send loop. */
@Component
public class DeadLetters {

  private static final Logger log = LoggerFactory.getLogger(DeadLetters.class);

  /**
   * Only a later failure reopens a dead letter. Attempts of readable events are already recorded.
   */
  private static final String ADD =
      """
      with taken as (
          insert into dead_letter as d
              (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at,
               origin_topic, origin_partition, origin_offset, origin_at,
               dead_letter_partition, dead_letter_offset, record_key, payload, headers)
          select reference, event_id, order_id, cause, detail, 'OPEN', attempts, first_failed_at, last_failed_at,
                 origin ->> 'topic', cast(origin ->> 'partition' as integer),
                 cast(origin ->> 'offset' as bigint), cast(origin ->> 'at' as timestamptz),
                 copy_partition, copy_offset, decode(record_key, 'base64'), decode(payload, 'base64'),
                 cast(headers as json)
          from json_to_record(cast(:deadLetter as json)) as l (
              reference text, event_id uuid, order_id uuid, cause text, detail text, attempts integer,
              first_failed_at timestamptz, last_failed_at timestamptz, origin json,
              copy_partition integer, copy_offset bigint, record_key text, payload text, headers text)
          on conflict (reference) do update
          set cause = excluded.cause,
              detail = excluded.detail,
              state = 'OPEN',
              attempts = excluded.attempts,
              last_failed_at = excluded.last_failed_at,
              dead_letter_partition = excluded.dead_letter_partition,
              dead_letter_offset = excluded.dead_letter_offset,
              settled_at = null
          where :again and excluded.last_failed_at > d.last_failed_at
          returning d.*
      )
      insert into attempt (letter_id, number, at, cause, detail, outcome_unknown)
      select id, replays + 1, last_failed_at, cause, detail, false
      from taken
      where event_id is null
      on conflict do nothing
      """;

  private static final String DISCARD =
      """
      with unresolved as (
          select id from dead_letter
          where id = any(cast(:ids as bigint[])) and state = 'OPEN'
          order by id
          for update
      ), discarded as (
          update dead_letter d
          set state = 'DISCARDED', settled_at = now()
          from unresolved
          where d.id = unresolved.id
          returning d.id
      ), audited as (
          insert into dead_letter_audit (operator, action, letter_id, count, reason)
          select :operator, 'DISCARD', id, 1, :reason
          from discarded
      ), filtered as (
          insert into dead_letter_audit (operator, action, filter, count, reason)
          select :operator, 'DISCARD_FILTER', cast(:filter as text), (select count(*) from discarded), :reason
          where cast(:filter as text) is not null
      )
      select count(*) from discarded
      """;

  private static final String RESOLVE_SENT =
      """
      update dead_letter d
      set state = 'RESOLVED', settled_at = now()
      where (state = 'OPEN' or state = 'REPLAYED')
        and cause not in ('BOUNCED', 'NOT_SENT_BY_PROVIDER')
        and (select state from processed_event where event_id = d.event_id) in ('SENT', 'ERASED')
      """;

  /** A dead letter that has failed again in the meantime needs another copy. */
  private static final String MARK_COPIED =
      """
      update dead_letter d
      set dead_letter_partition = copy.partition, dead_letter_offset = copy."offset"
      from json_to_recordset(cast(:copies as json))
          as copy (id bigint, failed_at timestamptz, partition integer, "offset" bigint)
      where d.id = copy.id
        and d.last_failed_at = copy.failed_at
      """;

  private final JdbcClient jdbc;
  private final QueueMetrics metrics;
  private final Clock clock;

  DeadLetters(JdbcClient jdbc, QueueMetrics metrics, Clock clock) {
    this.jdbc = jdbc;
    this.metrics = metrics;
    this.clock = clock;
  }

  /** Stores a record that is not a valid event. Reading it again changes nothing. */
  public void addUnreadable(ConsumerRecord<byte[], byte @Nullable []> record, String reason) {
    Origin origin = Origin.of(record);
    Instant now = clock.instant();
    String replayed = DeadLetterHeaders.reference(record.headers());
    String reference = replayed != null ? replayed : NewDeadLetter.referenceOf(origin);
    insert(
        new NewDeadLetter(
            reference,
            null,
            DeadLetterHeaders.uuid(record.key()),
            Cause.POISON,
            reason,
            1,
            now,
            now,
            origin,
            null,
            null,
            record.key(),
            record.value(),
            DeadLetterHeaders.original(record.headers())),
        replayed != null);
    metrics.deadLettered(Cause.POISON, 1);
    log.warn("Dead-lettered invalid {}: {}", reference, reason);
  }

  /** Stores a dead letter that another producer wrote to the dead-letter topic. */
  public void add(NewDeadLetter deadLetter) {
    insert(deadLetter, true);
  }

  private void insert(NewDeadLetter deadLetter, boolean reopen) {
    jdbc.sql(ADD).param("deadLetter", Rows.of(deadLetter)).param("again", reopen).update();
  }

  /**
   * Discards those that are in the state OPEN, audits each, and returns how many there were.
   *
   * @param filter describes the selection; null if the operator named one dead letter
   */
  public int discard(List<Long> ids, String operator, String reason, @Nullable String filter) {
    return jdbc.sql(DISCARD)
        .param("ids", ids.toArray(Long[]::new))
        .param("operator", operator)
        .param("reason", reason)
        .param("filter", filter)
        .query(Integer.class)
        .single();
  }

  /** Resolves dead letters that arrived through the topic after their emails were sent. */
  public void resolveSent() {
    jdbc.sql(RESOLVE_SENT).update();
  }

  public void markCopied(List<TopicCopy> copies) {
    jdbc.sql(MARK_COPIED).param("copies", Rows.of(copies)).update();
  }
}
