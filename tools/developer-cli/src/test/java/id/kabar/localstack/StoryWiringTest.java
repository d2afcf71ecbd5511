package id.kabar.localstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoryWiringTest {

  private static final String LEVEL = "LOGGING_LEVEL_KABAR_STORY";

  @TempDir private Path folder;

  @Test
  void onlyAUsersStackLogsEachStep() {
    assertThat(wiring(Map.of())).containsEntry(LEVEL, "debug");
    assertThat(wiring(null)).doesNotContainKey(LEVEL);
  }

  @Test
  void usersLevelIsNotOverridden() {
    assertThat(wiring(Map.of(LEVEL, "info"))).doesNotContainKey(LEVEL);
    assertThat(wiring(Map.of("JAVA_TOOL_OPTIONS", "-Dlogging.level.kabar.story=off")))
        .doesNotContainKey(LEVEL);
  }

  private Map<String, String> wiring(@Nullable Map<String, String> user) {
    Blueprint blueprint = new Blueprint(LocalStack.at(folder, 0));
    blueprint.userEnvironment = user;
    return blueprint.environment(Service.OUTBOX_RELAY.number(1), List.of(9081));
  }
}
