package id.kabar.orders.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerProperties;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.stereotype.Component;

/** Reports unsafe access settings at startup and to {@code kabar doctor}. */
@Component
class AccessDiagnostic implements Diagnostic, InitializingBean {

  private static final Logger log = LoggerFactory.getLogger(AccessDiagnostic.class);

  private static final String JWT = "spring.security.oauth2.resourceserver.jwt.";

  /** An invalid token whose unknown key id makes the decoder fetch the issuer's keys. */
  private static final String PROBE =
      Stream.of("{\"alg\":\"RS256\",\"kid\":\"kabar-doctor\"}", "{}", "unsigned")
          .map(part -> Base64.getUrlEncoder().withoutPadding().encodeToString(part.getBytes(UTF_8)))
          .collect(joining("."));

  private final @Nullable JwtDecoder decoder;
  private final List<String> audiences;
  private final AccessSettings settings;

  AccessDiagnostic(
      @Nullable JwtDecoder decoder,
      OAuth2ResourceServerProperties server,
      AccessSettings settings) {
    this.decoder = decoder;
    this.audiences = server.getJwt().getAudiences();
    this.settings = settings;
  }

  @Override
  public void afterPropertiesSet() {
    checkSettings().stream()
        .filter(finding -> finding.severity() != Severity.OK)
        .forEach(finding -> log.warn("{} {}", finding.message(), finding.fix()));
  }

  @Override
  public String name() {
    return "access";
  }

  @Override
  public List<Finding> run() {
    List<Finding> findings = new ArrayList<>(checkSettings());
    if (decoder != null) {
      findings.add(checkKeys(decoder));
    }
    return findings;
  }

  private List<Finding> checkSettings() {
    if (settings.leavesApiOpen(decoder)) {
      return List.of(
          Finding.warning(
              "The API requires no key or token: anyone who can reach it can read and change all orders.",
              "Run `kabar key create shop` and apply the settings that it prints, or set "
                  + JWT
                  + "issuer-uri and "
                  + JWT
                  + "audiences."));
    }
    List<Finding> findings = new ArrayList<>();
    new TreeMap<>(settings.keys()).forEach((name, key) -> findings.add(describe(name, key)));
    if (decoder != null) {
      findings.add(checkAudience());
      findings.add(checkCustomers());
    }
    return findings;
  }

  private static Finding describe(String name, AccessSettings.Key key) {
    int count = key.hashes().size();
    return Finding.ok(
        "The caller %s has %s with the scopes %s."
            .formatted(
                name,
                count == 1 ? "an API key" : count + " API keys",
                String.join(", ", key.scopes())));
  }

  private Finding checkAudience() {
    return audiences.isEmpty()
        ? Finding.warning(
            "Tokens issued for other APIs are accepted, because orders.access.any-audience is true.",
            "If your issuer can give its tokens an audience, set " + JWT + "audiences.")
        : Finding.ok("Tokens must have the audience " + String.join(" or ", audiences) + ".");
  }

  private Finding checkCustomers() {
    if (settings.customerClaim() == null) {
      return Finding.ok(
          "Every token applies to all orders, because orders.access.customer-tokens says that customers get none.");
    }
    return settings.customerPayments()
        ? Finding.warning(
            "A customer's token with orders:write or orders:pay can mark its own order paid.",
            "Set orders.access.customer-payments=false.")
        : Finding.ok("Customers' tokens cannot mark orders paid.");
  }

  private static Finding checkKeys(JwtDecoder decoder) {
    String fix = "Check the issuer, " + JWT + "issuer-uri and the network path to it.";
    try {
      decoder.decode(PROBE);
      return Finding.error("A token without a valid signature was accepted.", fix);
    } catch (BadJwtException expected) {
      return Finding.ok("The keys that verify tokens are available.");
    } catch (JwtException | JwtDecoderInitializationException e) {
      return Finding.error(
          "The issuer's keys are unavailable: " + NestedExceptionUtils.getMostSpecificCause(e),
          fix);
    }
  }
}
