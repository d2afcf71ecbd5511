package id.kabar.orders.order;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;

@WholeService
@Tag("slow")
@Tag("sql")
class BrandsIT {

  private final String number = UUID.randomUUID().toString();

  @Autowired Shop shop;

  @Test
  void laterAndRebuiltEventsInheritTheBrand() {
    String id = order("/orders", "'payLater': true, 'brand': ' Tee '").text("id");
    order("/payments", "'brand': ''");
    shop.report("/refunds", "{'orderNumber': '%s', 'reference': 'r', 'amount': 1}", number);
    email("'orderNumber': '" + number + "'");

    assertThat(shop.inOutbox(id, "brand")).containsExactly("tee", "tee", "tee", "tee");
    assertThat(shop.get("/orders/" + id + "/events").json().findValuesAsString("brand"))
        .containsExactly("tee", "tee", "tee", "tee");
    assertThat(shop.get("/orders/" + id).text("brand")).isEqualTo("tee");
  }

  @Test
  void orderNumberBelongsToOneBrand() {
    String id = order("/orders", "'brand': 'tee'").text("id");

    assertThat(
            List.of(
                order("/payments", "'brand': 'kopi', 'revision': 2"),
                email("'brand': 'kopi', 'orderNumber': '" + number + "'")))
        .allMatch(
            response ->
                response.status() == 409 && response.body().contains("brand is kopi, but tee"));
    assertThat(shop.inOutbox(id, "eventId")).isEmpty();
  }

  @Test
  void unpaidOrderWithoutABrandTakesThatOfItsPayment() {
    order("/orders", "'brand': null");

    assertThat(shop.inOutbox(order("/payments", "'brand': 'tee'").text("id"), "brand"))
        .containsExactly("tee");
  }

  @Test
  void paidOrderNeverChangesItsBrand() {
    String id = order("/payments", "'brand': null").text("id");

    assertThat(order("/payments", "'brand': 'tee'").status()).isEqualTo(200);
    assertThat(followUps("tee")).extracting(Response::status).containsOnly(201);
    assertThat(shop.get("/orders/" + id).json().hasNonNull("brand")).isFalse();
    assertThat(shop.inOutbox(id, "brand")).hasSize(4).containsOnlyNulls();
  }

  @Test
  void laterReportIsRejectedOnlyForAnotherBrand() {
    String id = order("/payments", "'brand': 'tee'").text("id");

    assertThat(followUps("kopi"))
        .allMatch(it -> it.status() == 409 && it.body().contains("brand is kopi, but tee"));
    assertThat(followUps("Tee")).extracting(Response::status).containsOnly(201);
    assertThat(shop.inOutbox(id, "brand")).containsExactly("tee", "tee", "tee", "tee");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "/cancellations | 'orderNumber': '#'",
        "/orders/#/cancel | 'revision': 1",
        "/orders/#/shipments | 'reference': 's'"
      })
  void shipmentOrCancellationSetsNoBrand(String route, String fields) {
    String id = order("/orders", "'payLater': true").text("id");
    String body = "{'brand': '%s', " + fields.replace("#", number) + "}";

    assertThat(shop.report(route.replace("#", id), body, "tee").status()).isIn(200, 201);

    assertThat(shop.get("/orders/" + id).json().hasNonNull("brand")).isFalse();
  }

  @Test
  void standaloneEmailKeepsItsBrandEvenIfItIsSecret() {
    String id = email("'brand': 'tee', 'secret': true").text("id");

    assertThat(shop.inOutbox(id, "brand")).containsExactly("tee");
    assertThat(shop.get("/emails/" + id).text("brand")).isEqualTo("tee");
    assertThat(email("'brand': 'kopi', 'secret': true").status()).isEqualTo(409);
    assertThat(email("'secret': true").status()).isEqualTo(409);
  }

  @Test
  void brandIsTheNameOfAFolder() {
    assertThat(order("/payments", "'brand': '../tee'").fieldsAtFault()).containsExactly("brand");
    assertThat(email("'brand': 'Tee <post@tee.example>'").fieldsAtFault()).containsExactly("brand");
  }

  private Response order(String path, String fields) {
    return shop.report(
        path,
        "{'orderNumber': '%s', 'customerEmail': '%s@example.com', 'totalAmount': 100, %s}",
        number,
        number,
        fields);
  }

  private List<Response> followUps(String brand) {
    String body = "{'orderNumber': '%s', 'brand': '%s'%s}";
    return List.of(
        shop.report("/shipments", body, number, brand, ", 'reference': 's'"),
        shop.report("/refunds", body, number, brand, ", 'reference': 'r', 'amount': 1"),
        shop.report("/cancellations", body, number, brand, ""));
  }

  private Response email(String fields) {
    return shop.report(
        "/emails",
        "{'kind': 'note', 'key': '%s', 'to': 'to-%s@example.com', %s}",
        number,
        number,
        fields);
  }
}
