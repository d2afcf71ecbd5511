package id.kabar.notification.operations.support;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.status.Delay;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.EmailState;
import id.kabar.notification.status.OrderRecords;
import id.kabar.notification.status.Progress;
import id.kabar.notification.status.Situation;
import id.kabar.notification.status.StoredEmail;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

class AdviceTest {

  private static final UUID ID = UUID.randomUUID();
  private static final Instant AT = Instant.parse("2026-12-20T05:00:00Z");
  private static final String ONE_PLAIN_SENTENCE =
      "(?i)(?!.*(kafka|offset|dead letter|replay|ledger))[^.\\d]+\\.";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DEAD_LETTER | PROVIDER_UNAVAILABLE | down              | retried      | WAITING         | automatically       | []
          DEAD_LETTER | PROVIDER_UNAVAILABLE | down              | none         | FAILED          | unavailable for too | [SEND_AGAIN]
          DEAD_LETTER | PROVIDER_UNAVAILABLE | down              | unknown      | OUTCOME_UNKNOWN | may have arrived    | [CONFIRM_ARRIVED, SEND_AGAIN]
          DEAD_LETTER | REJECTED             | 5.1.1             | unknown      | OUTCOME_UNKNOWN | may have arrived    | [CONFIRM_ARRIVED, SEND_AGAIN]
          DEAD_LETTER | OUTCOME_UNKNOWN      | lost              | expired      | OUTCOME_UNKNOWN | may have arrived    | [CONFIRM_ARRIVED]
          DEAD_LETTER | OUTCOME_UNKNOWN      | lost              | unavailable  | OUTCOME_UNKNOWN | may have arrived    | [CONFIRM_ARRIVED]
          DEAD_LETTER | UNEXPECTED           | reworded          | template     | FAILED          | template has an err | [SEND_AGAIN]
          DEAD_LETTER | UNEXPECTED           | user unknown      | none         | FAILED          | an operator         | [SEND_AGAIN]
          DEAD_LETTER | POISON               | expired           | expired      | FAILED          | data has expired    | []
          DEAD_LETTER | REJECTED             | rejected as spam  | none         | BLOCKED         | spam                | [SEND_AGAIN, CORRECT_ADDRESS, MARK_HANDLED]
          DEAD_LETTER | REJECTED             | HTTP 422          | none         | UNDELIVERED     | rejected it         | [SEND_AGAIN, CORRECT_ADDRESS, MARK_HANDLED]
          DEAD_LETTER | REJECTED             | HTTP 422          | copy         | UNDELIVERED     | rejected it         | [SEND_AGAIN]
          DEAD_LETTER | REJECTED             | 5.1.1             | erased       | ADDRESS_UNKNOWN | was erased          | [MARK_HANDLED]
          DEAD_LETTER | POISON               | expired           | old customer | FAILED          | customer's data has | []
          DEAD_LETTER | UNEXPECTED           | in doubt          | old customer | ADDRESS_IN_DOUBT | customer's data has | []
          BOUNCED     | BOUNCED              | 5.1.1             | old customer | ADDRESS_UNKNOWN | customer's data has | [MARK_HANDLED]
          DELIVERED   |                      |                   | old customer | DELIVERED       | delivered           | []
          BOUNCED     | BOUNCED              | 5.1.1             | copy         | ADDRESS_UNKNOWN | copy                | []
          BOUNCED     | BOUNCED              | Permanent General | none         | BOUNCED         | may be wrong        | [CORRECT_ADDRESS, SEND_AGAIN, MARK_HANDLED]
          BOUNCED     | BOUNCED              | UnsubscribedRecipient | private      | UNSUBSCRIBED    | has unsubscribed    | [MARK_HANDLED]
          DEAD_LETTER | NOT_SENT_BY_PROVIDER | Unsubscribed Address | none         | UNSUBSCRIBED    | has unsubscribed    | [MARK_HANDLED]
          BOUNCED     | BOUNCED              | 5.7.515           | none         | BLOCKED         | SPF, DKIM and DMARC | [SEND_AGAIN, MARK_HANDLED]
          DEAD_LETTER | CREDENTIALS_REFUSED  | 5.7.26            | none         | FAILED          | SPF, DKIM and DMARC | [SEND_AGAIN]
          DEAD_LETTER | REJECTED             | 5.2.1             | none         | BOUNCED         | may be wrong        | [CORRECT_ADDRESS, SEND_AGAIN, MARK_HANDLED]
          BOUNCED     | BOUNCED              | Suppressed        | none         | SUPPRESSED      | suppression list    | [CORRECT_ADDRESS, SEND_AGAIN, MARK_HANDLED]
          BOUNCED     | BOUNCED              | 5.1.1             | private      | ADDRESS_UNKNOWN | in the shop         | [MARK_HANDLED, SEND_AGAIN]
          DEAD_LETTER | REJECTED             | 5.2.2             | private      | MAILBOX_FULL    | is full             | [SEND_AGAIN, MARK_HANDLED]
          BOUNCED     | BOUNCED              | 5.1.1             | unavailable  | ADDRESS_UNKNOWN | does not exist      | []
          DEAD_LETTER | REJECTED             | 5.1.1             | forced       | ADDRESS_UNKNOWN | does not exist      | [CORRECT_ADDRESS]
          BOUNCED     | BOUNCED              | 5.2.2             | forced       | MAILBOX_FULL    | another copy        | [SEND_AGAIN]
          BOUNCED     | BOUNCED              | 5.2.2             | restored     | MAILBOX_FULL    | another copy        | [SEND_AGAIN, MARK_HANDLED]
          BOUNCED     | BOUNCED              | 5.1.1             | forced private | ADDRESS_UNKNOWN | another copy      | [SEND_AGAIN]
          BOUNCED     |                      |                   | none         | DISCARDED       | an operator decided | [SEND_AGAIN]
          DISCARDED   |                      |                   | unknown      | DISCARDED       | may have arrived    | []
          WAITING     |                      |                   | shared       | WAITING         | several recipients  | [CORRECT_ADDRESS]
          WAITING     |                      |                   | unknown      | WAITING         | may have arrived    | []
          DELIVERED   |                      |                   | none         | DELIVERED       | delivered           | [SEND_AGAIN]
          DELIVERED   |                      |                   | complaint    | COMPLAINED      | as spam             | []
          SENT        |                      |                   | copy         | SENT            | accepted            | []
          SENT        |                      |                   | delay        | SENT            | keeps trying        | [SEND_AGAIN]
          SENT        |                      |                   | DELAYED      | SENT            | may have arrived    | [SEND_AGAIN]
          SENT        |                      |                   | FORWARDED    | SENT            | may have arrived    | [SEND_AGAIN]
          SENT        |                      |                   | no reports   | SENT            | would not be shown  | [SEND_AGAIN]
          DELIVERED   |                      |                   | delay        | DELIVERED       | was delivered       | [SEND_AGAIN]
          ERASED      |                      |                   | none         | ERASED          | erased              | []
          PRUNED      |                      |                   | none         | PRUNED          | too old             | [SEND_AGAIN]
          PRUNED      |                      |                   | unknown      | PRUNED          | may have arrived    | [SEND_AGAIN]
          """)
  void givesOneSentenceAndOnlyActionsThatCanWork(
      EmailState state,
      @Nullable Cause cause,
      @Nullable String detail,
      String circumstance,
      Situation situation,
      String words,
      String actions) {
    EmailFacts email = email(state, cause, String.valueOf(detail), circumstance);

    Advice advice = Advice.of(email, false, !circumstance.equals("no reports"));

    assertThat(email.situation()).isEqualTo(situation);
    assertThat(advice.summary()).contains(words).matches(ONE_PLAIN_SENTENCE);
    assertThat(advice.actions()).hasToString(actions);
  }

  @ParameterizedTest
  @EnumSource
  void everyDelayIsOnePlainSentence(Delay delay) {
    assertThat(Waits.sentence(delay)).matches(ONE_PLAIN_SENTENCE);
  }

  private static EmailFacts email(
      EmailState state, @Nullable Cause cause, String detail, String circumstance) {
    boolean retried = circumstance.equals("retried");
    var stored =
        new StoredEmail(
            ID,
            EventTypes.RECEIPT,
            circumstance.equals("copy") ? UUID.randomUUID() : null,
            AT,
            null,
            null,
            null,
            AT,
            null,
            null,
            false,
            false,
            null,
            state == EmailState.BOUNCED ? AT : null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            false,
            circumstance.equals("unknown"),
            circumstance.startsWith("forced"),
            circumstance.equals("restored"),
            0,
            null,
            null,
            false,
            circumstance.equals("shared"),
            false);
    List<DeadLetter> deadLetters =
        cause == null
            ? List.of()
            : List.of(
                new DeadLetter(
                    1,
                    ID,
                    ID,
                    cause,
                    detail,
                    DeadLetter.State.OPEN,
                    1,
                    0,
                    0,
                    AT,
                    AT,
                    false,
                    retried,
                    null,
                    null,
                    "[]",
                    null,
                    null,
                    0,
                    0,
                    null,
                    circumstance.equals("template")
                        ? FailureReason.TEMPLATE_FAILED
                        : detail.equals("in doubt") ? FailureReason.ADDRESS_IN_DOUBT : null,
                    retried ? NextActor.KABAR : NextActor.PERSON));
    List<OrderRecords.Report> reports =
        Stream.ofNullable(
                Map.of(
                        "complaint",
                        "COMPLAINED",
                        "delay",
                        "DELAYED",
                        "DELAYED",
                        "DELAYED",
                        "FORWARDED",
                        "ACCEPTED")
                    .get(circumstance))
            .map(
                kind ->
                    new OrderRecords.Report(
                        "mailbox:" + circumstance + ":1", ID, AT, kind, null, AT, false, false))
            .toList();
    var data =
        JsonMapper.shared()
            .createObjectNode()
            .put(
                "customerEmail",
                circumstance.equals("erased") ? Recipient.ERASED : "ani@example.com")
            .put("dataExpired", circumstance.equals("expired"));
    if (circumstance.equals("old customer")) {
      data.put("customerEmail", "expired@kabar.invalid")
          .put("dataExpired", true)
          .put("dataExpiredAt", AT.toString());
    }
    if (circumstance.endsWith("private")) {
      data.put("emailId", ID.toString())
          .put("kind", "message")
          .put("messageBytes", 9)
          .put("private", true);
    }
    return new EmailFacts(
        new Progress(
            state,
            AT,
            retried || state == EmailState.WAITING ? Delay.NEXT_ATTEMPT : null,
            null,
            null),
        stored,
        circumstance.equals("unavailable")
            ? null
            : new OrderEvent(ID, EventTypes.RECEIPT, AT, "PUBLISHED", null, null, data),
        List.of(),
        new OrderRecords(List.of(stored), deadLetters, List.of(), List.of(), reports, List.of()),
        OrderActivity.NONE,
        AT);
  }
}
