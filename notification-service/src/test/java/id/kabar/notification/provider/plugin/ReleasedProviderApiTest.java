package id.kabar.notification.provider.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.Handover;
import id.kabar.support.mime.RawMessage;
import id.kabar.testservers.FakeProvider;
import id.kabar.testservers.PluginJar;
import id.kabar.testservers.ProviderContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Plugins written from the manual of the last release still compile and work. */
@Tag("slow")
class ReleasedProviderApiTest {

  private static final Email EMAIL =
      new Email("shop@toko.example", "budi@example.com", "Paid", "text", "html");

  @AutoClose("stop")
  private final FakeProvider server = new FakeProvider();

  @Test
  void mailgunExampleCompilesAndSends(@TempDir Path folder) throws IOException {
    build("MailgunProvider", folder);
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
      assertThat(mailgun.supportsAttachments()).isTrue();
      assertThat(mailgun.supportsBrands()).isTrue();
      assertThat(mailgun.supportsInlineAttachments()).isTrue();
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

  @Test
  void pickupExampleCompilesAndLoads(@TempDir Path folder) throws IOException {
    build("PickupEmail", folder);

    try (var context = ProviderContext.start(server.url(), "email.plugins.directory=" + folder)) {
      assertThat(context.getBean(EmailKind.class).name()).isEqualTo("pickup");
    }
  }

  private static void build(String name, Path folder) throws IOException {
    Path source = Path.of("src/test/resources/released", "c608971-" + name + ".java.txt");
    PluginJar.build(Files.copy(source, folder.resolve(name + ".java")), folder);
  }
}
