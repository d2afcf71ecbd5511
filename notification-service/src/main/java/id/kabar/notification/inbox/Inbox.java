package id.kabar.notification.inbox;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import id.kabar.notification.event.DeadLetterHeaders;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.NewEmail;
import id.kabar.notification.event.OrderPosition;
import id.kabar.notification.event.Origin;
import id.kabar.notification.event.Rows;
import id.kabar.notification.event.StoredHeaders;
import id.kabar.notification.ledger.LedgerCheckpoints;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Enqueues each event once, however often Kafka delivers it (K-3): an event that is waiting, sent,
 * dead-lettered or discarded is not added again.
 */
@Component
public class Inbox {

  private static final String ENQUEUE =
      """
      with fresh as materialized (
          select n.*, p.state, earliest.at as first_occurred_at,
                 coalesce(earliest.at <= (select lost_until from ledger_checkpoint), false) as in_doubt
          from json_to_recordset(cast(:emails as json)) as n (
              place integer, event_id uuid, order_id uuid, type text, occurred_at timestamptz,
              sequence integer, follows uuid, copy_of uuid, claimable boolean, replayed boolean,
              origin json, record_key text, payload text, headers text)
          cross join first_occurrence(coalesce(n.copy_of, n.event_id), n.occurred_at) earliest
          left join lateral (
              select state from processed_event where event_id = coalesce(n.copy_of, n.event_id) offset 0) p on true
          where not exists (select from inbox where event_id = coalesce(n.copy_of, n.event_id) offset 0)
            and case when p.state is null then true
                     when exists ( -- order-service had lost its order, which the shop has reported again
                         select from dead_letter
                         where event_id = n.event_id and state = 'OPEN' and cause = 'UNEXPECTED'
                           and order_id <> n.order_id offset 0) then true
                     when n.copy_of is not null then false -- a copy is added only with its original
                     when p.state = 'UNSENT' then n.replayed or not exists (
                         select from dead_letter
                         where event_id = n.event_id and state in ('OPEN', 'DISCARDED')
                           and payload is distinct from '' offset 0)
                     else p.state = 'SENDING'
                end
      ), repeated as ( -- the dead letter of an event or order that order-service had lost
          update dead_letter d
          set state = 'REPLAYED', replayed_at = now(), settled_at = null,
              (order_id, payload, headers) = (
                  select order_id, decode(payload, 'base64'), cast(headers as json)
                  from fresh where event_id = d.event_id limit 1)
          where event_id = any(array(select event_id from fresh where state = 'UNSENT'))
            and (payload = '' or (state = 'OPEN' and cause = 'UNEXPECTED'
                                  and order_id not in (select order_id from fresh where event_id = d.event_id)))
      ), doubted as ( -- redelivered after the ledger lost the period in which it may have been sent
          insert into processed_event
              (event_id, order_id, state, attempts, unknown_since, unknown_provider, type, sequence, copy_of)
          select event_id, order_id, 'UNSENT', 0, least(first_occurred_at, now()),
                 (select doubt_provider from ledger_checkpoint), type, sequence, copy_of
          from fresh
          where in_doubt
          on conflict do nothing
      ), claimed as (
          insert into processed_event
              (event_id, order_id, state, owner, claim_expires_at, attempts,
               unknown_since, unknown_provider, unsent_claim,
               type, sequence, copy_of, paid_at, received_at, origin_partition, origin_offset, origin_at)
          select event_id, order_id, 'SENDING', :claim, now() + cast(:lifetime as interval), 1,
                 case when :through <> '' then now() end, nullif(:through, ''), case when :through = '' then :claim end,
                 type, sequence, copy_of, occurred_at, now(), cast(origin ->> 'partition' as integer),
                 cast(origin ->> 'offset' as bigint), cast(origin ->> 'at' as timestamptz)
          from fresh n
          where claimable and not in_doubt
            and not exists (select from inbox where order_id = n.order_id offset 0)
            and (select active from claim_permission)
            and (select position >= :seen from ledger_checkpoint where only_row)
          order by place
          limit :limit
          on conflict do nothing
          returning event_id
      ), added as (
          insert into inbox
              (event_id, order_id, since, due_at, type, occurred_at, sequence, follows, copy_of,
               origin_topic, origin_partition, origin_offset, origin_at, record_key, payload, headers)
          select event_id, order_id, now(),
                 case when event_id in (select event_id from claimed) then now() + cast(:lifetime as interval)
                      else now()
                 end,
                 type, occurred_at, sequence, follows, copy_of,
                 origin ->> 'topic', cast(origin ->> 'partition' as integer),
                 cast(origin ->> 'offset' as bigint), cast(origin ->> 'at' as timestamptz),
                 decode(record_key, 'base64'), decode(payload, 'base64'), cast(headers as json)
          from fresh
          order by place
          on conflict (event_id) do nothing
          returning event_id
      )
      select (select count(*) from added) as added, array(select event_id from claimed) as claimed
      """;

  private static final String BACKLOG =
      """
      select count(*) as emails,
             greatest(0, extract(epoch from now() - min(since) filter (where not reported)) * 1000)::bigint as oldest,
             greatest(0, extract(epoch from now() - min(due_at) filter (where not reported)) * 1000)::bigint as overdue
      from inbox
      """;

  /**
   * Leaves out replay jobs, which may be paced over hours. Without idempotency keys it also leaves
   * out emails whose unknown attempt now lies in the future: they would be sent again.
   */
  private static final String RESET_DUE_TIMES =
      """
      update inbox i
      set due_at = now()
      where due_at > now() + cast(:maxDelay as interval)
        and job_id is null
        and (:idempotent or not exists (
            select from processed_event where event_id = i.event_id and unknown_since > now() offset 0))
      """;

  private final QueueStatements statements;
  private final QueueMetrics metrics;
  private final LedgerCheckpoints checkpoints;

  Inbox(QueueStatements statements, QueueMetrics metrics, LedgerCheckpoints checkpoints) {
    this.statements = statements;
    this.metrics = metrics;
    this.checkpoints = checkpoints;
  }

  /** Adds emails without claiming any, in the caller's transaction. Returns how many were new. */
  public int enqueue(List<NewEmail> emails) {
    return enqueue(new Batch(emails), ClaimRequest.NONE).added();
  }

  /** Adds emails and, in the same statement, claims those that are the first of their order. */
  public Enqueued enqueue(Batch batch, ClaimRequest request) {
    String token = ClaimRequest.newToken();
    Map<String, Object> parameters = request.parameters(token);
    parameters.put("seen", checkpoints.requiredPosition());
    parameters.put("emails", Rows.of(rows(batch.emails())));
    long now = System.nanoTime();
    Enqueued enqueued =
        statements
            .query(ENQUEUE, parameters, (row, _) -> enqueued(row, batch, token, now))
            .getFirst();
    metrics.duplicates((long) batch.emails().size() - enqueued.added());
    if (request.sendingThrough() != null) {
      checkpoints.noteClaimed(enqueued.claimed().size());
    }
    return enqueued;
  }

  /**
   * An email as the statement reads it.
   *
   * @param replayed whether version 0.1.0 republished it from a dead letter
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Row(
      int place,
      UUID eventId,
      UUID orderId,
      String type,
      Instant occurredAt,
      @JsonUnwrapped OrderPosition position,
      boolean claimable,
      boolean replayed,
      @Nullable Origin origin,
      byte @Nullable [] recordKey,
      byte[] payload,
      String headers) {}

  private static List<Row> rows(List<NewEmail> emails) {
    Set<UUID> orders = new HashSet<>();
    List<Row> rows = new ArrayList<>(emails.size());
    for (NewEmail email : emails) {
      Envelope event = email.envelope();
      boolean claimable =
          email.position().copyOf() != null
              || (orders.add(event.orderId()) && email.position().sequence() == 1);
      rows.add(
          new Row(
              rows.size(),
              event.eventId(),
              event.orderId(),
              event.type(),
              email.occurredAt(),
              email.position(),
              claimable,
              DeadLetterHeaders.reference(email.headers()) != null,
              email.origin(),
              email.recordKey(),
              event.data(),
              DeadLetterHeaders.original(email.headers())));
    }
    return rows;
  }

  private static Enqueued enqueued(ResultSet row, Batch batch, String token, long now)
      throws SQLException {
    Set<UUID> ids = new HashSet<>(List.of((UUID[]) row.getArray("claimed").getArray()));
    List<ClaimedEmail> claimed = new ArrayList<>();
    for (NewEmail email : batch.emails()) {
      if (ids.remove(email.envelope().eventId())) { // a batch may contain an event twice
        Map<String, String> trace = StoredHeaders.trace(email.headers());
        boolean copy = email.position().copyOf() != null;
        claimed.add(new ClaimedEmail(email.envelope(), token, trace, 0, null, false, copy, now));
      }
    }
    return new Enqueued(row.getInt("added"), claimed);
  }

  /** Reads the whole table once. */
  public Backlog backlog() {
    return statements
        .query(
            BACKLOG,
            Map.of(),
            (row, _) ->
                new Backlog(
                    row.getLong("emails"),
                    Duration.ofMillis(row.getLong("oldest")),
                    Duration.ofMillis(row.getLong("overdue"))))
        .getFirst();
  }

  /**
   * Makes emails due whose due time was written before the database's clock was set back.
   *
   * @param maxDelay the longest delay that any retry can have
   * @param idempotent whether the provider supports idempotency keys
   * @return the number of such emails
   */
  public int resetDueTimes(Duration maxDelay, boolean idempotent) {
    return statements.update(
        RESET_DUE_TIMES, Map.of("maxDelay", maxDelay.toString(), "idempotent", idempotent));
  }
}
