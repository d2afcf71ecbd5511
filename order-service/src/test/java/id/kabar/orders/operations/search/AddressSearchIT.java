package id.kabar.orders.operations.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Search by the beginning of an address, and for its name at other domains. */
@WholeService
@Tag("slow")
@Tag("sql")
class AddressSearchIT {

  @Autowired Shop shop;
  @Autowired PendingIndexes indexes;
  @Autowired DataSource pool;

  private final String name = "r" + UUID.randomUUID().toString().substring(0, 8);

  @Test
  void findsOrdersAndEmailsByTheFirstThreeOrMoreCharacters() {
    String order = pay("Qzx" + name + "@gmial.com");
    String email = request("qzx" + name + ".b@example.com");

    assertThat(ids("QZX", "matches")).containsExactly(email, order);
    assertThat(ids("qzx" + name + "@gm", "matches")).containsExactly(order);
    assertThat(search("qzx").findValuesAsString("exact")).containsOnly("false");
    assertThat(ids("qz", "matches")).isEmpty();
    assertThat(shop.get("/search?q=qzx").json().get("matches")).isEmpty();
  }

  @Test
  void takesWildcardsAsTextAndOtherScriptsInAnotherCase() {
    request(name + "ab@example.com");
    String underscore = request(name + "_b@example.com");
    String cyrillic = request("Рина" + name + "@example.com");

    assertThat(ids(name + "_", "matches")).containsExactly(underscore);
    assertThat(ids(name + "%", "matches")).isEmpty();
    assertThat(ids("рина" + name, "matches")).containsExactly(cyrillic);
  }

  @Test
  void offersOtherDomainsOnlyForAnAddressWithoutAMatch() {
    String mistyped = request(name + "@gmial.com");
    String unrelated = request(name + "@example.com");
    request(name + "ldi@gmail.com");

    assertThat(ids(name + "@gmail.com", "matches")).isEmpty();
    assertThat(ids(name + "@gmail.com", "otherDomains")).containsExactly(mistyped, unrelated);
    assertThat(ids(name + "@gmial.com", "otherDomains")).isEmpty();
    assertThat(shop.get("/search?q=" + name + "@gmail.com").json().get("otherDomains")).isEmpty();
  }

  @Test
  void findsAnAddressInPastedText() {
    String email = request(name + "\\u0027o@gmial.com"); // an apostrophe

    for (String pasted :
        List.of("Rina <%s>", "mailto:%s?subject=Hi", "I am %s.", "\"%s\",", "'%s'", "“%s”")) {
      assertThat(ids(pasted.formatted(name + "'o@gmial.com"), "matches"))
          .as(pasted)
          .containsExactly(email);
      assertThat(ids(pasted.formatted(name + "'o@gmail.com"), "otherDomains"))
          .as(pasted)
          .containsExactly(email);
    }
    assertThat(ids(name + "'o@gmail", "otherDomains")).containsExactly(email);
    assertFindsNothing("@", "#@x", "@gmial.com", "zzz@@", "zzz@🎁");
  }

  @Test
  void busyAddressShowsItsNewestEmailsAndHidesNoOtherAddress() {
    String rare = request(name + "@gmial.com");
    List<String> busy =
        Stream.generate(() -> request(name + "@example.com")).limit(30).toList().reversed();

    assertThat(ids(name, "matches")).startsWith(busy.getFirst(), rare, busy.get(1));
    assertThat(search(name).get("more").asBoolean()).isTrue();
    assertThat(ids(name + "@example.com", "matches"))
        .isEqualTo(busy.subList(0, Search.MAX_MATCHES));
  }

  @Test
  void findsCorrectedAddressesButNoErasedOneOrItsPlaceholder() {
    String order = pay(name + "@gmial.com");
    String email = request(name + "@gmial.com");
    shop.report("/orders/" + order + "/corrections", "{'customerEmail': 'new%s@gmail.com'}", name);
    shop.report("/emails/" + email + "/recipients", "{'to': 'new%s@gmail.com'}", name);
    assertThat(ids(name, "matches")).containsExactly(email, order);
    assertThat(ids("new" + name, "matches")).containsExactly(email, order);

    erase(name + "@gmial.com", ", \"formerOnly\": true");
    String digest =
        shop.sql()
            .queryForObject(
                "select left(former_emails[1], 20) from orders where id = ?::uuid",
                String.class,
                order);
    assertThat(digest).matches("[0-9a-f]+");
    assertFindsNothing(name, name + "@gmail.com", digest);

    erase("new" + name + "@gmail.com", "");
    assertFindsNothing("new" + name, "erased@", "erased@kabar.example", "erased@kabar.invalid");
  }

  @Test
  void buildsAMissingIndexBesideWritesAndAgainAfterAnInterruption() throws Exception {
    Future<?> interrupted;
    String email = request(name + "@example.com");
    try (Connection writer = pool.getConnection();
        var threads = Executors.newSingleThreadExecutor()) {
      writer.setAutoCommit(false);
      writer
          .createStatement()
          .execute(
              "drop index email_request_by_address; commit; begin; lock email_request in row exclusive mode");
      try {
        interrupted =
            threads.submit(
                () -> {
                  indexes.buildAll();
                  return null;
                });
        String build =
            "from pg_stat_progress_create_index where datname = current_database() and phase like 'waiting%'";
        await()
            .until(
                () ->
                    shop.sql()
                        .queryForObject("select exists (select " + build + ")", Boolean.class));

        assertThat(request("other" + name + "@example.com")).isNotEmpty();
        assertThat(search(name).get("partialAddresses").asBoolean()).isFalse();
        assertThat(ids(name + "@example.com", "matches")).containsExactly(email);
        indexes.buildAll(); // as another instance, which must not wait
        shop.sql().execute("select pg_terminate_backend(pid, 60000) " + build);
      } finally {
        writer.rollback();
      }
    }
    assertThat(interrupted.exceptionNow()).isInstanceOf(SQLException.class);

    await()
        .untilAsserted(
            () -> {
              indexes.buildAll();
              assertThat(ids(name, "matches")).containsExactly(email);
            });
  }

  @Test
  void findsAFormerAddressWhileItsIndexIsMissing() {
    String order = pay(name + "@gmial.com");
    shop.report("/orders/" + order + "/corrections", "{'customerEmail': 'new%s@gmail.com'}", name);

    shop.sql().execute("drop index orders_by_former_address");

    assertThat(ids(name, "matches")).containsExactly(order);
    assertThat(ids(name + "@gmial.com", "matches")).containsExactly(order);
    await()
        .untilAsserted(
            () -> {
              indexes.buildAll();
              assertThat(shop.sql().queryForList("table pending_index")).isEmpty();
            });
  }

  private void assertFindsNothing(String... texts) {
    assertThat(texts)
        .allSatisfy(text -> assertThat(search(text).findValues("matchedBy")).as(text).isEmpty());
  }

  private void erase(String address, String options) {
    var response =
        shop.post(
            "/erasures", "{\"address\": \"" + address + "\"" + options + "}", Shop.operator());
    assertThat(response.status()).as(response.body()).isEqualTo(200);
  }

  private String pay(String address) {
    return shop.report(
            "/payments",
            "{'orderNumber': '%s', 'customerEmail': '%s', 'totalAmount': 1}",
            UUID.randomUUID(),
            address)
        .text("id");
  }

  private String request(String to) {
    return shop.report(
            "/emails", "{'kind': 'note', 'key': '%s', 'to': '%s'}", UUID.randomUUID(), to)
        .text("id");
  }

  private JsonNode search(String text) {
    var response = shop.get("/search?partialAddresses=true&q=" + URLEncoder.encode(text, UTF_8));
    assertThat(response.status()).as(response.body()).isEqualTo(200);
    return response.json();
  }

  private List<String> ids(String text, String list) {
    return search(text).get(list).findValuesAsString("id");
  }
}
