package id.kabar.orders;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop.Response;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** A JVM that writes numbers in Persian still writes machines' text as machines read it. */
@WholeService
class PersianIT {

  private static final Locale BEFORE = Locale.getDefault();

  @Autowired Shop shop;

  @BeforeAll
  static void speakPersian() {
    Locale.setDefault(Locale.forLanguageTag("fa-IR"));
    assertThat("%d".formatted(4)).isEqualTo("۴");
  }

  @AfterAll
  static void speakAsBefore() {
    Locale.setDefault(BEFORE);
  }

  @Test
  void problemsTellTheirStatusInAscii() {
    List<Response> refusals =
        List.of(
            new RawClient(shop.port()).send("GET /orders/%zz HTTP/1.1\nHost: localhost"),
            shop.post("/orders", "{"),
            shop.post("/orders", "{\"totalAmount\": 9007199254740992}"),
            shop.post("/orders", " ".repeat(70_000)),
            shop.get("/nowhere"));

    assertThat(refusals)
        .allSatisfy(
            refusal -> {
              assertThat(refusal.json().get("status").intValue()).isEqualTo(refusal.status());
              assertThat(refusal.body()).isASCII();
            });
  }

  @Test
  void paymentsAndMetricsAreWrittenInAscii() {
    String id = shop.placeOrder();
    String key = UUID.randomUUID().toString();

    Response paid = shop.pay(id, "Idempotency-Key", key);

    assertThat(paid.status()).isEqualTo(200);
    assertThat(shop.pay(id, "Idempotency-Key", key).body()).isEqualTo(paid.body());
    String written = "select payload::text || headers from outbox_event where aggregate_id = ?";
    assertThat(shop.sql().queryForObject(written, String.class, id)).isASCII();
    assertThat(shop.manage("/actuator/prometheus").body()).isASCII();
  }
}
