package id.kabar.notification.operations.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.status.OrderRecords;
import id.kabar.notification.store.Cause;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimelineTest {

  private static final Instant FAILED_AT = Instant.parse("2026-12-24T10:00:00Z");

  private final OrderRecords records = mock();

  @ParameterizedTest
  @CsvSource({
    "KABAR, Set aside for a later attempt",
    "NOBODY, Set aside",
    "PERSON, Kabar stopped trying"
  })
  void saysThatKabarStoppedOnlyWhileAPersonMustAct(NextActor next, String step) {
    DeadLetter deadLetter = mock();
    when(deadLetter.cause()).thenReturn(Cause.PROVIDER_UNAVAILABLE);
    when(deadLetter.nextActor()).thenReturn(next);
    when(deadLetter.lastFailedAt()).thenReturn(FAILED_AT);
    when(records.deadLetters()).thenReturn(List.of(deadLetter));

    assertThat(plainSteps()).containsExactly(step);
  }

  @ParameterizedTest
  @CsvSource({"REJECTED", "CREDENTIALS_REFUSED"})
  void wordsARefusalAlikeWhetherOrNotItSuspendedSending(Cause cause) {
    var attempt =
        new OrderRecords.Attempt(
            UUID.randomUUID(), 1, FAILED_AT, cause, null, "SMTP 550 No", "smtp", false, null);
    when(records.attempts()).thenReturn(List.of(attempt));

    assertThat(plainSteps()).containsExactly("An attempt to send it failed");
  }

  private Stream<String> plainSteps() {
    return Timeline.of(null, OrderActivity.NONE, records, mock(EmailOrigins.class), List.of(), true)
        .stream()
        .map(Step::plain);
  }
}
