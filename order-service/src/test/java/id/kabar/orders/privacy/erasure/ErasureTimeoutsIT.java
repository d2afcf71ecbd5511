package id.kabar.orders.privacy.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** An erasure has its own connections, and may take longer than any timeout of the pool. */
@WholeService
@Tag("slow")
class ErasureTimeoutsIT {

  @Autowired Shop shop;
  @Autowired LostErasures erasures;
  @Autowired JdbcTemplate jdbc;
  @Autowired TransactionTemplate transaction;

  @AfterEach
  void dropTrigger() {
    jdbc.execute("drop function during_erasure cascade");
  }

  @Test
  void locksOrdersWithATimeoutForSilenceButNoneForStatements() {
    whenOrdersAreErased(
        "assert current_setting('idle_in_transaction_session_timeout') = '30s' and current_setting('statement_timeout') = '0'");

    var response = shop.post("/erasures", "{\"address\": \"silent@example.com\"}", Shop.operator());

    assertThat(response.status()).as(response.body()).isEqualTo(200);
  }

  @Test
  void slowRepeatAfterARestoreKeepsItsCallersTransaction() {
    whenOrdersAreErased("perform pg_sleep(3.5)");
    String lost =
        """
        {"salt": "%s", "digest": "nobody@slow-repeat.example", "former_only": false, "erased_at": "2026-01-01T00:00:00Z",
         "ids": [], "order_numbers": [], "event_ids": [], "kept_ids": []}
        """
            .formatted(UUID.randomUUID());

    transaction.executeWithoutResult(
        status -> {
          jdbc.execute("set local idle_in_transaction_session_timeout = '3s'");
          erasures.repeat(lost);
          assertThat(jdbc.queryForObject("select 1", Integer.class)).isOne();
        });
  }

  private void whenOrdersAreErased(String statement) {
    jdbc.execute(
        """
        create function during_erasure() returns trigger language plpgsql as $$ begin %s; return null; end $$;
        create trigger during_erasure before update on orders execute function during_erasure()
        """
            .formatted(statement));
  }
}
