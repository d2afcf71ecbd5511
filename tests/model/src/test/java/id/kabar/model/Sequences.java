package id.kabar.model;

import static java.util.stream.Collectors.joining;

import id.kabar.model.Action.Theme;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Generates sequences of steps, and shortens a failing one. */
final class Sequences {

  private static final int LENGTH = 40;
  private static final int MAX_ATTEMPTS = 100;
  private static final List<Theme> THEMES =
      List.copyOf(EnumSet.complementOf(EnumSet.of(Theme.ALWAYS)));

  private Sequences() {}

  /**
   * A seed selects one or two themes and only a few other actions, so that the steps that a fault
   * needs meet often. Any 100 consecutive seeds cover every pair of themes.
   */
  static List<Step> random(long seed) {
    var random = new SplittableRandom(seed);
    Set<Theme> themes =
        EnumSet.of(
            Theme.ALWAYS,
            THEMES.get((int) (seed % THEMES.size())),
            THEMES.get((int) (seed / THEMES.size() % THEMES.size())));
    List<Action> pool =
        Stream.of(Action.values())
            .filter(action -> themes.contains(action.theme) || random.nextInt(8) == 0)
            .flatMap(action -> Collections.nCopies(action.weight, action).stream())
            .toList();
    return Stream.generate(() -> new Step(pool.get(random.nextInt(pool.size())), random.nextInt(3)))
        .limit(LENGTH)
        .toList();
  }

  static List<Step> parse(String steps) {
    return Stream.of(steps.strip().split("\\s+")).map(Step::parse).toList();
  }

  static String format(List<Step> steps) {
    return steps.stream().map(Step::toString).collect(joining(" "));
  }

  /** Removes the steps that the failure does not need, in a bounded number of attempts. */
  static List<Step> shorten(List<Step> failing, Predicate<List<Step>> fails) {
    List<Step> shortest = failing;
    int attempts = 0;
    for (int size = failing.size() / 2; size > 0; ) {
      int before = shortest.size();
      for (int end = before; end >= size && attempts++ < MAX_ATTEMPTS; end -= size) {
        List<Step> without = new ArrayList<>(shortest);
        without.subList(end - size, end).clear();
        if (fails.test(without)) {
          shortest = without;
        }
      }
      size = size == 1 && shortest.size() < before ? 1 : size / 2;
    }
    return shortest;
  }
}
