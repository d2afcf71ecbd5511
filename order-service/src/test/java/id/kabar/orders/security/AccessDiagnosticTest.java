package id.kabar.orders.security;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;

@ExtendWith(OutputCaptureExtension.class)
class AccessDiagnosticTest {

  private static final JwtDecoder DECODER =
      _ -> {
        throw new BadJwtException("unknown key");
      };

  @ParameterizedTest
  @CsvSource({
    "false, , , true, jwt.issuer-uri",
    "false, , , true, kabar key create",
    "true, , email, false, jwt.audiences",
    "true, orders, email, true, customer-payments=false"
  })
  void unsafeSettingIsAWarningAtStartupAndInDoctor(
      boolean tokens,
      @Nullable String audience,
      @Nullable String claim,
      boolean customerPayments,
      String fix,
      CapturedOutput log) {
    var server = new OAuth2ResourceServerProperties();
    server.getJwt().setAudiences(Stream.ofNullable(audience).toList());
    var diagnostic =
        new AccessDiagnostic(
            tokens ? DECODER : null,
            server,
            new AccessSettings(false, Map.of(), audience == null, claim, true, customerPayments));

    diagnostic.afterPropertiesSet();

    assertThat(log).contains(fix);
    assertThat(diagnostic.run())
        .filteredOn(finding -> finding.severity() == Severity.WARNING)
        .singleElement()
        .extracting(Finding::fix)
        .asString()
        .contains(fix);
  }

  @Test
  void apiKeysWithoutAnIssuerCauseNoWarning(CapturedOutput log) {
    var key =
        new AccessSettings.Key(
            List.of(GivenKeys.OLD_HASH, GivenKeys.NEW_HASH), List.of("orders:pay"));
    var diagnostic =
        new AccessDiagnostic(
            null,
            new OAuth2ResourceServerProperties(),
            new AccessSettings(false, Map.of("shop", key), false, null, true, false));

    diagnostic.afterPropertiesSet();

    assertThat(log).doesNotContain("requires no key");
    assertThat(diagnostic.run())
        .containsExactly(Finding.ok("The caller shop has 2 API keys with the scopes orders:pay."));
  }

  @Test
  void issuerForServicesOnlyCausesNoWarning() {
    var server = new OAuth2ResourceServerProperties();
    server.getJwt().setAudiences(List.of("orders"));
    var settings = new AccessSettings(true, Map.of(), false, null, false, false);

    assertThat(new AccessDiagnostic(DECODER, server, settings).run())
        .extracting(Finding::severity)
        .containsOnly(Severity.OK);
  }
}
