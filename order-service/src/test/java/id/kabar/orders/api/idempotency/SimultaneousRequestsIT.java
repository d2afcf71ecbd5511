package id.kabar.orders.api.idempotency;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import id.kabar.testservers.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Requests under a key that meet each other, or break off. */
@WholeService
class SimultaneousRequestsIT {

  @Autowired Shop shop;

  private final String key = UUID.randomUUID().toString();
  private final String[] keyed = {"Idempotency-Key", key};

  @Test
  void rejectsASecondRequestWhileTheFirstIsInFlight() throws Exception {
    String id = shop.placeOrder();
    CompletableFuture<Response> first;
    try (Connection _ = holdingRowOf(id)) {
      first = payingBehindARow(id);

      Response second = shop.pay(id, keyed);

      assertThat(second.status()).isEqualTo(409);
      assertThat(second.type()).isEqualTo("request-in-progress");
    }
    assertThat(first.get(30, SECONDS).status()).isEqualTo(200);
    assertThat(shop.pay(id, keyed).body()).isEqualTo(first.join().body());
    assertThat(shop.eventsOf(id)).isEqualTo(1);
  }

  @Test
  void twentyAtOnceUnderOneKeyPlaceOneOrder() throws Exception {
    List<Response> responses = Shop.atOnce(20, () -> shop.post("/orders", Shop.ORDER, keyed));

    assertThat(responses).extracting(Response::status).contains(201).isSubsetOf(201, 409);
    assertThat(responses.stream().filter(a -> a.status() == 201).map(Response::body).distinct())
        .hasSize(1);
    assertThat(responses.stream().filter(a -> a.status() == 409).map(Response::type).distinct())
        .isSubsetOf("request-in-progress");
  }

  @Test
  void aRequestThatBreaksOffLeavesNothingBehindAndMayBeTriedAgain() throws Exception {
    String id = shop.placeOrder();
    try (Connection _ = holdingRowOf(id)) {
      CompletableFuture<Response> first = payingBehindARow(id);
      TestPostgres.shared()
          .admin()
          .execute(
              """
              select pg_terminate_backend(pid)
              from pg_stat_activity
              where wait_event_type = 'Lock' and query like 'select%from orders%'
              """);
      assertThat(first.get(30, SECONDS).status()).isEqualTo(503);
    }
    assertThat(shop.statusOf(id)).isEqualTo("PENDING");
    assertThat(shop.eventsOf(id)).isZero();

    assertThat(shop.pay(id, keyed).status()).isEqualTo(200);
    assertThat(shop.eventsOf(id)).isEqualTo(1);
  }

  @Test
  void theLoserOfARaceGetsTheNewStatusOfTheOrder() throws Exception {
    String id = shop.placeOrder();
    CompletableFuture<Response> loser;
    try (Connection winner = holdingRowOf(id);
        Statement change = winner.createStatement()) {
      loser = payingBehindARow(id);
      change.execute("update orders set status = 'CANCELLED' where id = '" + id + "'");
      winner.commit();
    }

    assertThat(loser.get(30, SECONDS).text("detail")).contains("is CANCELLED");
    assertThat(shop.eventsOf(id)).isZero();
  }

  @Test
  void aCommitThatFailsStoresNoResponse() {
    shop.sql()
        .execute(
            """
            create function reject_response() returns trigger language plpgsql as
              $$ begin raise exception 'rejected at commit'; end $$;
            create constraint trigger reject_response after insert on idempotent_answer
              deferrable initially deferred
              for each row when (new.key = '%s') execute function reject_response();
            """
                .formatted(key));
    try {
      Response failed = shop.post("/orders", Shop.ORDER, keyed);

      assertThat(failed.status()).isEqualTo(500);
      assertThat(failed.type()).isEqualTo("internal-error");
      assertThat(failed.header("Location")).isEmpty();
    } finally {
      shop.sql().execute("drop function reject_response cascade");
    }
    Response again = shop.post("/orders", Shop.ORDER, keyed);
    assertThat(again.status()).isEqualTo(201);
    assertThat(again.header("Idempotency-Replayed")).isEmpty();
  }

  private Connection holdingRowOf(String id) throws SQLException {
    Connection holder = shop.database().connect();
    holder.setAutoCommit(false);
    try (Statement lock = holder.createStatement()) {
      lock.execute("select from orders where id = '" + id + "' for update");
    }
    return holder;
  }

  /** Returns when the payment waits for the order's row. */
  private CompletableFuture<Response> payingBehindARow(String id) {
    CompletableFuture<Response> payment = CompletableFuture.supplyAsync(() -> shop.pay(id, keyed));
    shop.awaitLockWait("select");
    return payment;
  }
}
