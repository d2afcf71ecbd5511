package id.kabar.support.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
  static class Application {

    /** Prints the name in a form that does not depend on the locale. */
    static void main(String[] arguments) {
      System.out.println(URLEncoder.encode(start(System.getenv(), arguments).toString(), UTF_8));
    }
  }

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
  @ValueSource(strings = {"UTF-8", "ISO-8859-1"})
  void readsAPropertiesFileSavedOnWindows(Charset encoding) throws IOException {
    String byteOrderMark = encoding.equals(UTF_8) ? "\ufeff" : "";
    String file = file((byteOrderMark + "shop.name=Café Müller \r\n").getBytes(encoding));

    assertThat(start(Map.of(), file).name()).isEqualTo("Café Müller");
  }

  @Test
  void rejectsAFileInUtf16() throws IOException {
    String file = file("shop.name=Toko".getBytes(StandardCharsets.UTF_16));

    assertThatThrownBy(() -> start(Map.of(), file))
        .hasMessageContainingAll("shop.properties", "Save it as UTF-8");
  }

  @Test
  void onlyTrimsASecretFile() throws IOException {
    Files.writeString(folder.resolve("shop.name"), "'secret'  # 1\r\n\r\n");

    assertThat(start(Map.of(), "--spring.config.import=configtree:" + folder + "/").name())
        .isEqualTo("'secret'  # 1");
  }

  @Test
  void readsUtf8VariablesWithoutALocale() throws Exception {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Process process =
        new ProcessBuilder(
                "sh",
                "-c",
                "SHOP_NAME=$(printf 'Caf\\303\\251') LC_ALL=C exec \"$@\"",
                "sh",
                java.toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Application.class.getName())
            .redirectErrorStream(true)
            .start();

    assertThat(process.getInputStream()).asString(UTF_8).contains("Caf%C3%A9");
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

  @Test
  void anAliasHasThePrecedenceOfItsSource() throws IOException {
    Map<String, String> variables = Map.of("SHOP_DEADLINE", "'7s'");

    assertThat(start(variables, file("shop.timeout=5s".getBytes(UTF_8))).timeout()).hasSeconds(7);
    assertThat(start(variables, "--shop.timeout=9s").timeout()).hasSeconds(9);
  }

  @Test
  void theDocumentedNameOverridesAnAliasInTheSameSource() {
    assertThat(start(Map.of("SHOP_DEADLINE", "7s", "SHOP_TIMEOUT", "9s")).timeout()).hasSeconds(9);
  }

  @Test
  void anErrorNamesTheSettingAndTheLineOfItsAlias() throws IOException {
    String file = file("shop.name=Toko\nshop.deadline=soon".getBytes(UTF_8));

    assertThatThrownBy(() -> start(Map.of(), file))
        .cause()
        .isInstanceOfSatisfying(
            BindException.class,
            failure -> {
              assertThat(failure.getName()).hasToString("shop.timeout");
              assertThat(failure.getProperty().getOrigin())
                  .asString()
                  .contains("shop.properties", "2:15");
            });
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
