package id.kabar.orders.shopoutbox.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import id.kabar.orders.shopoutbox.ShopOutbox;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ShopOutboxMetricsTest {

  @Test
  void scrapeStartsTheSampleAndDoesNotHangWithTheShopsDatabase() {
    var backlog = new CompletableFuture<ShopOutbox.Backlog>();
    ShopOutbox outbox = mock();
    when(outbox.backlog()).thenAnswer(_ -> backlog.join());
    var meters = new SimpleMeterRegistry();
    var _ = new ShopOutboxMetrics(outbox, meters);
    Gauge waiting = meters.get("orders.shop.outbox.rows").tag("status", "waiting").gauge();
    verifyNoInteractions(outbox);

    assertThat(waiting.value()).isNaN();

    backlog.complete(new ShopOutbox.Backlog(3, null, false, 0, null, null, null));
    await().until(() -> waiting.value() == 3);
  }
}
