package id.kabar.localstack.history;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * What the check found; as text, the figures and of each kind of violation the shortest story.
 *
 * @param run what was done meanwhile, in numbers; empty where nobody wrote it down
 */
public record Verdict(String run, Figures figures, List<Violation> violations) {

  /**
   * One broken promise.
   *
   * @param subject the id of the order or event it happened to
   * @param sentence what is wrong with it
   * @param story everything known about that order, in the order in which news travels
   */
  public record Violation(Kind kind, String subject, String sentence, List<Fact> story) {}

  public boolean isClean() {
    return violations.isEmpty();
  }

  /** Whether it is clean and nothing is on its way any more. */
  public boolean isSettled() {
    return isClean() && isAtRest();
  }

  /** Whether nothing is on its way any more, in whatever state it came to its end. */
  public boolean isAtRest() {
    return figures.pending() == 0 && figures.sending() == 0 && figures.unpublished() == 0;
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(run).append("History check: ");
    text.append(isClean() ? "clean" : violations.size() + " violations").append('\n');
    text.append(figures.toString().indent(2));
    violations.stream()
        .collect(groupingBy(Violation::kind, TreeMap::new, toList()))
        .forEach((kind, all) -> text.append(summary(kind, all)));
    return text.toString();
  }

  private static String summary(Kind kind, List<Violation> all) {
    Violation one = Collections.min(all, Comparator.comparingInt(each -> each.story().size()));
    StringBuilder text =
        new StringBuilder(
            """
              %s (%s) × %s: %s
                for instance %s: %s
            """
                .formatted(
                    kind, kind.promise, all.size(), kind.meaning, one.subject(), one.sentence()));
    one.story().forEach(fact -> text.append("      ").append(History.line(fact)).append('\n'));
    return text.toString();
  }

  /** The ways a history can be wrong, each with the promise it breaks. */
  public enum Kind {
    LOST("K-1", "a committed payment's event is not where it must be"),
    GHOST("K-2", "something speaks of a payment that was never committed"),
    SEVERAL_EVENTS("K-2", "one payment has more than one event"),
    ALTERED("K-1", "a record differs from the event in the database"),
    MISROUTED("K-1", "a record is in a foreign topic or under a foreign key"),
    OUT_OF_ORDER("K-6", "events of one order are out of the order of their commits"),
    MAILED_TWICE("K-3", "the provider accepted more than one email for a payment"),
    VANISHED("K-5", "neither mailed, nor dead-lettered, nor still on its way"),
    REPLAY_WITHOUT_END("K-5", "a dead letter was sent again, and nothing came of it"),
    HELD("K-4", "a record held its partition beyond its bound"),
    UNSETTLED("K-1", "after everything was healed, news did not arrive"),
    REPEATED("K-3", "an event was published twice though nobody was disturbed"),
    UNFINISHED("K-3", "a consumer has claimed an event, and nobody will finish it"),
    NO_CAUSE("K-5", "a dead letter does not say why");

    private final String promise;
    private final String meaning;

    Kind(String promise, String meaning) {
      this.promise = promise;
      this.meaning = meaning;
    }
  }
}
