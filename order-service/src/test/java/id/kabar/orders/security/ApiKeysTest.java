package id.kabar.orders.security;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.server.resource.InvalidBearerTokenException;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

class ApiKeysTest {

  private static final JwtDecoder UNCALLED_ISSUER =
      _ -> {
        throw new AssertionError("The issuer was called");
      };

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "_SHOP_HASHES=<new>,<old>; _SHOP_SCOPES=orders:read,emails:send",
        "_SHOP_HASHES_0=<new>; _SHOP_HASHES_1=<old>; _SHOP_SCOPES=orders:read emails:send"
      })
  void everyKeyOfANameIsTheSameCallerWithItsScopes(String variables) {
    var tokens = new BearerTokens(new ApiKeys(bind(variables).keys()), UNCALLED_ISSUER, null);

    for (String key : new String[] {GivenKeys.OLD, GivenKeys.NEW}) {
      Authentication caller = tokens.authenticate(new BearerTokenAuthenticationToken(key));
      assertThat(caller.getName()).isEqualTo("shop");
      assertThat(Stream.of(Scope.values()).filter(scope -> scope.isGrantedTo(caller)))
          .containsExactly(Scope.READ, Scope.SEND_EMAILS);
    }
  }

  @Test
  void rejectsOtherKeysWithoutCallingTheIssuer() {
    AccessSettings settings = bind("_SHOP_HASHES=<new>; _SHOP_SCOPES=orders:read");
    var keys = new ApiKeys(settings.keys());
    var withIssuer = new BearerTokens(keys, UNCALLED_ISSUER, null);

    assertThat(settings.leavesApiOpen(null)).isFalse();
    assertRejects(withIssuer, GivenKeys.OLD, "API key is unknown");
    assertRejects(withIssuer, GivenKeys.NEW.substring(0, 40), "not an API key");
    assertRejects(new BearerTokens(keys, null, null), "eyJ.e30.jwt", "not an API key");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          _SHOP_HASHES=<key>; _SHOP_SCOPES=orders:read              | shop.hashes contains a key
          _SHOP_HASHES=<old>,sha256:<key>; _SHOP_SCOPES=orders:read | shop.hashes contains a key
          _SHOP_HASHES=<old>0; _SHOP_SCOPES=orders:read             | shop.hashes contains an invalid hash
          _SHOP_HASHES=; _SHOP_SCOPES=                              | shop.hashes is missing or empty
          _SHOP_HASHES=,                                            | shop.hashes is missing or empty
          _SHOP_HASHES_0=                                           | shop.hashes is missing or empty
          _SHOP_SCOPES=                                             | shop.hashes is missing or empty
          _SHOP_HASHES=<old>                                        | shop.scopes is missing or empty
          _SHOP_HASHES=<old>; _SHOP_SCOPES=orders:read,<key>        | shop.scopes contains an unknown scope
          _SHOP_HASH=<key>                                          | shop.hash is not a setting
          _MY_SHOP_HASHES=<old>; _MY_SHOP_SCOPES=orders:read        | is not a setting
          _SHOP=<key>                                               | keys.shop is not a setting
          =<key>                                                    | orders.access.keys is not a setting
          _SHOP_HASHES_0=<old>; _SHOP_HASHES_2=<key>                | without gaps
          _A_HASHES=<old>; _A_SCOPES=orders:read; _B_HASHES=<old>; _B_SCOPES=orders:pay | the same hash
          """)
  void malformedSettingFailsWithoutItsValue(String variables, String cause) {
    assertThatExceptionOfType(BindException.class)
        .isThrownBy(() -> bind(variables))
        .satisfies(e -> assertThat(e.getProperty()).as("printed with its value").isNull())
        .havingRootCause()
        .withMessageContaining(cause)
        .withMessageNotContaining(GivenKeys.SHARED_PART);
  }

  @Test
  void needsAKeyOrAnIssuerByDefault() {
    var keys = bind("_SHOP_HASHES=<new>; _SHOP_SCOPES=orders:read").keys();
    var withoutKeys = new Binder().bindOrCreate("orders.access", AccessSettings.class);

    assertThatThrownBy(() -> withoutKeys.checkRequired(null, List.of()))
        .isInstanceOfSatisfying(
            FailureAnalyzedException.class,
            failure ->
                assertThat(failure.analysis().getAction())
                    .contains("key create shop", "key create notifications", "TOKENFILE"));
    assertThatNoException()
        .isThrownBy(
            () -> {
              new AccessSettings(true, keys, false, null, true, false)
                  .checkRequired(null, List.of());
              new AccessSettings(false, Map.of(), false, null, true, false)
                  .checkRequired(null, List.of());
            });
  }

  /** The CLI has the same test, so the two lists cannot differ. */
  @Test
  void scopesAreThoseOfTheManual() throws IOException {
    String manual = Files.readString(Path.of("../docs/guides/authentication.md"));

    assertThat(
            Pattern.compile("\\b(orders|emails):[a-z]+")
                .matcher(manual)
                .results()
                .map(MatchResult::group))
        .hasSameElementsAs(Scope.names());
  }

  private static void assertRejects(BearerTokens tokens, String token, String reason) {
    assertThatThrownBy(() -> tokens.authenticate(new BearerTokenAuthenticationToken(token)))
        .isInstanceOf(InvalidBearerTokenException.class)
        .hasMessageContaining(reason);
  }

  /** Takes environment variables without their prefix, {@code ORDERS_ACCESS_KEYS}. */
  private static AccessSettings bind(String variables) {
    String filled =
        variables
            .replace("<key>", GivenKeys.OLD)
            .replace("<old>", GivenKeys.OLD_HASH)
            .replace("<new>", GivenKeys.NEW_HASH);
    Map<String, Object> environment =
        Stream.of(filled.split("; ", -1))
            .map(variable -> variable.split("=", 2))
            .collect(toMap(pair -> "ORDERS_ACCESS_KEYS" + pair[0], pair -> pair[1]));
    return new Binder(
            ConfigurationPropertySources.from(
                new SystemEnvironmentPropertySource("systemEnvironment", environment)))
        .bindOrCreate(
            "orders.access",
            Bindable.of(AccessSettings.class),
            new KeySettingNames().apply(BindHandler.DEFAULT));
  }

  @ParameterizedTest
  @CsvSource({
    "notifications, orders:read orders:correct, true",
    "notifications, orders:read emails:send, false",
    "notifications, orders:read orders:write, false",
    "reports, orders:read orders:correct, false"
  })
  void onlyTheKeyOfNotificationServiceReadsSecretsWithoutTheScope(
      String name, String scopes, boolean reads) {
    var key = new AccessSettings.Key(List.of("sha256:" + "0".repeat(64)), List.of(scopes));

    var settings = new AccessSettings(false, Map.of(name, key), false, null, true, false);

    assertThat(settings.keys().get(name).scopes().contains("emails:secrets")).isEqualTo(reads);
  }
}
