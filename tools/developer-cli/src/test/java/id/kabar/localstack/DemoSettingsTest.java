package id.kabar.localstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoSettingsTest {

  private static final URI STUB = URI.create("http://localhost:8189");

  @TempDir Path folder;

  @Test
  void fileRanksBelowTheUsersFilesWhateverItsFolderIsCalled() throws IOException {
    var stack = new StackFolder(Files.createDirectory(folder.resolve("a, b; c*")));

    String value = DemoSettings.variables(stack, STUB, Map.of()).get("SPRING_CONFIG_LOCATION");

    List<String> locations = List.of(value.split("[,;]"));
    assertThat(locations).startsWith("classpath:/").endsWith("optional:file:./config/*/");
    assertThat(locations.get(1)).doesNotContain("*");
    assertThat(Path.of(URI.create(locations.get(1))))
        .content()
        .contains("email.http.idempotent-url=" + STUB)
        .doesNotContain("idempotency-keys");
  }

  @Test
  void keepsTheUsersOwnLocations() {
    Map<String, String> user = Map.of("SPRING_CONFIG_LOCATION", "classpath:/,file:own.yaml");

    assertThat(DemoSettings.variables(new StackFolder(folder), STUB, user)).isEmpty();
  }
}
