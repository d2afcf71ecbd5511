package id.kabar.benchmarks.payments;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class WarmUpTest {

  @ParameterizedTest
  @CsvSource({
    "300 300 300 300 300, false",
    "80 150 220 260 290 310, false",
    "80 150 220 290 310 250, false",
    "80 150 290 310 300 280 330 305, true"
  })
  void endsWhenTheRateHasStoppedGrowingDespiteNoise(String rates, boolean steady) {
    WarmUp warmUp = new WarmUp();
    Stream.of(rates.split(" ", -1)).map(Double::valueOf).forEach(warmUp::add);

    assertThat(warmUp.isSteady()).isEqualTo(steady);
  }
}
