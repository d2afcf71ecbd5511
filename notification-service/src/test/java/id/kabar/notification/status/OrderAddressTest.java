package id.kabar.notification.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.event.Addresses;
import id.kabar.notification.status.OrderRecords.Attempt;
import id.kabar.notification.store.Cause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OrderAddressTest {

  private static final UUID ID = UUID.randomUUID();

  /**
   * An attempt is "outcome:recipient:second", where ? is a recipient without a hash. The email was
   * created and first claimed at 0, and the address was corrected at 5.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sent:old:9                          | new@example.com       | FORMER
          sent:new:1                          | new@example.com       | CURRENT
          failed:old:1 sent:new:9             | new@example.com       | CURRENT
          unknown:old:1 sent:new:9            | new@example.com       | EITHER
          failed:old:1 unknown:new:7 reported | new@example.com       | CURRENT
          unknown:old:7 reported              | new@example.com       | FORMER
          failed:old:1 failed:new:7           | new@example.com       | CURRENT
          failed:old:7                        | new@example.com       | FORMER
          failed:old:1 waiting                | new@example.com       | CURRENT
          unknown:old:1 waiting               | new@example.com       | EITHER
          # Version 0.14.0, or a crash, has left a call without a hash.
          sent:?:1                            | new@example.com       | FORMER
          sent:?:9                            | new@example.com       | EITHER
          failed:old:1 sent:?:9               | new@example.com       | EITHER
          unknown:new:7 sent:?:9              | new@example.com       | CURRENT
          unknown:old:1 sent:?:9              | new@example.com       | EITHER
          failed:old:1 failed:?:7             | new@example.com       | EITHER
          unknown:?:1 sent:new:9              | new@example.com       | EITHER
          # Without the order's address, only the times remain.
          sent:old:1                          | erased@kabar.invalid  | FORMER
          failed:new:6 sent:new:9             | erased@kabar.invalid  | CURRENT
          failed:new:6 sent:new:9             | expired@kabar.invalid | CURRENT
          failed:new:6 sent:new:9             | ''                    | CURRENT
          """)
  void comparesTheDecisiveCallsWithTheCurrentAddress(
      String history, String current, Destination expected) {
    StoredEmail email = mock();
    when(email.eventId()).thenReturn(ID);
    when(email.createdAt()).thenReturn(at(0));
    when(email.receivedAt()).thenReturn(at(0));
    when(email.firstClaimedAt()).thenReturn(at(0));
    when(email.sentAt()).thenReturn(null);
    when(email.dueAt()).thenReturn(history.endsWith("waiting") ? at(9) : null);
    when(email.resentAt()).thenReturn(null);
    when(email.recipientHash()).thenReturn(null);
    when(email.outcomeUnknown()).thenReturn(history.matches("unknown.*waiting"));
    if (history.endsWith("reported")) {
      when(email.sentAt()).thenReturn(at(9));
    }
    List<Attempt> attempts = new ArrayList<>();
    for (String step : history.replaceFirst(" (waiting|reported)", "").split(" ", -1)) {
      String[] parts = step.split(":", -1);
      Short hash = parts[1].equals("?") ? null : (short) Addresses.hash(parts[1] + "@example.com");
      Instant time = at(Integer.parseInt(parts[2]));
      int number = attempts.size() + 1;
      when(email.attempts()).thenReturn(number);
      if (parts[0].equals("sent")) {
        when(email.sentAt()).thenReturn(time);
        when(email.recipientHash()).thenReturn(hash);
      } else {
        boolean unknown = parts[0].equals("unknown");
        attempts.add(
            new Attempt(ID, number, time, Cause.UNEXPECTED, null, "", "smtp", unknown, hash));
      }
    }
    var records =
        new OrderRecords(List.of(email), List.of(), attempts, List.of(), List.of(), List.of());

    assertThat(new OrderAddress(current, List.of(at(5))).destinationOf(email, records))
        .isEqualTo(expected);
  }

  @Test
  void storedHashIsTheSameForEverySpellingAndRelease() {
    assertThat(
            List.of(
                "ani@bücher.example",
                "ANI@BÜCHER.example",
                "Ani@xn--bcher-kva.example",
                "\"ani\"@bücher.example"))
        .map(Addresses::hash)
        .containsOnly("ani@xn--bcher-kva.example".hashCode());
  }

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }
}
