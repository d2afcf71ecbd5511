package id.kabar.notification.recovery.redelivery;

import java.util.Locale;

/** What has become of a dead letter of a replay job. Each has exactly one outcome. */
public enum ReplayOutcome {
  SENT("sent"),
  BEING_SENT("being sent"),
  FAILED_AGAIN("failed again"),
  REPLAYED_AGAIN("replayed again later"),
  DISCARDED("discarded"),
  REPLACED("replaced by a new email"),
  UNREADABLE("still unreadable"),
  SKIPPED("skipped"),
  WAITING("waiting"),
  LEFT_OPEN("left open");

  private final String words;

  ReplayOutcome(String words) {
    this.words = words;
  }

  String describe(int count) {
    return String.format(Locale.ROOT, "%,d %s", count, words);
  }
}
