package id.kabar.support.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Starts an application with settings as they arrive from env files, editors and secrets. */
@ExtendWith(OutputCaptureExtension.class)
class SavedSettingsTest {

  @ConfigurationProperties("shop")
  record Shop(
      @DefaultValue("default") String name,
      @DefaultValue("8") int poolSize,
      @DefaultValue("3s") Duration timeout,
      @Nullable Duration delay,
      @Nullable Duration retention) {}

  @EnableConfigurationProperties(Shop.class)
  static class Application {}

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          ``                              | default
          `   `                           | default
          ""                              | default
          `   # to be filled in`          | default
          ` Toko Sari\t`                  | Toko Sari
          'Toko <a@toko.example>'  # ours | Toko <a@toko.example>
          "Toko Sari"                     | Toko Sari
          “Toko Sari”                     | Toko Sari
          re_123     # may only send      | re_123
          "Toko, Inc." <a@toko.example>   | "Toko, Inc." <a@toko.example>
          "\\"Toko, Inc.\\" <a@b.example>"  | "Toko, Inc." <a@b.example>
          Shop # 1                        | Shop # 1
          '" pass  # word "'              | " pass  # word "
          """)
  void readsTheIntendedValue(String saved, String intended) {
    assertThat(start(Map.of("SHOP_NAME", saved)).name()).isEqualTo(intended);
  }

  @Test
  void aBlankValueYieldsToTheNextSource() throws IOException {
    String file = file("shop.pool-size=3\nshop.timeout=\n".getBytes(UTF_8));

    assertThat(start(Map.of("SHOP_POOL_SIZE", ""), file, "--shop.name="))
        .isEqualTo(new Shop("default", 3, Duration.ofSeconds(3), null, null));
  }

  @Test
  void aBlankApiKeySettingStaysSet() {
    var environment = new StandardEnvironment();
    Map<String, Object> variables =
        Map.of("ORDERS_ACCESS_KEYS_SHOP_HASHES", "''", "SHOP_NAME", "''");
    environment.getPropertySources().addFirst(new MapPropertySource("variables", variables));

    new SettingsCleaner(Supplier::get).postProcessEnvironment(environment, new SpringApplication());

    assertThat(environment.getProperty("ORDERS_ACCESS_KEYS_SHOP_HASHES")).isEmpty();
    assertThat(environment.getProperty("SHOP_NAME")).isNull();
  }

  @Test
  void aPlaceholderForABlankVariableIsUnset() throws IOException {
    String file =
        file("shop.name=${NAME}\nshop.pool-size=${SIZE:}\nshop.delay=${DELAY}".getBytes(UTF_8));

    assertThat(start(Map.of("NAME", "", "DELAY", "'2s'"), file))
        .isEqualTo(new Shop("default", 8, Duration.ofSeconds(3), Duration.ofSeconds(2), null));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\ufeff", "\ufeff# Größe\r\n"})
  void readsAPropertiesFileAsUtf8(String start) throws IOException {
    String file = file((start + "shop.name=Café M\\u00fcller 東京 \r\n").getBytes(UTF_8));

    assertThat(start(Map.of(), file).name()).isEqualTo("Café Müller 東京");
  }

  @Test
  void readsThePropertiesFileOfAFolderAsUtf8AndBeforeItsYaml() throws IOException {
    Files.writeString(folder.resolve("application.properties"), "shop.name=Café");
    Files.writeString(folder.resolve("application.yaml"), "shop: {name: Other, pool-size: 3}");

    assertThat(start(Map.of(), "--spring.config.additional-location=" + folder + "/"))
        .extracting(Shop::name, Shop::poolSize)
        .containsExactly("Café", 3);
  }

  @ParameterizedTest
  @CsvSource({"windows-1252, Café", "UTF-16, Toko", "UTF-16LE, Toko"})
  void rejectsAPropertiesFileInAnotherEncoding(Charset encoding, String name) throws IOException {
    String file = file(("shop.name=" + name).getBytes(encoding));

    assertThatThrownBy(() -> start(Map.of(), file))
        .hasMessageContainingAll("shop.properties", "Save it as UTF-8");
  }

  @Test
  void readsAPropertiesFileInTheEncodingThatItsImportNames() throws IOException {
    String file = file("shop.name=5 €".getBytes(Charset.forName("windows-1252")));

    assertThat(start(Map.of(), file + "[encoding=windows-1252]").name()).isEqualTo("5 €");
  }

  @Test
  void onlyTrimsASecretFile() throws IOException {
    Files.writeString(folder.resolve("shop.name"), "'secret'  # 1\r\n\r\n");

    assertThat(start(Map.of(), "--spring.config.import=configtree:" + folder + "/").name())
        .isEqualTo("'secret'  # 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"EMAIL_SHOP_NAME", "SPRING_MAIL_PASSWORD", "orders.shop-outbox.password"})
  void rejectsAnUndecodedCharacterWithoutShowingTheValue(String name) {
    assertThatThrownBy(() -> start(Map.of(name, "Caf\ufffd\ufffd")))
        .hasMessageContainingAll(name, "LANG=C.UTF-8")
        .hasMessageNotContaining("Caf");
  }

  @Test
  void anUndecodedCharacterOfAnotherVariableCountsOnlyInAPlaceholder() {
    Map<String, String> variables = Map.of("OWNER", "Jos\ufffd", "EMAIL", "jos\ufffd@example.com");

    assertThat(start(variables).name()).isEqualTo("default");
    assertThatThrownBy(() -> start(variables, "--email.shop.name=${OWNER}"))
        .hasMessageContainingAll("email.shop.name", "LANG=C.UTF-8");
  }

  @Test
  void rejectsASecretInAnotherEncodingButNotAKeyStore() throws IOException {
    String tree = "--spring.config.import=configtree:" + folder + "/";
    Files.write(folder.resolve("server.p12"), new byte[] {0x30, (byte) 0x82, 0, 2});
    assertThat(start(Map.of(), tree).name()).isEqualTo("default");

    Files.writeString(folder.resolve("spring.mail.password"), "Käse", StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> start(Map.of(), tree))
        .hasMessageContainingAll("spring.mail.password", "UTF-8");
  }

  @ParameterizedTest
  @CsvSource({"shop.timeout, 10", "shop.delay, 1800"})
  void rejectsADurationThatWasNotMeantAsMilliseconds(String name, int number) {
    assertThatThrownBy(() -> start(Map.of(), "--" + name + "=" + number))
        .hasStackTraceContaining(name + " has no unit");
  }

  @ParameterizedTest
  @CsvSource({"730, as in 730d", "2y, 'with ms, s, m, h or d'", "1.5d, a whole number"})
  void namesTheUnitsOfARetention(String value, String advice) {
    assertThatThrownBy(() -> start(Map.of(), "--shop.retention=" + value))
        .rootCause()
        .hasMessageContainingAll("shop.retention", advice);
  }

  @Test
  void acceptsPlausibleMillisecondsWithAWarning(CapturedOutput output) {
    assertThat(start(Map.of("SHOP_TIMEOUT", "500", "SHOP_DELAY", "0")).timeout()).hasMillis(500);
    assertThat(output.getAll())
        .contains("shop.timeout has no unit and is read as 500")
        .doesNotContain("shop.delay");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "EMAIL_REMEMBERS_KEYS",
        "EMAIL_REMEMBERSKEYS",
        "email_remembers_keys",
        "email.remembers-keys"
      })
  void rejectsAnOldVariableEvenBesideItsSuccessor(String name) {
    assertThatThrownBy(() -> start(Map.of(name, "false", "EMAIL_IDEMPOTENCY_KEYS", "false")))
        .hasMessageContainingAll("email.remembers-keys", "email.idempotency-keys");
  }

  @ParameterizedTest
  @ValueSource(strings = {"remembers-keys", "remembersKeys", "remembers_keys", "REMEMBERSKEYS"})
  void rejectsAnOldNameInEverySource(String key) throws IOException {
    Path yaml = Files.writeString(folder.resolve("shop.yaml"), "email:\n  " + key + ": false");
    Path tree = Files.createDirectory(folder.resolve("tree"));
    Files.writeString(tree.resolve("email." + key), "false");

    for (String argument :
        List.of(
            "--email." + key + "=false",
            "--spring.application.json={\"email\": {\"" + key + "\": false}}",
            "--spring.config.import=file:" + yaml,
            "--spring.config.import=configtree:" + tree + "/",
            file(("email." + key + "=false").getBytes(UTF_8)))) {
      assertThatThrownBy(() -> start(Map.of(), argument), argument)
          .hasMessageContaining("email.idempotency-keys");
    }
  }

  @Test
  void namesEveryOldNameWithItsPlaceAndItsSuccessor() throws IOException {
    String file = file("shop.name=Café \nemail.key-window=5h".getBytes(UTF_8));

    assertThatThrownBy(() -> start(Map.of("EMAIL_REPEAT_UNKNOWN_AFTER", "1h"), file))
        .hasMessageContainingAll("shop.properties", "2:18", "email.idempotency-key-ttl")
        .hasMessageContainingAll("EMAIL_REPEAT_UNKNOWN_AFTER", "EMAIL_RETRY_UNKNOWN_AFTER");
  }

  @Test
  void aBlankOldNameIsUnset() {
    assertThat(start(Map.of("EMAIL_DEADLINE", "''")).name()).isEqualTo("default");
  }

  @Test
  void anErrorNamesTheLineOfACleanedValue() throws IOException {
    String file = file("shop.name=Toko\nshop.timeout='soon'".getBytes(UTF_8));

    assertThatThrownBy(() -> start(Map.of(), file))
        .cause()
        .isInstanceOfSatisfying(
            BindException.class,
            failure ->
                assertThat(failure.getProperty().getOrigin())
                    .asString()
                    .contains("shop.properties", "2:14"));
  }

  private String file(byte[] content) throws IOException {
    return "--spring.config.import=file:" + Files.write(folder.resolve("shop.properties"), content);
  }

  private static Shop start(Map<String, String> variables, String... arguments) {
    var environment =
        new StandardEnvironment() {
          @Override
          public Map<String, Object> getSystemEnvironment() {
            return Map.copyOf(variables);
          }
        };
    try (var context =
        new SpringApplicationBuilder(Application.class)
            .web(WebApplicationType.NONE)
            .properties("spring.main.banner-mode=off")
            .logStartupInfo(false)
            .environment(environment)
            .run(arguments)) {
      return context.getBean(Shop.class);
    }
  }
}
