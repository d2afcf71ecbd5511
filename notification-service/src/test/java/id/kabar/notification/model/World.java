package id.kabar.notification.model;

import id.kabar.notification.kafka.GivenKafka;
import id.kabar.notification.model.SimulatedProvider.Message;
import id.kabar.notification.model.SimulatedShop.Order;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The real service and its database, between a simulated shop, Kafka and provider. */
final class World implements AutoCloseable {

  final VirtualTime time = new VirtualTime();
  final SimulatedKafka kafka = new SimulatedKafka();
  final SimulatedShop shop = new SimulatedShop(time, kafka);
  final SimulatedProvider provider = new SimulatedProvider(time);
  final RestorableDatabase database = new RestorableDatabase();
  final SteppedService service;

  private final SimulatedOrderApi orderApi;

  World() throws Exception {
    orderApi = new SimulatedOrderApi(shop);
    Map<String, Object> beans = new HashMap<>(GivenKafka.beansFor(kafka));
    beans.put("clock", time);
    beans.put("dataSource", database.dataSource());
    beans.put("simulated", provider);
    beans.put("meterRegistry", new SimpleMeterRegistry(SimpleConfig.DEFAULT, time));
    service =
        new SteppedService(
            beans,
            "email.provider=simulated",
            "notification.orders.url=" + orderApi.url(),
            "notification.ledger.claim-lifetime=10m",
            "notification.resend.per-order=100",
            "resilience4j.circuitbreaker.instances.email.sliding-window-size=100000",
            "resilience4j.circuitbreaker.instances.email.minimum-number-of-calls=100000",
            "logging.level.root=error");
  }

  void reset(boolean idempotencyKeys) {
    time.reset();
    kafka.reset();
    shop.reset();
    provider.reset(idempotencyKeys);
    database.reset();
  }

  /** What the provider has accepted for any address that the order has had. */
  List<Message> messagesOf(Order order) {
    return provider.accepted().stream()
        .filter(each -> shop.ownerOf(each.to()).equals(order))
        .toList();
  }

  void advance(Duration duration) {
    time.advance(duration);
    database.setTime(time.instant());
    service.expireCaches();
  }

  @Override
  public void close() {
    service.close();
    orderApi.close();
    database.close();
  }
}
