package id.kabar.localstack;

import static id.kabar.localstack.PortOffsets.portsAt;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PortOffsetsTest {

  @ParameterizedTest
  @ValueSource(ints = {0, 700, 1_000, 1_900, 2_000, 3_000, 40_000})
  void sharesNoPortWithTheGivenStackOrTheDefaultOne(int given) {
    int suggested = PortOffsets.beside(given, _ -> true).orElseThrow();

    assertThat(portsAt(suggested))
        .doesNotContainAnyElementsOf(portsAt(given))
        .doesNotContainAnyElementsOf(portsAt(0));
  }

  @Test
  void suggestedStacksShareNoPortWithEachOther() {
    Set<Integer> used = new HashSet<>(portsAt(0));
    for (int stack = 2; stack <= 20; stack++) {
      int suggested = PortOffsets.beside(0, port -> !used.contains(port)).orElseThrow();

      assertThat(suggested).isEqualTo(2_000 * stack);
      used.addAll(portsAt(suggested));
    }
    assertThat(PortOffsets.beside(0, port -> !used.contains(port))).isEmpty();
  }

  @Test
  void skipsAnOffsetWhosePortIsInUse() {
    assertThat(PortOffsets.beside(0, port -> port != 12_080)).hasValue(6_000);
  }

  /** The other bad ports of the Fetch standard are below 6698. */
  @ParameterizedTest
  @ValueSource(ints = {0, 700, 2_000, 4_000, 40_000})
  void suggestsNoPortThatBrowsersBlock(int given) {
    int suggested = PortOffsets.beside(given, _ -> true).orElseThrow();

    assertThat(portsAt(suggested)).doesNotContain(10_080).allMatch(port -> port > 6_697);
  }
}
