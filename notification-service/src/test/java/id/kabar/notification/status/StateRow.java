package id.kabar.notification.status;

import id.kabar.notification.deadletter.NextActor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A row of the table in docs/reference/email-states.md. An empty cell is an empty string. */
public record StateRow(
    String name,
    String inbox,
    String ledger,
    String deadLetter,
    String others,
    String status,
    EmailState state,
    Situation situation,
    NextActor nextActor,
    String outcome) {

  public static List<StateRow> all() throws IOException {
    return table("email-states.md", "The email").map(StateRow::of).toList();
  }

  static Stream<List<String>> table(String page, String firstHeading) throws IOException {
    return Files.readAllLines(Path.of("../docs/reference", page)).stream()
        .dropWhile(line -> !line.startsWith("| " + firstHeading + " |"))
        .takeWhile(line -> line.startsWith("|"))
        .skip(2)
        .map(
            line ->
                Stream.of(line.replace("`", "").split("\\|", -1))
                    .skip(1)
                    .map(String::strip)
                    .toList());
  }

  private static StateRow of(List<String> cells) {
    return new StateRow(
        cells.get(0),
        cells.get(1),
        cells.get(2),
        cells.get(3),
        cells.get(4),
        cells.get(5),
        EmailState.valueOf(cells.get(6)),
        Situation.valueOf(cells.get(7)),
        NextActor.valueOf(cells.get(8)),
        cells.get(9));
  }

  /** Inserts the rows that it describes. */
  public void store(JdbcClient jdbc, UUID email, UUID order, String type) {
    jdbc.sql(
            """
            insert into processed_event
                (event_id, order_id, type, state, attempts, owner, claim_expires_at, provider_message_id, sent_at, closed_at,
                 unknown_since, confirmed_by)
            select :id, :order, :type, state, 1,
                   case state when 'SENDING' then 'owner' end, case state when 'SENDING' then now() end,
                   case state when 'SENT' then 'message' end, case state when 'SENT' then now() end,
                   case state when 'ERASED' then now() end,
                   case when :ledger ~ 'unknown_since' then now() end, case when :ledger ~ 'confirmed_by' then 'operator' end
            from split_part(:ledger, ' ', 1) state
            where state <> '';

            insert into inbox (event_id, order_id, type, since, due_at, payload, headers)
            select :id, :order, :type, now(), now() + interval '1 minute', '', '[]'
            where :inbox = 'yes';

            insert into dead_letter
                (reference, event_id, order_id, state, cause, reason, detail, expired_at, settled_at,
                 attempts, first_failed_at, last_failed_at, headers)
            select :id, :id, :order, word[1], word[2], substring(word[3] from '^[A-Z_]+$'), split_part(:deadLetter, '"', 2),
                   case word[3] when 'expired_at' then now() end, case when word[1] in ('RESOLVED', 'DISCARDED') then now() end,
                   1, case :ledger when '' then now() - interval '10 years' else now() end, now(), '[]'
            from string_to_array(:deadLetter, ' ') word
            where :deadLetter <> '';

            insert into dead_letter_audit (operator, action, letter_id, count)
            select 'operator', 'DISCARD', id, 1
            from dead_letter
            where event_id = :id and state = 'DISCARDED' and :deadLetter !~ 'not audited';

            insert into delivery_report (id, message_id, kind, at, event_id)
            select :id, 'message', kind[1], now(), :id
            from regexp_matches(:others, 'delivery_report ([A-Z]+)') kind;

            insert into expected_event (event_id, order_id, occurred_at, type, status)
            select :id, :order, now(), :type, status[1]
            from regexp_matches(:others, 'expected_event ([A-Z]+)') status;

            with resent as (
                insert into resend (event_id, order_id, original_id, operator, reason, recipient)
                select gen_random_uuid(), :order, :id, 'operator', '', ''
                where :others ~ 'resend'
                returning event_id)
            insert into inbox (event_id, order_id, type, since, due_at, payload, headers)
            select event_id, :order, :type, now(), now(), '', '[]'
            from resent
            """)
        .param("id", email)
        .param("order", order)
        .param("type", type)
        .param("ledger", ledger)
        .param("inbox", inbox)
        .param("deadLetter", deadLetter)
        .param("others", others)
        .update();
  }

  @Override
  public String toString() {
    return name;
  }
}
