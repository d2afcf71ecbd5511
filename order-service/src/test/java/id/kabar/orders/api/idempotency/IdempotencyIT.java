package id.kabar.orders.api.idempotency;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import java.io.IOException;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Repeated requests with an Idempotency-Key. */
@WholeService
@Tag("slow")
@Tag("sql")
class IdempotencyIT {

  private static final String HEADER = "Idempotency-Key";
  private static final String ANOTHER_ORDER = Shop.ORDER.replace("15", "16");

  @Autowired Shop shop;

  private final String key = UUID.randomUUID().toString();
  private final String[] keyed = {HEADER, key};

  @Test
  void theSameRequestPlacesOneOrderAndGetsTheSameResponse() {
    Response first = shop.post("/orders", Shop.ORDER, keyed);
    Response second = shop.post("/orders", Shop.ORDER, keyed);

    assertThat(first.status()).isEqualTo(201);
    assertThat(first.header("Idempotency-Replayed")).isEmpty();
    assertRepeated(second, first);
    assertThat(second.header("Location")).isPresent().isEqualTo(first.header("Location"));
  }

  @Test
  void aRetriedPaymentGetsTheResponseThatWasLost() throws IOException {
    String id = shop.placeOrder();
    String request =
        """
        POST /orders/%s/pay HTTP/1.1\r
        Host: localhost\r
        Idempotency-Key: %s\r
        Content-Length: 0\r
        \r
        """
            .formatted(id, key);
    try (Socket client = new Socket("localhost", shop.port())) {
      client.getOutputStream().write(request.getBytes(US_ASCII));
    }
    await().untilAsserted(() -> assertThat(shop.statusOf(id)).isEqualTo("PAID"));

    Response again = shop.pay(id, keyed);

    assertThat(again.status()).isEqualTo(200);
    assertThat(again.text("status")).isEqualTo("PAID");
    assertThat(again.header("Idempotency-Replayed")).contains("true");
    assertThat(shop.eventsOf(id)).isEqualTo(1);
  }

  @Test
  void anotherBodyOrAnotherAddressUnderTheKeyIsRejected() {
    String id = shop.placeOrder();
    shop.post("/orders", Shop.ORDER, keyed);

    for (Response other :
        List.of(shop.post("/orders", ANOTHER_ORDER, keyed), shop.pay(id, keyed))) {
      assertThat(other.status()).isEqualTo(422);
      assertThat(other.type()).isEqualTo("idempotency-key-reused");
    }
    assertThat(shop.statusOf(id)).isEqualTo("PENDING");
  }

  @Test
  void theSameOrderWrittenDifferentlyIsTheSameOrder() {
    Response first = shop.post("/orders", Shop.ORDER, keyed);
    String same = "{\"totalAmount\":1.5e7,\n\"customerEmail\":\"\\u0061ni@example.com\"}";

    assertRepeated(shop.post("/orders", same, keyed), first);
  }

  @Test
  void aResponseOfAReleaseThatComparedBytesIsFoundByThem() {
    Response first = shop.post("/orders", Shop.ORDER, keyed);
    shop.sql().update("update idempotent_answer set meaning = null where key = ?", key);

    assertRepeated(shop.post("/orders", Shop.ORDER, keyed), first);
    assertThat(shop.post("/orders", ANOTHER_ORDER, keyed).status()).isEqualTo(422);
  }

  @Test
  void aReplicaThatComparesBytesFindsThemInOurResponses() throws NoSuchAlgorithmException {
    shop.post("/orders", Shop.ORDER, keyed);

    String request = "POST /orders?null\n" + Shop.ORDER;
    assertThat(stored("fingerprint", byte[].class))
        .isEqualTo(MessageDigest.getInstance("SHA-256").digest(request.getBytes(US_ASCII)));
  }

  @Test
  void aRejectionIsStoredToo() {
    String cancelled = shop.placeOrder();
    shop.cancel(cancelled);
    String nobody = UUID.randomUUID().toString();

    Response conflict = shop.pay(cancelled, keyed);
    Response unknown = shop.pay(nobody, HEADER, "404" + key);

    assertThat(conflict.type()).isEqualTo("order-not-pending");
    assertThat(unknown.type()).isEqualTo("order-not-found");
    assertRepeated(shop.pay(cancelled, keyed), conflict);
    assertRepeated(shop.pay(nobody, HEADER, "404" + key), unknown);
  }

  @Test
  void aMalformedRequestIsNotStored() {
    assertThat(shop.post("/orders", "{", keyed).status()).isEqualTo(400);
    assertThat(shop.post("/orders", "{}", keyed).status()).isEqualTo(400);
    String largest = Shop.ORDER.replace("15000000", "1000e2147483647");
    assertThat(shop.post("/orders", largest, keyed).status()).isEqualTo(400);
    assertThat(shop.post("/orders", Shop.ORDER, keyed).status()).isEqualTo(201);
  }

  @Test
  void aKeyExpiresAfterADayOfTheDatabasesClock() {
    Response first = shop.post("/orders", Shop.ORDER, keyed);
    String hours = "extract(epoch from expires_at - clock_timestamp()) / 3600";
    assertThat(stored(hours, Double.class)).isBetween(23.9, 24.0);
    shop.sql()
        .update("update idempotent_answer set expires_at = clock_timestamp() where key = ?", key);

    Response another = shop.post("/orders", ANOTHER_ORDER, keyed);

    assertThat(another.status()).isEqualTo(201);
    assertThat(another.text("id")).isNotEqualTo(first.text("id"));
    assertRepeated(shop.post("/orders", ANOTHER_ORDER, keyed), another);
  }

  @Test
  void pruningDeletesOnlyExpiredResponses(@Autowired StoredResponses responses) {
    shop.post("/orders", Shop.ORDER, HEADER, "kept-" + key);
    shop.sql()
        .update(
            """
            insert into idempotent_answer (key, fingerprint, status, body, expires_at)
            select ? || n, '', 200, '', clock_timestamp() from generate_series(1, 2500) n
            """,
            "old-" + key);

    responses.prune();

    String left = "select key from idempotent_answer where strpos(key, ?) > 0";
    assertThat(shop.sql().queryForList(left, String.class, key)).containsExactly("kept-" + key);
  }

  @Test
  void aKeyIsGivenOnceWith1To255VisibleAsciiCharacters() {
    String maximum = "~".repeat(219) + key;
    assertThat(shop.post("/orders", Shop.ORDER, HEADER, maximum).status()).isEqualTo(201);

    for (String bad : List.of("", "a b", "~" + maximum)) {
      Response rejected = shop.post("/orders", Shop.ORDER, HEADER, bad);
      assertThat(rejected.status()).isEqualTo(400);
      assertThat(rejected.fieldsAtFault()).containsExactly(HEADER);
    }
    assertThat(shop.post("/orders", Shop.ORDER, HEADER, key, HEADER, key + "2").fieldsAtFault())
        .containsExactly(HEADER);
    assertThat(shop.get("/orders", HEADER, "a b").status()).as("of no use to look").isEqualTo(200);
  }

  private static void assertRepeated(Response again, Response first) {
    assertThat(again.status()).isEqualTo(first.status());
    assertThat(again.body()).isEqualTo(first.body());
    assertThat(again.header("Content-Type")).isPresent().isEqualTo(first.header("Content-Type"));
    assertThat(again.header("Idempotency-Replayed")).contains("true");
  }

  private <T> T stored(String column, Class<T> type) {
    return shop.sql()
        .queryForObject("select " + column + " from idempotent_answer where key = ?", type, key);
  }
}
