package id.kabar.orders.order.web;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

@WholeService
@Tag("slow")
@Tag("sql")
class OrderListIT {

  @Autowired Shop shop;
  private List<String> newestFirst;

  @BeforeEach
  void twentyFiveOrders() {
    shop.sql().update("delete from orders");
    newestFirst = IntStream.range(0, 25).mapToObj(n -> shop.placeOrder()).toList().reversed();
  }

  @Test
  void showsEachOrderOnceTheNewestFirstThoughAllAreOfOneMomentAndMoreArePlaced() {
    shop.sql().update("update orders set created_at = '2026-11-30T12:00:00Z'");

    Response first = shop.get("/orders");
    shop.placeOrder();
    Response second = shop.get("/orders?after=" + first.text("next"));

    assertThat(ids(first)).isEqualTo(newestFirst.subList(0, 20));
    assertThat(ids(second)).isEqualTo(newestFirst.subList(20, 25));
    assertThat(second.json().get("next").isNull()).isTrue();
  }

  @Test
  void fillsPagesThatNeedSeveralQueries() {
    assertThat(ids(shop.get("/orders?limit=100"))).isEqualTo(newestFirst);
    assertThat(shop.get("/orders?limit=25").json().get("next").isNull()).isTrue();
    assertThat(ids(shop.get("/orders?limit=24"))).isEqualTo(newestFirst.subList(0, 24));
  }

  @Test
  void endsAPageOfLargeOrdersEarlyAndContinuesOnTheNext() {
    shop.sql()
        .update(
            """
            update orders
            set items = (
                select json_agg(json_build_object('name', repeat('x', 100), 'quantity', 1, 'unitAmount', 0))
                from generate_series(1, 500))
            """);

    Response first = shop.get("/orders?limit=100");
    Response second = shop.get("/orders?limit=100&after=" + first.text("next"));

    assertThat(ids(first)).isEqualTo(newestFirst.subList(0, 15)); // 70 KB each
    assertThat(ids(second)).isEqualTo(newestFirst.subList(15, 25));
    assertThat(second.json().get("next").isNull()).isTrue();
  }

  @Test
  void keepsToAStatus() {
    shop.pay(newestFirst.get(2));
    shop.pay(newestFirst.get(7));
    shop.cancel(newestFirst.get(4));

    assertThat(ids(shop.get("/orders?status=paid")))
        .containsExactly(newestFirst.get(2), newestFirst.get(7));
    assertThat(ids(shop.get("/orders?status=CANCELLED"))).containsExactly(newestFirst.get(4));
    Response first = shop.get("/orders?status=PENDING&limit=21");
    Response rest = shop.get("/orders?status=PENDING&limit=21&after=" + first.text("next"));
    assertThat(ids(first)).hasSize(21);
    assertThat(ids(rest)).containsExactly(newestFirst.getLast());
  }

  @Test
  void keepsToACustomerHoweverTheAddressIsWritten() {
    String hers = shop.placeOrder("Ani@Müller.example");

    assertThat(ids(shop.get("/orders?customerEmail=ani@xn--mller-kva.example")))
        .containsExactly(hers);
    String unquoted = shop.placeOrder("ani.@docomo.example");
    assertThat(ids(shop.get("/orders?customerEmail=%22ani.%22@docomo.example")))
        .containsExactly(unquoted);
    assertThat(shop.get("/orders?customerEmail=nobody@example.com").body())
        .isEqualTo("{\"orders\":[],\"next\":null}");
  }

  @Test
  void showsAnOrderAsItIsShownAlone() {
    Response paid = shop.pay(newestFirst.getFirst());

    assertThat(shop.get("/orders/" + newestFirst.getFirst()).json()).isEqualTo(paid.json());
    assertThat(shop.get("/orders?limit=1").json().at("/orders/0")).isEqualTo(paid.json());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status=settled",
        "status=",
        "status=PAID,PENDING",
        "after=x",
        "after=",
        "after=AAAA",
        "after=019ad0d2-0000-7000-8000-000000000001",
        "limit=0",
        "limit=101",
        "limit=-1",
        "limit=1.5",
        "limit=99999999999",
        "limit=1&limit=2",
        "customerEmail=ani"
      })
  void whatItDoesNotUnderstandIsNamed(String question) {
    Response rejected = shop.get("/orders?" + question);

    assertThat(rejected.status()).isEqualTo(400);
    assertThat(rejected.fieldsAtFault()).containsExactly(question.replaceAll("=.*", ""));
  }

  private static List<String> ids(Response page) {
    return page.json().get("orders").valueStream().map(o -> o.get("id").stringValue()).toList();
  }
}
