package id.kabar.localstack;

import static id.kabar.localstack.Service.NOTIFICATION_SERVICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExternalProviderTest {

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      EMAIL_URL,               https://mail.example.com,          true
      EMAIL_URL,               http://email-stub:8089,            false
      EMAIL_URL,               ' ',                               false
      EMAIL_PROVIDER,          resend,                            true
      EMAIL_PROVIDER,          http,                              false
      EMAIL_FALLBACK_PROVIDER, ses,                               true
      SPRING_MAIL_HOST,        smtp.example.com,                  true
      EMAIL_TEMPLATES,         /srv/templates,                    false
      SPRING_APPLICATION_JSON, {"email":{"provider":"postmark"}}, true
      JAVA_TOOL_OPTIONS,       -Demail.provider=smtp,             true
      JAVA_TOOL_OPTIONS,       -Xmx1g,                            false
      SPRING_CONFIG_IMPORT,    configtree:settings/,              true
      """)
  void detectsVariablesThatSelectAProvider(String name, String value, boolean selects) {
    assertThat(ExternalProvider.find(Map.of(name, value), folder))
        .isEqualTo(selects ? Optional.of(name) : Optional.empty());
  }

  @Test
  void detectsAConfigurationFileInTheWorkingDirectory() throws IOException {
    Path file =
        Files.writeString(folder.resolve("application.yaml"), "email:\n  provider: resend\n");

    assertThat(ExternalProvider.find(Map.of(), folder)).contains(file.toString());
  }

  @Test
  void webhookPortFollowsThePortOffsetAndIsNotSharedByInstances() {
    Blueprint blueprint = new Blueprint(LocalStack.at(folder, 3000));

    assertThat(blueprint.environment(new InstanceName(NOTIFICATION_SERVICE, 1), List.of(12082)))
        .containsEntry("EMAIL_WEBHOOKS_PORT", "12083");
    assertThat(blueprint.environment(new InstanceName(NOTIFICATION_SERVICE, 2), List.of(12282)))
        .containsEntry("EMAIL_WEBHOOKS_PORT", "0");
  }

  @Test
  void stackKeepsTheUsersUrlAndDoesNotSilentlyReturnToTheStub() {
    Blueprint blueprint = new Blueprint(LocalStack.at(folder, 0));
    blueprint.userEnvironment = Map.of();
    assertThat(blueprint.provider()).containsEntry("EMAIL_URL", "http://localhost:8089");

    blueprint.userEnvironment = Map.of("EMAIL_URL", "https://mail.example.com");
    assertThat(blueprint.provider()).isEmpty();

    blueprint.userEnvironment = Map.of();
    assertThatThrownBy(blueprint::provider)
        .hasMessageContaining("uses your email provider (EMAIL_URL)");
  }
}
