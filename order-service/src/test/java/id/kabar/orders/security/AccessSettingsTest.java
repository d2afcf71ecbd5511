package id.kabar.orders.security;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.security.oauth2.jwt.JwtDecoder;

class AccessSettingsTest {

  private static final JwtDecoder ISSUER =
      _ -> {
        throw new AssertionError("No token is decoded at startup");
      };

  @ParameterizedTest
  @ValueSource(
      strings = {
        "required=true",
        "required=false",
        "customer-claim= ",
        "customer-tokens=true",
        "customer-payments=false"
      })
  void issuerRequiresAStatementAboutCustomers(String setting) {
    assertThatThrownBy(() -> bind(setting).checkRequired(ISSUER, List.of("orders")))
        .isInstanceOfSatisfying(
            FailureAnalyzedException.class,
            failure ->
                assertThat(failure.analysis().getAction())
                    .contains("customer-claim=email", "orders:all", "customer-tokens=false"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "customer-claim=email",
        "customer-tokens=false",
        "customer-tokens=false,customer-payments=false"
      })
  void startsWithAClaimOrWithoutCustomersTokens(String settings) {
    assertThatNoException()
        .isThrownBy(() -> bind(settings).checkRequired(ISSUER, List.of("orders")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"required=true", "required=false", "any-audience=false"})
  void issuerRequiresAnAudience(String setting) {
    AccessSettings settings = bind("customer-tokens=false," + setting);

    for (List<String> none : List.of(List.<String>of(), List.of("", " "))) {
      assertThatThrownBy(() -> settings.checkRequired(ISSUER, none))
          .isInstanceOfSatisfying(
              FailureAnalyzedException.class,
              failure ->
                  assertThat(failure.analysis().getAction())
                      .contains("jwt.audiences", "any-audience=true"));
    }
  }

  @Test
  void startsWithoutAnAudienceAfterTheOptOutOrWithoutAnIssuer() {
    AccessSettings optedOut = bind("customer-tokens=false,any-audience=true");

    assertThatNoException().isThrownBy(() -> optedOut.checkRequired(ISSUER, List.of()));
    assertThatNoException().isThrownBy(() -> bind("required=false").checkRequired(null, List.of()));
  }

  @Test
  void customersCannotPayByDefault() {
    assertThat(bind("customer-claim=email").customerPayments()).isFalse();
  }

  private static AccessSettings bind(String settings) {
    Map<String, String> values =
        Stream.of(settings.split(",", -1))
            .map(setting -> setting.split("=", 2))
            .collect(toMap(pair -> "orders.access." + pair[0], pair -> pair[1]));
    return new Binder(new MapConfigurationPropertySource(values))
        .bindOrCreate("orders.access", AccessSettings.class);
  }
}
