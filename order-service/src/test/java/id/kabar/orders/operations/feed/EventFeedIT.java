package id.kabar.orders.operations.feed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

@WholeService
@Tag("slow")
@Tag("sql")
class EventFeedIT {

  private static final String APPEND =
      """
      insert into outbox_event (aggregate_type, aggregate_id, event_type, payload)
      values ('Order', '%s', 'OrderPaid', '{}')
      """;

  @Autowired private Shop shop;
  @Autowired private EventFeed feed;
  private long cursor;

  @BeforeEach
  void skipEarlierEvents() {
    follow(1000);
  }

  @Test
  void listsEachEventOnceAcrossPagesWithoutCustomerData() {
    List<String> paid = List.of(pay(), pay(), pay());

    assertThat(shop.get("/events?after=" + cursor).body())
        .contains("id.kabar.OrderPaid.v1")
        .doesNotContain("@");
    assertThat(follow(2)).isEqualTo(paid);
    assertThat(follow(2)).isEmpty();
  }

  @Test
  void namesTheErrorOfTheDatabase() {
    shop.sql().execute("revoke delete on event_feed_intake from current_user");
    try {
      assertThat(shop.get("/events").text("databaseError"))
          .isEqualTo(
              "The orders database returned an error: permission denied for table event_feed_intake (SQL state 42501)");
    } finally {
      shop.sql().execute("grant delete on event_feed_intake to current_user");
    }
  }

  @Test
  void lateCommitIsListedAndDelaysNoOtherEvent() throws SQLException {
    String late = UUID.randomUUID().toString();
    try (Connection slow = requireNonNull(shop.sql().getDataSource()).getConnection();
        Statement statement = slow.createStatement()) {
      slow.setAutoCommit(false);
      statement.execute(APPEND.formatted(late));
      String early = pay();
      assertThat(follow(10)).containsExactly(early);
      slow.commit();
    }

    assertThat(follow(10)).containsExactly(late);
  }

  @Test
  void cursorFromAFormerPrimaryWithAFasterClockSkipsNothing() {
    cursor = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now().plusSeconds(600));
    String paid = pay();

    assertThat(follow(1000)).contains(paid);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void distinguishesUnpublishedPublishedAndDiscardedEvents(boolean alreadyListed) {
    String waiting = pay();
    String published = pay();
    String discarded = pay();
    if (alreadyListed) {
      follow(10);
    }
    shop.sql()
        .update(
            "update outbox_event set attempts = 1, parked_at = now() where aggregate_id = ?",
            discarded);
    shop.sql()
        .update("delete from outbox_event where aggregate_id in (?, ?)", published, discarded);

    assertThat(List.of(waiting, published, discarded))
        .map(order -> shop.get("/events/states?ids=" + eventOf(order)).text("events/0/state"))
        .containsExactly("UNPUBLISHED", "PUBLISHED", "DISCARDED");
    assertThat(shop.get("/orders/" + discarded + "/events").text("events/0/state"))
        .isEqualTo("DISCARDED");
  }

  @Test
  void rebuildsTheRecordWhenNoPayloadWasKept() {
    String order = pay();
    String payload = shop.payloadOf(order);
    shop.sql().update("delete from outbox_event where aggregate_id = ?", order);

    assertThat(shop.get("/events/" + eventOf(order)).text("value")).isEqualTo(payload);
    assertThat(shop.get("/events/" + UUID.randomUUID()).status()).isEqualTo(404);
  }

  @Test
  void listsAndRebuildsShipmentsAndRefunds() {
    String order = pay();
    shop.post("/orders/" + order + "/shipments", "{\"reference\": \"s\"}");
    shop.post("/orders/" + order + "/refunds", "{\"reference\": \"r\", \"amount\": 1}");

    assertThat(shop.get("/events?after=" + cursor).json().required("events").values())
        .map(event -> shop.get("/events/" + event.required("eventId").asString()).text("value"))
        .hasSize(3)
        .isEqualTo(
            shop.sql()
                .queryForList(
                    "select payload from outbox_event where aggregate_id = ? order by position",
                    String.class,
                    order));
  }

  @Test
  void ignoresEventsOfOtherWriters() {
    shop.sql().update(APPEND.formatted("not-a-uuid"));

    assertThat(follow(10)).isEmpty();
  }

  @Test
  void prunesOnlyExpiredEvents() {
    String expired = pay();
    String recent = pay();
    follow(10);
    shop.sql().update("update event_feed set position = 1 where order_id = ?::uuid", expired);

    feed.prune();

    cursor = 0;
    assertThat(follow(1000)).contains(recent).doesNotContain(expired);
  }

  @Test
  void namesThePeriodOfEventsThatExpiredAfterTheCursor() {
    pay();
    follow(10);
    long before = cursor;
    String expired = pay();
    Instant occurredAt =
        Instant.parse(shop.get("/events?after=" + before).text("events/0/occurredAt"));
    follow(10);

    shop.sql().update("delete from event_feed where order_id = ?::uuid", expired);

    assertThat(occurredAt)
        .isAfterOrEqualTo(shop.get("/events?after=" + before).text("expired/from"))
        .isEqualTo(shop.get("/events?after=" + before).text("expired/to"));
    assertThat(shop.get("/events?after=" + cursor).json().has("expired")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"?after=-1", "?after=x", "?limit=0", "?limit=1001", "/states", "/states?ids=x"})
  void rejectsInvalidParameters(String request) {
    assertThat(shop.get("/events" + request).status()).isEqualTo(400);
  }

  private String pay() {
    String order = shop.placeOrder();
    assertThat(shop.pay(order).status()).isEqualTo(200);
    return order;
  }

  private String eventOf(String order) {
    follow(1000);
    return shop.sql()
        .queryForObject("select id from event_feed where order_id = ?::uuid", String.class, order);
  }

  /** Reads to the end of the feed and returns the order ids. */
  private List<String> follow(int limit) {
    List<String> orders = new ArrayList<>();
    JsonNode page;
    do {
      page = shop.get("/events?after=" + cursor + "&limit=" + limit).json();
      page.required("events").forEach(event -> orders.add(event.required("orderId").asString()));
      cursor = page.required("next").asLong();
    } while (page.required("hasMore").asBoolean());
    return orders;
  }
}
