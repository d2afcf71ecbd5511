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

class OnlyInProofTest {

  @ParameterizedTest
  @CsvSource({"false, , 0", "false, brokers, 0", "true, , 1", "true, brokers, 1", "true, carts, 0"})
  void runsOnlyInItsOwnProof(String prove, @Nullable String name, long started) {
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectClass(Example.class))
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

    assertThat(listener.getSummary().getTestsFoundCount()).isOne();
    assertThat(listener.getSummary().getTestsStartedCount()).isEqualTo(started);
  }

  /** The input of the test above. Maven does not run static nested classes. */
  static class Example {

    @Test
    @OnlyInProof(name = "brokers")
    void marked() {}
  }
}
