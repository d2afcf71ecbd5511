package id.kabar.notification.provider.plugin;

import static com.github.tomakehurst.wiremock.client.WireMock.okJson;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.tomakehurst.wiremock.client.ResponseDefinitionBuilder;
import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.ProviderContract;
import id.kabar.testservers.PluginJar;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.ContentDisposition;

/** The manual's example, built as a jar and loaded from the plugin folder. */
@Tag("slow")
class MailgunExampleTest extends ProviderContract {

  @TempDir static Path plugins;

  @Override
  protected String name() {
    return "mailgun";
  }

  @Override
  protected List<String> settings() {
    if (!Files.exists(plugins.resolve("plugin.jar"))) {
      PluginJar.build(Path.of("../../docs/examples/mailgun/MailgunProvider.java"), plugins);
    }
    return List.of(
        "email.plugins.directory=" + plugins,
        "mailgun.domain=mg.toko.example",
        "mailgun.api-key=key");
  }

  @Override
  protected List<Attachment> attachmentsOf(LoggedRequest request) {
    assertThat(request.getBodyAsString()).doesNotContain("filename*");
    return request.getParts().stream()
        .filter(part -> part.getName().equals("attachment"))
        .map(
            part ->
                new Attachment(
                    ContentDisposition.parse(part.getHeader("Content-Disposition").firstValue())
                        .getFilename(),
                    part.getHeader("Content-Type").firstValue(),
                    part.getBody().asBytes()))
        .toList();
  }

  @Override
  protected List<String> contentIdsOf(LoggedRequest request) {
    return request.getParts().stream()
        .filter(part -> part.getName().equals("inline"))
        .map(part -> ContentDisposition.parse(part.getHeader("Content-Disposition").firstValue()))
        .map(ContentDisposition::getFilename)
        .toList();
  }

  @Override
  protected String allowedContentIds() {
    return "[^/]+";
  }

  @Override
  protected ResponseDefinitionBuilder accepted() {
    return okJson("{\"id\":\"<m-1>\",\"message\":\"Queued\"}");
  }

  @Test
  void postsAMultipartForm() {
    provider.send(KEY, EMAIL);

    LoggedRequest request = onlyRequest();
    assertThat(request.getUrl()).isEqualTo("/v3/mg.toko.example/messages");
    assertThat(request.getHeader("Authorization")).isEqualTo("Basic YXBpOmtleQ==");
    assertThat(request.getHeader("Content-Type")).startsWith("multipart/form-data");
    assertThat(request.getPart("subject").getBody().asString()).isEqualTo(EMAIL.subject());
    assertThat(request.getPart("v:kabar_event_id").getBody().asString()).isEqualTo(KEY.toString());
  }

  @Test
  void switchesTrackingOffOnlyForAConfidentialEmail() {
    LoggedRequest request = post(EMAIL.withConfidential(true));

    assertThat(List.of("o:tracking", "o:tracking-clicks", "o:tracking-opens"))
        .extracting(option -> request.getPart(option).getBody().asString())
        .containsOnly("no");
    assertThat(post(EMAIL).getBodyAsString()).doesNotContain("o:tracking");
  }

  @ParameterizedTest
  @CsvSource({
    "400, Sandbox subdomains are for test purposes only, ACCOUNT",
    "400, from parameter is not a valid address, ACCOUNT",
    "420, Try again later, RATE_LIMIT"
  })
  void classifiesErrors(int status, String message, FailureKind kind) {
    respond(status, json(Map.of("message", message)));

    assertThat(FailureClassifier.classify(failure())).isEqualTo(kind);
  }

  @Test
  void namesAMissingFolderAndADamagedJar(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("._hidden.jar"), "ignored");
    Files.writeString(folder.resolve("damaged.jar"), "truncated");

    assertThatThrownBy(() -> contextAt(url(), "email.plugins.directory=" + folder))
        .hasMessageContaining("Cannot load damaged.jar");
    assertThatThrownBy(() -> contextAt(url(), "email.plugins.directory=" + folder.resolve("typo")))
        .hasMessageContaining("email.plugins.directory");
  }

  @Test
  void rejectsAPluginThatUsesARemovedType(@TempDir Path folder) throws IOException {
    String source =
        """
        package id.kabar.notification.provider;
        class Acme { void send() { Api.post(null); } }
        class Api { interface Removed {} static void post(Removed argument) {} }
        """;
    PluginJar.build(Files.writeString(folder.resolve("Acme.java"), source), folder);
    try (var jar = FileSystems.newFileSystem(folder.resolve("plugin.jar"))) {
      Files.delete(jar.getPath("id/kabar/notification/provider/Api.class"));
      Files.delete(jar.getPath("id/kabar/notification/provider/Api$Removed.class"));
    }

    assertThatThrownBy(() -> contextAt(url(), "email.plugins.directory=" + folder))
        .hasMessageContainingAll("Cannot load plugin.jar", "Api$Removed", "Rebuild");
  }
}
