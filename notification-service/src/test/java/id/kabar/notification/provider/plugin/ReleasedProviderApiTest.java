package id.kabar.notification.provider.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailNotSent.Failure.Kind;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.support.mime.RawMessage;
import id.kabar.testservers.FakeProvider;
import id.kabar.testservers.PluginJar;
import id.kabar.testservers.ProviderContext;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Plugins written from the manuals of released versions still compile and work. */
@Tag("slow")
class ReleasedProviderApiTest {

  private static final Email EMAIL =
      new Email("shop@toko.example", "budi@example.com", "Paid", "text", "html");

  @AutoClose("stop")
  private final FakeProvider server = new FakeProvider();

  private final String url = server.url() + "/v1/messages";

  @Test
  void acmeExampleCompilesAndSends(@TempDir Path folder) throws IOException {
    String released =
        Files.readString(Path.of("src/test/resources/released/48e5e04-AcmeProvider.java.txt"));
    String source = released.replace("https://api.acme.example/send", url);
    assertThat(source).contains(url);
    PluginJar.build(Files.writeString(folder.resolve("AcmeProvider.java"), source), folder);
    try (var context =
        ProviderContext.start(
            url, "email.plugins.directory=" + folder, "email.provider=acme", "acme.token=t")) {
      SelectedProvider acme = context.getBeanFactory().createBean(EmailProviders.class).primary();
      AtomicBoolean begun = new AtomicBoolean();
      server.answers(200, "{\"id\":\"m-1\"}");

      assertThat(acme.send(UUID.randomUUID(), EMAIL, () -> begun.set(true))).isEqualTo("m-1");

      assertThat(begun).isTrue();
      assertThat(acme.supportsIdempotencyKeys()).isFalse();
      assertThat(server.all().getFirst().getHeader("Authorization")).isEqualTo("Bearer t");
      assertThat(server.all().getFirst().getBodyAsString())
          .contains("\"recipient\":\"budi@example.com\"");

      server.answers(200, "{\"ok\":true}");
      assertThat(acme.send(UUID.randomUUID(), EMAIL, Handover.NONE)).isEmpty();

      server.answers(401);
      var notSent =
          catchThrowableOfType(
              EmailNotSent.class, () -> acme.send(UUID.randomUUID(), EMAIL, Handover.NONE));
      assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.ACCOUNT);
      assertThat(notSent.report().settings()).isEqualTo("acme.token");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "56b6b35, false, false, false",
    "5c86e2f, true, false, false",
    "20ffe7b, true, true, false",
    "33e5667, true, true, true" // 9aaf265 to 8cfdbbd have the same example
  })
  void mailgunExampleCompilesAndSends(
      String release,
      boolean sendsFiles,
      boolean sendsBrands,
      boolean sendsImages,
      @TempDir Path folder)
      throws IOException {
    build(release, "MailgunProvider", folder);
    server.answersAt("/v3/mg.toko.example/messages", "{\"id\":\"<m-1>\"}");

    try (var context =
        ProviderContext.start(
            server.url(),
            "email.plugins.directory=" + folder,
            "email.provider=mailgun",
            "mailgun.domain=mg.toko.example",
            "mailgun.api-key=key")) {
      var mailgun = context.getBeanFactory().createBean(EmailProviders.class).primary();

      assertThat(mailgun.send(UUID.randomUUID(), EMAIL, Handover.NONE)).contains("m-1");
      assertThat(mailgun.supportsAttachments()).isEqualTo(sendsFiles);
      assertThat(mailgun.supportsBrands()).isEqualTo(sendsBrands);
      assertThat(mailgun.supportsInlineAttachments()).isEqualTo(sendsImages);
    }
  }

  /** A compiled plugin links to these exact signatures, and may post the result as JSON. */
  @Test
  void emailKeepsItsReleasedConstructorsAndJson() throws ReflectiveOperationException {
    Class<String> text = String.class;
    Email brief =
        Email.class
            .getConstructor(text, text, text, text, text)
            .newInstance("f", "t", "s", "x", "h");
    Email full =
        Email.class
            .getConstructor(text, text, text, text, text, text, Map.class)
            .newInstance("f", "t", "s", "x", "h", "r", Map.of("A", "b"));

    assertThat(JsonMapper.shared().writeValueAsString(List.of(brief, full)))
        .isEqualTo(
            """
            [{"from":"f","to":"t","subject":"s","text":"x","html":"h"},\
            {"from":"f","to":"t","subject":"s","text":"x","html":"h","replyTo":"r","headers":{"A":"b"}}]\
            """);
  }

  @Test
  void emailWithAFileKeepsItsReleasedConstructorsAndJson() throws ReflectiveOperationException {
    Class<String> text = String.class;
    Attachment file =
        Attachment.class
            .getConstructor(text, text, byte[].class)
            .newInstance("a", "text/csv", new byte[1]);
    Email email =
        Email.class
            .getConstructor(text, text, text, text, text, text, Map.class, List.class)
            .newInstance("f", "t", "s", "x", "h", null, Map.of(), List.of(file));

    assertThat(List.of(email, email.withConfidential(true)))
        .extracting(JsonMapper.shared()::writeValueAsString)
        .containsOnly(
            """
            {"from":"f","to":"t","subject":"s","text":"x","html":"h",\
            "attachments":[{"name":"a","contentType":"text/csv","content":"AA=="}]}\
            """);
  }

  @Test
  void confidentialEmailWithAnImageKeepsItsReleasedConstructorsAndJson()
      throws ReflectiveOperationException {
    Class<String> text = String.class;
    Attachment image =
        Attachment.class
            .getConstructor(text, text, byte[].class, text)
            .newInstance("a", "image/gif", new byte[1], "logo");
    Email email =
        Email.class
            .getConstructor(
                text, text, text, text, text, text, Map.class, List.class, boolean.class)
            .newInstance("f", "t", "s", "x", "h", null, Map.of(), List.of(image), true);

    assertThat(email.confidential()).isTrue();
    assertThat(JsonMapper.shared().writeValueAsString(email))
        .isEqualTo(
            """
            {"from":"f","to":"t","subject":"s","text":"x","html":"h",\
            "attachments":[{"name":"a","contentType":"image/gif","content":"AA==","contentId":"logo"}]}\
            """);
  }

  @Test
  void bulkEmailKeepsItsReleasedConstructorAndJson() throws ReflectiveOperationException {
    Class<String> text = String.class;
    Class<Boolean> flag = boolean.class;
    Email email =
        Email.class
            .getConstructor(text, text, text, text, text, text, Map.class, List.class, flag, flag)
            .newInstance("f", "t", "s", "x", "h", null, Map.of(), List.of(), false, true);

    assertThat(email.bulk()).isTrue();
    assertThat(JsonMapper.shared().writeValueAsString(email)).doesNotContain("bulk");
  }

  @Test
  void instructionsKeepTheirReleasedConstructorMethodsAndJson()
      throws ReflectiveOperationException {
    Class<String> text = String.class;
    Class<Boolean> flag = boolean.class;
    Email email =
        Email.class
            .getConstructor(
                text,
                text,
                text,
                text,
                text,
                text,
                Map.class,
                List.class,
                flag,
                flag,
                RawMessage.class)
            .newInstance(
                "f",
                "t",
                "s",
                "x",
                "h",
                "r@shop.example",
                Map.of(),
                List.of(),
                false,
                false,
                RawMessage.EMPTY);

    assertThat(EmailProvider.class.getMethod("hasFieldFor", text).isDefault()).isTrue();
    assertThat(email.instructionsOrEmpty().values("X-Tag")).isEmpty();
    assertThat(email.replyAddresses().getFirst().address()).isEqualTo("r@shop.example");
    assertThat(JsonMapper.shared().writeValueAsString(email)).doesNotContain("instructions");
  }

  /** The manuals of 5c86e2f to 8cfdbbd have the same example. */
  @Test
  void pickupExampleOf56b6b35CompilesAndLoads(@TempDir Path folder) throws IOException {
    build("56b6b35", "PickupEmail", folder);

    try (var context = ProviderContext.start(url, "email.plugins.directory=" + folder)) {
      assertThat(context.getBean(EmailKind.class).name()).isEqualTo("pickup");
    }
  }

  private static void build(String release, String name, Path folder) throws IOException {
    Path source = Path.of("src/test/resources/released", release + "-" + name + ".java.txt");
    PluginJar.build(Files.copy(source, folder.resolve(name + ".java")), folder);
  }

  @ParameterizedTest
  @CsvSource({"400, locked, ACCOUNT", "400, other, REJECTED", "503, other, UNAVAILABLE"})
  void errorNamesOverrideTheStatus(int status, String name, FailureKind kind) {
    HttpApi.Errors errors =
        (byStatus, error) -> error.equals("locked") ? Kind.CREDENTIALS_REFUSED : byStatus;
    server.answers(status, "{\"name\":\"" + name + "\"}");
    try (var context = ProviderContext.start(url)) {
      var notSent =
          catchThrowableOfType(
              EmailNotSent.class,
              () ->
                  context
                      .getBean(HttpApi.class)
                      .post(URI.create(url), _ -> {}, EMAIL, errors, "acme.token"));

      assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(kind);
    }
  }
}
