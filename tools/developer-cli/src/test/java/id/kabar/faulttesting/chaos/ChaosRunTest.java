package id.kabar.faulttesting.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.faulttesting.chaos.Experiment.Options;
import id.kabar.faulttesting.history.Fact;
import id.kabar.faulttesting.history.Fact.Action;
import id.kabar.faulttesting.history.Fact.Disturbance;
import id.kabar.faulttesting.history.Fact.Operation;
import id.kabar.faulttesting.history.Fact.Outcome;
import id.kabar.localstack.LocalStack;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChaosRunTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void loadIsCompleteWithACommittedReportAndAnOrderThatWasPaidAfterItsShipment() {
    List<Fact> facts = new ArrayList<>();
    facts.add(new Fact.Report(Action.PLACE_AND_PAY, "row", 1, Instant.EPOCH, Outcome.OK));

    for (Action step : List.of(Action.PLACE_TO_PAY_LATER, Action.SHIP, Action.PAY)) {
      assertThat(ChaosRun.hasEveryFlow(facts)).isFalse();
      facts.add(
          new Operation(
              "c", step, "key", "order", 2, Instant.EPOCH, Instant.EPOCH, Outcome.OK, "200"));
    }

    assertThat(ChaosRun.hasEveryFlow(facts)).isTrue();
    assertThat(ChaosRun.hasEveryFlow(facts.subList(1, 4))).isFalse();
  }

  @Test
  void folderWithExistingDataIsLeftAlone(@TempDir Path folder) throws IOException {
    Path kept = Files.writeString(folder.resolve("kabar-stack"), "an existing stack");
    Options options = new Options(1, MINUTE, Set.of(), 1, 1);

    assertThatThrownBy(() -> new ChaosRun(LocalStack.at(folder, 0), options, _ -> {}).run())
        .isInstanceOf(ServerFailed.class)
        .hasMessageContainingAll(folder.toString(), "--data");
    assertThat(kept).exists();
  }

  @Test
  void runFailsUnlessAFaultWasInPlaceDuringARequest() {
    List<Fact> requests =
        List.of(
            new Operation(
                "customer",
                Action.PAY,
                "key",
                "order",
                1,
                Instant.ofEpochSecond(10),
                Instant.ofEpochSecond(12),
                Outcome.OK,
                "200"));

    assertThat(ChaosRun.requireFaultsUnderLoad(List.of(fault(1, 9), fault(11, 20)), requests))
        .isOne();
    assertThatThrownBy(
            () -> ChaosRun.requireFaultsUnderLoad(List.of(fault(1, 9), fault(13, 20)), requests))
        .hasMessageContaining("proves nothing");
    assertThatThrownBy(() -> ChaosRun.requireFaultsUnderLoad(List.of(), requests))
        .hasMessageContaining("proves nothing");
  }

  private static Disturbance fault(int from, int until) {
    return new Disturbance(
        "SIGKILL", Set.of(), Instant.ofEpochSecond(from), Instant.ofEpochSecond(until));
  }

  @Test
  void runThatBreaksNothingOrNeverEndsIsRejected() {
    assertThatThrownBy(() -> new Options(1, Duration.ZERO, Set.of(), 1, 1))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Options(1, Duration.ofDays(2), Set.of(), 1, 1))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Options(1, MINUTE, Set.of(), 0, 1))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
