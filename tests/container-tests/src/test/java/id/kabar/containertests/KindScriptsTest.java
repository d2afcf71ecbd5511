package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import id.kabar.containertests.SimulatedCluster.State;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What up.sh, down.sh and the chaos scripts do to a simulated kind cluster. */
@Tag("slow")
class KindScriptsTest {

  private static final String UP = "k8s/kind/up.sh";
  private static final String CHAOS = "on=kind heal=; . chaos/lib.sh; ";

  @TempDir private static Path shared;

  private SimulatedCluster cluster;

  @BeforeEach
  void createSimulation(@TempDir Path folder) throws IOException {
    cluster = new SimulatedCluster(folder, shared);
  }

  @Test
  void upWaitsUntilEveryWorkloadRunsTheCurrentSources() {
    assertThat(succeeded(UP))
        .contains(
            "localhost:8080/orders",
            "localhost:9082/ (user operator, password operator)",
            "k8s/kind/down.sh")
        .doesNotContain("port-forward");

    assertAllRun("first");
  }

  @Test
  void secondUpDeploysChangedSourcesToTheSameCluster() {
    succeeded(UP);
    cluster.changeSources("second");

    succeeded(UP);

    assertAllRun("second");
  }

  @Test
  void upPrintsTheForwardForAClusterWithoutTheSupportPagesPort() {
    succeeded(UP);
    cluster.removePortMappings();

    assertThat(succeeded(UP)).contains("port-forward service/notification-service 9082");
  }

  @Test
  void upNamesWhatIsMissing() throws IOException {
    cluster.stopDocker();
    assertThat(failed(UP)).startsWith("up.sh: cannot connect to Docker");

    cluster.uninstall("kind");
    assertThat(failed(UP)).startsWith("up.sh: kind is not installed");
  }

  @Test
  void upShowsTheEventsOfAPodThatIsNotReady() {
    cluster.exhaustNode();

    assertThat(failed(UP))
        .contains("Pending", "Insufficient cpu")
        .containsPattern("up.sh: statefulset/\\S+ is not ready");
  }

  @Test
  void proofRemovesOnlyItsOwnCluster() {
    try (var _ = new KindCluster(cluster.shell())) {
      succeeded(UP);

      assertThatIllegalStateException()
          .isThrownBy(() -> new KindCluster(cluster.shell()))
          .withMessageContaining("k8s/kind/down.sh");
      assertThat(cluster.exists()).isTrue();
    }

    assertThat(cluster.exists()).isFalse();
  }

  @Test
  void downRemovesTheCluster() {
    succeeded(UP);

    succeeded("k8s/kind/down.sh");

    assertThat(cluster.exists()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"outbox-relay", "orders-db"})
  void oneContainerCrashesOnItsNodeAndIsRestarted(String service) {
    cluster.addWorkers();
    succeeded(UP);
    State before = cluster.stateOf(service);

    assertThat(chaos("kill_one " + service + "; healed")).contains("(exit code 137)");

    assertThat(cluster.stateOf(service))
        .isEqualTo(new State(before.replicas(), before.build(), true, 0, List.of("SIGKILL")));
  }

  @Test
  void killFailsUnlessTheSignalCrashedARunningProcess() {
    succeeded(UP);
    cluster.exitBeforeSignal();

    assertThat(failed(CHAOS + "kill_one kafka")).contains("ended with exit code 1,");
    assertThat(failed(CHAOS + "k scale statefulset/kafka --replicas 0; kill_one kafka"))
        .contains("kafka has no ready pod");
  }

  @Test
  void guideKillsOneRelay() {
    succeeded(UP);

    succeeded(Checkout.lineOf("docs/reference/containers.md", "docker exec kabar-control-plane"));

    assertThat(cluster.stateOf("outbox-relay").ends()).containsExactly("SIGKILL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"kafka", "email-stub", "notification-service"})
  void serviceCrashesAndStaysDownUntilItIsHealed(String service) {
    succeeded(UP);

    String heal = healAfter("kill_one " + service);
    assertThat(cluster.stateOf(service))
        .isEqualTo(new State(0, null, false, 0, List.of("SIGKILL")));

    chaos(heal);
    assertThat(cluster.stateOf(service).ready()).isTrue();
  }

  @Test
  void killedRelayStaysDownWhileTheOtherKeepsRunning() {
    succeeded(UP);

    chaos("kill_one outbox-relay");

    assertThat(cluster.stateOf("outbox-relay"))
        .isEqualTo(new State(1, "first", false, 0, List.of("SIGKILL")));
  }

  @Test
  void frozenRelayIsUnavailableOnlyUntilTheKubeletRestartsIt() {
    succeeded(UP);

    assertThat(
            failed(
                CHAOS
                    + "freeze_one outbox-relay; still_unavailable; echo frozen >&2; kubelet; still_unavailable"))
        .containsSubsequence("frozen", "the kubelet has restarted outbox-relay");
  }

  @Test
  void relayStaysFrozenUntilItIsHealed() {
    cluster.addWorkers();
    succeeded(UP);

    String heal = healAfter("freeze_one outbox-relay");
    assertThat(cluster.stateOf("outbox-relay").frozen()).isOne();

    assertThat(chaos(heal)).contains("Resumed");
    assertThat(cluster.stateOf("outbox-relay"))
        .isEqualTo(new State(2, "first", true, 0, List.of()));
  }

  @Test
  void healingAcceptsThatTheKubeletRestartedTheFrozenRelay() {
    succeeded(UP);
    String heal = healAfter("freeze_one outbox-relay");
    cluster.failLivenessProbes();

    assertThat(chaos(heal)).contains("nothing to resume");

    assertThat(cluster.stateOf("outbox-relay"))
        .isEqualTo(new State(2, "first", true, 0, List.of("liveness")));
  }

  @Test
  void interruptedExperimentRevertsItsFault() {
    succeeded(UP);

    Programs.Result run =
        cluster.run(
            "on=kind heal= began=0 load=; . chaos/lib.sh; trap finish EXIT; trap 'exit 143' TERM;"
                + " freeze_one outbox-relay; kill -TERM $$; pay");

    assertThat(run.code()).as(run.text()).isEqualTo(143);
    assertThat(run.output()).contains("STOPPED");
    assertThat(cluster.stateOf("outbox-relay").frozen()).isZero();
  }

  private void assertAllRun(String sources) {
    assertThat(cluster.workloads())
        .hasSizeGreaterThan(4)
        .allSatisfy(
            workload ->
                assertThat(cluster.stateOf(workload.name()))
                    .as(workload.name())
                    .extracting(State::build, State::ready)
                    .containsExactly(
                        workload.image().startsWith("kabar/") ? sources : "public", true));
  }

  private String chaos(String steps) {
    return succeeded(CHAOS + steps);
  }

  /** Runs the steps and returns those that revert them. */
  private String healAfter(String steps) {
    return chaos("{ %s; } >&2; echo \"$heal\"".formatted(steps));
  }

  private String succeeded(String command) {
    Programs.Result result = cluster.run(command);
    assertThat(result.code()).as(result.text()).isZero();
    return result.output();
  }

  private String failed(String command) {
    Programs.Result result = cluster.run(command);
    assertThat(result.code()).as(result.text()).isEqualTo(1);
    return result.errors();
  }
}
