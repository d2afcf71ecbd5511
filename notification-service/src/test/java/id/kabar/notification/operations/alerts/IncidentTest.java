package id.kabar.notification.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentTest {

  private static final Instant START = Instant.parse("2026-12-24T10:00:00Z");
  private static final Duration DELAY = Duration.ofMinutes(2);

  /** One character per minute: the condition holds (X), does not (-), or is unknown (?). */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          a blip sends nothing;             -XX-XX-XX-------;        ''
          a lasting condition begins once;  -XXXXXXXXXXXXXXX;        begin@3
          it ends after five quiet minutes; XXX--------;             begin@2 end@8
          flapping is one incident;         XXX-XXX---XXX-----X------; begin@2 end@24
          it can begin again;               XXX------XXX;            begin@2 end@8 begin@11
          unknown does not begin it;        X?????????X-;            ''
          unknown does not end it;          XXX-?????????-X;         begin@2
          a short gap changes nothing;      X?X;                     begin@2
          """)
  void changesOnlyAfterAgreeingObservations(String name, String minutes, String expected) {
    Incident incident = new Incident(false, null, START, false);
    List<String> changes = new ArrayList<>();
    for (int minute = 0; minute < minutes.length(); minute++) {
      if (minutes.charAt(minute) == '?') {
        continue;
      }
      incident = incident.observe(minutes.charAt(minute) == 'X', at(minute));
      if (incident.isDueToChange(DELAY)) {
        incident = posted(incident.change());
        changes.add((incident.open() ? "begin@" : "end@") + minute);
      }
    }

    assertThat(String.join(" ", changes)).as(name).isEqualTo(expected);
  }

  @Test
  void doesNotEndBeforeItsBeginningWasPosted() {
    Incident incident = new Incident(false, START, START, false).change();
    for (int minute = 0; minute < 10; minute++) {
      incident = incident.observe(false, at(minute));
    }

    assertThat(incident.isDueToChange(DELAY)).isFalse();
    assertThat(posted(incident).isDueToChange(DELAY)).isTrue();
  }

  @Test
  void beginsAlthoughAnotherInstanceIsHealthy() {
    Incident incident = new Incident(false, null, START, false);
    for (int second = 0; second < 120; second += 15) {
      incident =
          incident
              .observe(true, START.plusSeconds(second))
              .observe(false, START.plusSeconds(second + 5));
    }

    assertThat(incident.observe(true, at(2)).isDueToChange(DELAY)).isTrue();
  }

  private static Instant at(int minute) {
    return START.plus(Duration.ofMinutes(minute));
  }

  private static Incident posted(Incident incident) {
    return new Incident(incident.open(), incident.differsSince(), incident.observedAt(), false);
  }
}
