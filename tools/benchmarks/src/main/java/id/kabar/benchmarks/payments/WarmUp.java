package id.kabar.benchmarks.payments;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Decides from successive rates when the JIT compilers have stopped making a difference. */
final class WarmUp {

  /** Rates are noisy, so groups of this many are compared. */
  private static final int GROUP = 3;

  private static final double TOLERATED_GROWTH = 1.05;

  private final List<Double> rates = new ArrayList<>();

  void add(double rate) {
    rates.add(rate);
  }

  boolean isSteady() {
    return growth().stream().anyMatch(growth -> growth <= TOLERATED_GROWTH);
  }

  /** The latest group of rates divided by the one before; empty until there are two. */
  OptionalDouble growth() {
    int count = rates.size();
    return count < 2 * GROUP
        ? OptionalDouble.empty()
        : OptionalDouble.of(sumFrom(count - GROUP) / sumFrom(count - 2 * GROUP));
  }

  private double sumFrom(int first) {
    return rates.subList(first, first + GROUP).stream().mapToDouble(Double::doubleValue).sum();
  }

  @Override
  public String toString() {
    return rates.stream().map(Math::round).toList().toString();
  }
}
