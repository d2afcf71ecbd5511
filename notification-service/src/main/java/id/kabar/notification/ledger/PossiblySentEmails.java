package id.kabar.notification.ledger;

import id.kabar.notification.event.DeadLetterHeaders;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.Rows;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.header.Headers;
import org.springframework.stereotype.Component;

/**
 * Gives an unknown outcome to emails whose ledger records may have been lost. Delivery then repeats
 * them under a valid idempotency key or dead-letters them.
 */
@Component
public class PossiblySentEmails {

  private static final String NEXT_UNSENT =
      """
      (select event_id from inbox where event_id > :after order by event_id limit 1000)
      union
      (select event_id from dead_letter where event_id > :after order by event_id limit 1000)
      order by 1
      limit 1000
      """;

  private static final String REMEMBER =
      """
      insert into unrecorded_event as u (event_id, occurred_at)
      select event_id, min(occurred_at)
      from json_to_recordset(cast(:events as json)) as n (event_id uuid, occurred_at timestamptz)
      where not exists (select from processed_event where event_id = n.event_id and state = 'SENT' offset 0)
      group by event_id
      order by event_id
      on conflict (event_id) do update
      set occurred_at = excluded.occurred_at
      where excluded.occurred_at < u.occurred_at
      """;

  /**
   * The key window starts at the earliest time at which the email can have been sent. A claim is
   * revoked, because its owner does not know of the doubt and would clear it with its result.
   */
  private static final String MARK_WAITING =
      """
      insert into processed_event as e
        (event_id, order_id, state, attempts, unknown_since, unknown_provider, type, sequence, follows, copy_of, paid_at, received_at)
      select event_id, order_id, 'UNSENT', 0, least(now(), greatest(earliest.at, cast(:intactUntil as timestamptz))),
        (select doubt_provider from ledger_checkpoint), type, sequence, follows, copy_of, occurred_at, since
      from inbox, first_occurrence(coalesce(copy_of, event_id), occurred_at) earliest
      where event_id = any(:events)
        and least(since, coalesce(earliest.at, origin_at))
          <= (select case when :recovered then restarted_at else lost_until end from ledger_checkpoint)
      on conflict (event_id) do update
      set -- a call that may have begun stays a claim, so that its expiry records the attempt
          state = case when e.unknown_since is null then 'UNSENT' else e.state end,
          owner = case when e.unknown_since is not null then 'revoked' end,
          claim_expires_at = case when e.unknown_since is not null then e.claim_expires_at end,
          unsent_claim = null,
          unknown_since = coalesce(e.unknown_since, excluded.unknown_since),
          unknown_provider = case when e.unknown_since is null then excluded.unknown_provider else e.unknown_provider end
      where e.state = 'SENDING' or (e.state = 'UNSENT' and e.unknown_since is null)
      """;

  /** They may have been replayed in the period that was lost. */
  private static final String MARK_DEAD_LETTERS =
      """
      update processed_event e
      set unknown_since = least(now(), greatest(last_failed_at, cast(:intactUntil as timestamptz))),
          unknown_provider = (select doubt_provider from ledger_checkpoint)
      where event_id = any(:events) and state not in ('SENT', 'ERASED') and unknown_since is null
        and exists (select from dead_letter where event_id = e.event_id and state in ('OPEN', 'REPLAYED') offset 0)
      """;

  /**
   * An event without a payload is sent when the shop reports it again, unless the ledger may have
   * lost its email.
   */
  private static final String DEAD_LETTER =
      """
      with withheld as (
        insert into processed_event as e
          (event_id, order_id, state, attempts, unknown_since, unknown_provider, first_failed_at, last_failed_at, type, paid_at)
        select :event, :order, 'UNSENT', 0, case when in_doubt then occurred_at end, case when in_doubt then 'unknown' end,
          now(), now(), :type, occurred_at
        from cast(:occurredAt as timestamptz) as occurred_at,
          lateral (select length(cast(:payload as bytea)) > 0 or occurred_at <= restarted_at as in_doubt from ledger_checkpoint) c
        on conflict (event_id) do update
        set unknown_since = excluded.unknown_since, unknown_provider = excluded.unknown_provider
        where e.state = 'UNSENT' and excluded.unknown_since is not null
        returning event_id, order_id
      )
      insert into dead_letter
        (reference, event_id, order_id, cause, detail, state, attempts, first_failed_at, last_failed_at, record_key, payload, headers)
      select 'event:' || event_id, event_id, order_id, 'OUTCOME_UNKNOWN', :detail, 'OPEN', 0, now(), now(),
        convert_to(order_id::text, 'UTF8'), :payload, cast(:headers as json)
      from withheld
      on conflict (reference) do nothing
      """;

  private record Occurrence(UUID eventId, Instant occurredAt) {}

  private final QueueStatements statements;
  private final QueueMetrics metrics;

  PossiblySentEmails(QueueStatements statements, QueueMetrics metrics) {
    this.statements = statements;
    this.metrics = metrics;
  }

  /**
   * Remembers when the events that Kafka holds first occurred, unless the ledger shows them as
   * sent. If order-service lost them too, the shop reports them again under the same id, but with a
   * later time.
   */
  public void remember(List<NewEmail> published) {
    store(
        published.stream()
            .filter(email -> email.position().copyOf() == null)
            .map(email -> new Occurrence(email.envelope().eventId(), email.occurredAt()))
            .toList());
  }

  /** Remembers the earliest time at which an email with this id can have been queued. */
  public void remember(UUID email, Instant earliest) {
    store(List.of(new Occurrence(email, earliest)));
  }

  private void store(List<Occurrence> occurrences) {
    statements.update(REMEMBER, Map.of("events", Rows.of(occurrences)));
  }

  /**
   * Marks recovered emails whose events precede the last database restart. Call it in the
   * transaction that enqueues them.
   */
  public void markRecovered(List<NewEmail> emails) {
    UUID[] ids = emails.stream().map(email -> email.envelope().eventId()).toArray(UUID[]::new);
    statements.update(
        MARK_WAITING,
        Map.of("events", ids, "intactUntil", Instant.EPOCH.toString(), "recovered", true));
  }

  /** Opens an OUTCOME_UNKNOWN dead letter for an event that must not be sent automatically. */
  public void deadLetter(Envelope event, Headers headers, Instant occurredAt, String detail) {
    int opened =
        statements.update(
            DEAD_LETTER,
            Map.of(
                "event",
                event.eventId(),
                "order",
                event.orderId(),
                "type",
                event.type(),
                "payload",
                event.data(),
                "headers",
                DeadLetterHeaders.original(headers),
                "occurredAt",
                occurredAt.toString(),
                "detail",
                detail));
    metrics.deadLettered(Cause.OUTCOME_UNKNOWN, opened);
  }

  /**
   * Marks waiting emails and open dead letters, in batches that stay within the statement timeout.
   */
  int markAllUnsent(Instant intactUntil) {
    int marked = 0;
    for (List<UUID> ids = unsentAfter(new UUID(0, 0));
        !ids.isEmpty();
        ids = unsentAfter(ids.getLast())) {
      Map<String, Object> parameters =
          Map.of(
              "events",
              ids.toArray(UUID[]::new),
              "intactUntil",
              intactUntil.toString(),
              "recovered",
              false);
      marked +=
          statements.update(MARK_WAITING, parameters)
              + statements.update(MARK_DEAD_LETTERS, parameters);
    }
    return marked;
  }

  private List<UUID> unsentAfter(UUID event) {
    return statements.query(
        NEXT_UNSENT, Map.of("after", event), (row, _) -> row.getObject(1, UUID.class));
  }
}
