package id.kabar.notification.customers;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.orderservice.OrderServiceException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * The orders whose address was corrected, and whose events may therefore have a wrong one.
 *
 * <p>The list is requested from order-service and does not travel through Kafka, where it would
 * queue behind the very events that it corrects. Sending does not depend on the request: if it
 * fails, the latest list is used.
 */
@Component
public class CorrectedOrders {

  private static final Logger log = LoggerFactory.getLogger(CorrectedOrders.class);

  /** Bounds the requests under load, and how late a correction takes effect. */
  private static final Duration MAX_AGE = Duration.ofMillis(200);

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

  /** Short, because a request is made while emails are claimed. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Page(List<UUID> orderIds, Instant next) {}

  private final OrderServiceClient client;
  private final JdbcClient jdbc;
  private final Set<UUID> orders = ConcurrentHashMap.newKeySet();
  private final ReentrantLock refreshing = new ReentrantLock();

  private volatile long refreshAt = System.nanoTime();
  private Instant since = Instant.EPOCH;

  public CorrectedOrders(OrderServiceClient client, JdbcClient jdbc) {
    this.client = client;
    this.jdbc = jdbc;
  }

  /**
   * Returns whether the order's address was corrected.
   *
   * @throws OrderLookupFailed if neither order-service nor the database responds
   */
  public boolean contains(UUID order) {
    try {
      refreshIfStale(MAX_AGE);
    } catch (DataAccessException e) {
      throw new OrderLookupFailed("the list of corrected addresses is unavailable", false);
    }
    return orders.contains(order);
  }

  /** Records corrections, so that they take effect at once and survive a restart. */
  public void add(List<UUID> corrected) {
    UUID[] added = corrected.stream().filter(order -> !orders.contains(order)).toArray(UUID[]::new);
    if (added.length > 0) {
      jdbc.sql("insert into corrected_order select unnest(:orders) on conflict do nothing")
          .param("orders", added)
          .update();
      orders.addAll(corrected);
    }
  }

  /** Keeps the stored list recent while no email is sent, in case an outage begins. */
  @Scheduled(fixedDelay = 5, timeUnit = TimeUnit.SECONDS)
  void poll() {
    try {
      refreshIfStale(Duration.ZERO);
    } catch (DataAccessException e) {
      log.debug("Failed to update the corrected orders; retrying", e);
    }
  }

  private void refreshIfStale(Duration validFor) {
    if (!client.isConfigured() || System.nanoTime() - refreshAt < 0) {
      return;
    }
    refreshing.lock(); // concurrent emails share one request
    try {
      if (System.nanoTime() - refreshAt >= 0) {
        Duration pause = refresh() ? validFor : PAUSE_AFTER_FAILURE;
        refreshAt = System.nanoTime() + pause.toNanos();
      }
    } finally {
      refreshing.unlock();
    }
  }

  /** Returns false if order-service did not respond; the client logs why. */
  private boolean refresh() {
    try {
      Page page = client.get(Page.class, TIMEOUT, "/corrected-orders?since={since}", since);
      add(page.orderIds());
      since = page.next();
      return true;
    } catch (OrderServiceException e) {
      orders.addAll(jdbc.sql("select order_id from corrected_order").query(UUID.class).list());
      return false;
    }
  }
}
