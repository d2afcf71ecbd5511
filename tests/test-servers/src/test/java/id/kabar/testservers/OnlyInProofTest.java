package id.kabar.testservers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

class OnlyInProofTest {

  @ParameterizedTest
  @CsvSource({"false, , 0", "false, brokers, 0", "true, , 1", "true, brokers, 1", "true, carts, 0"})
  void runsOnlyInItsOwnProof(String prove, @Nullable String name, long started) {
    TestExecutionSummary summary = run(Example.class, prove, name);

    assertThat(summary.getTestsFoundCount()).isOne();
    assertThat(summary.getTestsStartedCount()).isEqualTo(started);
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 3"})
  void exceptedMethodAlsoRunsOutsideTheProof(String prove, long started) {
    assertThat(run(WithException.class, prove, "brokers").getTestsStartedCount())
        .isEqualTo(started);
  }

  @Test
  void exceptionOfAnUnknownMethodFails() {
    assertThat(run(WithTypo.class, "false", null).getFailures())
        .singleElement()
        .satisfies(
            failure -> assertThat(failure.getException()).hasStackTraceContaining("[frist]"));
  }

  private static TestExecutionSummary run(Class<?> test, String prove, @Nullable String name) {
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectClass(test))
            .enableImplicitConfigurationParameters(false)
            .configurationParameter("kabar.prove", prove)
            .configurationParameters(name == null ? Map.of() : Map.of("kabar.prove.name", name));
    var listener = new SummaryGeneratingListener();

    LauncherFactory.create(
            LauncherConfig.builder()
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .build())
        .execute(request.build(), listener);
    return listener.getSummary();
  }

  /** An input of the tests above. Maven does not run static nested classes. */
  static class Example {

    @Test
    @OnlyInProof(name = "brokers")
    void marked() {}
  }

  abstract static class Contract {

    @Test
    void first() {}

    @Test
    void second() {}

    @Test
    void third() {}
  }

  @OnlyInProof(name = "brokers", except = "first")
  static class WithException extends Contract {}

  @OnlyInProof(name = "brokers", except = "frist")
  static class WithTypo extends Contract {}
}
