package id.kabar.systemtests;

import id.kabar.localstack.servers.ServerFailed;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Customers who place and pay orders in the background, at a steady rate and whether or not earlier
 * ones were served, until it is closed. An order or a payment that is refused is not tried again.
 */
final class Load implements AutoCloseable {

  private final Shop shop;
  private final AtomicInteger paid = new AtomicInteger();
  private final Collection<String> refusals = new ConcurrentLinkedQueue<>();
  private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService customers = Executors.newVirtualThreadPerTaskExecutor();

  Load(Shop shop, int ordersPerSecond) {
    this.shop = shop;
    long pause = TimeUnit.SECONDS.toNanos(1) / ordersPerSecond;
    var _ =
        clock.scheduleAtFixedRate(
            () -> customers.execute(this::buy), 0, pause, TimeUnit.NANOSECONDS);
  }

  /** Orders whose payment was confirmed to their customer. */
  int paid() {
    return paid.get();
  }

  /** What refused orders and payments were answered, or why they were not. */
  List<String> refusals() {
    return List.copyOf(refusals);
  }

  /** No more customers come; returns when the last has been answered. */
  @Override
  public void close() {
    clock.close();
    customers.close();
  }

  private void buy() {
    try {
      shop.buy();
      paid.incrementAndGet();
    } catch (ServerFailed refusal) {
      refusals.add(String.valueOf(refusal.getMessage()));
    }
  }
}
