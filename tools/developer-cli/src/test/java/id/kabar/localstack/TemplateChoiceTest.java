package id.kabar.localstack;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.command.LocalCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemplateChoiceTest {

  private static final String DEFAULT = Checkout.find().root().resolve("templates").toString();

  @TempDir private Path folder;
  private LocalStack stack;

  @BeforeEach
  void createStack() {
    stack = LocalStack.at(folder.resolve("data"), 0);
    stack.folder().claim();
  }

  @Test
  void defaultIsBesideTheComposeFile() {
    assertThat(afterUp(Map.of("EMAIL_TEMPLATES", " "))).isEqualTo(DEFAULT);
    assertThat(stack.folder().templates()).contains(Path.of(DEFAULT));
  }

  @Test
  void usersRelativeFolderIsKeptUntilTheNextUp() {
    String own = Path.of("own").toAbsolutePath().toString();

    assertThat(afterUp(Map.of("EMAIL_TEMPLATES", "./own"))).isEqualTo(own);
    assertThat(afterStart(Map.of())).isEqualTo(own);
    assertThat(afterUp(Map.of())).isEqualTo(DEFAULT);
  }

  @Test
  void usersFileIsNotOverridden() throws IOException {
    Path file = Files.writeString(folder.resolve("own.yaml"), "email:\n  templates: /srv/emails");

    assertThat(afterUp(Map.of("SPRING_CONFIG_IMPORT", "file:" + file))).isNull();
    assertThat(stack.folder().templates()).isEmpty();
  }

  @Test
  void commandsKnowWhetherANewStackWillWatchAFolder() throws IOException {
    Path file = Files.writeString(folder.resolve("own.yaml"), "email:\n  templates: /srv/emails");
    Map<String, String> user = new HashMap<>(Map.of("KABAR_DATA", stack.home().toString()));
    assertThat(new LocalCli(user).watchesTemplateFolder()).isTrue();

    user.put("SPRING_CONFIG_IMPORT", "file:" + file);
    assertThat(new LocalCli(user).watchesTemplateFolder()).isFalse();

    user.put("EMAIL_TEMPLATES", "own");
    assertThat(new LocalCli(user).watchesTemplateFolder()).isTrue();
  }

  @Test
  void stackOfATestHasNoTemplateFolder() {
    assertThat(afterStart(null)).isNullOrEmpty();
    assertThat(afterStart(Map.of())).isNull();
  }

  private @Nullable String afterUp(Map<String, String> user) {
    new TemplateChoice(stack.folder(), user).reset();
    return afterStart(user);
  }

  private @Nullable String afterStart(@Nullable Map<String, String> user) {
    Blueprint blueprint = new Blueprint(stack);
    blueprint.userEnvironment = user;
    return blueprint
        .environment(Service.NOTIFICATION_SERVICE.number(1), List.of(9082))
        .get("EMAIL_TEMPLATES");
  }
}
