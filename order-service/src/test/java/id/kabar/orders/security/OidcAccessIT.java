package id.kabar.orders.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.SignedJWT;
import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.testservers.OidcIssuer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpHeaders;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** The production access settings, with tokens from a real OpenID Connect issuer. */
@WholeService
@DirtiesContext
@Tag("slow")
class OidcAccessIT {

  private static final String CUSTOMER = "ani@oidc.example";

  private static OidcIssuer issuer;

  @Autowired Shop shop;

  @BeforeAll
  static void startIssuer(@TempDir Path folder) throws IOException {
    issuer = OidcIssuer.start(folder, Duration.ofHours(1));
  }

  @AfterAll
  static void stopIssuer() {
    if (issuer != null) {
      issuer.close();
    }
  }

  @DynamicPropertySource
  static void settings(DynamicPropertyRegistry properties) {
    properties.add("spring.security.oauth2.resourceserver.jwt.issuer-uri", () -> issuer.uri());
    properties.add(
        "spring.security.oauth2.resourceserver.jwt.audiences", () -> OidcIssuer.AUDIENCE);
    properties.add("orders.access.customer-claim", () -> "email");
  }

  @Test
  void acceptsStandardAccessTokensOnlyForItsAudience() throws Exception {
    String own = issuer.token(OidcIssuer.AUDIENCE, "orders:read orders:all", null);
    String foreign = issuer.token("https://billing.example.com", "orders:read orders:all", null);

    assertThat(SignedJWT.parse(own).getHeader().getType()).hasToString("at+jwt");
    assertThat(shop.get("/orders", "Authorization", "Bearer " + own).status()).isEqualTo(200);
    var rejected = shop.get("/orders", "Authorization", "Bearer " + foreign);
    assertThat(rejected.status()).isEqualTo(401);
    assertThat(rejected.text("detail")).contains("aud claim");
  }

  @Test
  void staffWithAnEmailClaimSeeAllOrders() throws Exception {
    String order = placeAsCustomer();

    assertThat(shop.get("/orders", token("orders:read orders:all", "staff@oidc.example")).body())
        .contains(order);
    assertThat(shop.get("/orders/" + order, token("orders:read", "staff@oidc.example")).status())
        .isEqualTo(404);
  }

  @ParameterizedTest
  @CsvSource({
    "POST, /orders/ID/pay",
    "POST, /orders/ID/pay;v=1",
    "POST, /payments",
    "POST, /orders/ID/refunds",
    "POST, /orders/ID/shipments",
    "POST, /refunds",
    "POST, /shipments",
    "POST, /cancellations",
    "GET, /orders/ID/events",
    "GET, /events",
    "GET, /events/ID"
  })
  void customersCannotUseTheShopsRoutesWithAnyScope(String method, String route) throws Exception {
    String path = route.replace("ID", placeAsCustomer());
    String[] customer = token("orders:read orders:write orders:pay", CUSTOMER);

    var response =
        method.equals("GET") ? shop.get(path, customer) : shop.post(path, "{}", customer);

    assertThat(response.status()).isEqualTo(403);
    assertThat(response.text("detail")).contains("A customer's token cannot");
  }

  @ParameterizedTest
  @CsvSource({
    "orders:pay, /orders/ID/pay, 200",
    "orders:write, /orders/ID/pay, 200",
    "orders:place, /orders/ID/pay, 403",
    "orders:place, /orders/ID/cancel, 200",
    "orders:pay, /orders/ID/cancel, 403",
    "orders:pay, /orders, 403",
    "orders:place, /payments, 403",
    "orders:pay, /orders/ID/refunds, 403",
    "orders:read, /shipments, 403"
  })
  void narrowScopesAllowOnlyTheirOwnAction(String scope, String route, int status)
      throws Exception {
    String path = route.replace("ID", placeAsCustomer());

    assertThat(shop.post(path, "{}", token(scope + " orders:all", null)).status())
        .isEqualTo(status);
  }

  @Test
  void diagnosticsRequireAnOperatorAndNoticeAnIssuerOutage() throws Exception {
    String[] operator = {
      "Authorization", "Basic " + HttpHeaders.encodeBasicAuth("operator", "secret", UTF_8)
    };

    assertThat(shop.get("/diagnostics", token("orders:read orders:all", null)).status())
        .isEqualTo(401);
    assertThat(shop.get("/diagnostics", operator).body())
        .contains(
            "is supported",
            "keys that verify tokens are available",
            "operator password is shorter");
    issuer.process().stop();
    try {
      assertThat(shop.get("/diagnostics", operator).body()).contains("keys are unavailable");
    } finally {
      issuer.process().start();
    }
  }

  private String placeAsCustomer() throws Exception {
    return shop.post(
            "/orders",
            Shop.ORDER.replace("ani@example.com", CUSTOMER),
            token("orders:place", CUSTOMER))
        .text("id");
  }

  private static String[] token(String scopes, @Nullable String email) throws Exception {
    return new String[] {
      "Authorization", "Bearer " + issuer.token(OidcIssuer.AUDIENCE, scopes, email)
    };
  }
}
