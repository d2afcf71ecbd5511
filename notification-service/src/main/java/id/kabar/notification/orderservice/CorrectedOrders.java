package id.kabar.notification.orderservice;

import static java.util.Objects.requireNonNullElse;
import static java.util.function.Predicate.not;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.orderservice.AddressState.Confirmed;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The orders whose address was corrected or erased, and whose events may therefore have one that
 * must not be used. An order is listed with its own id, those of its events, and a key of its
 * number. A requested email whose recipient was erased is listed with its {@code emailId}, which
 * does not affect its order.
 *
 * <p>The list is requested from order-service and does not travel through Kafka, where it would
 * queue behind the very events that it corrects. It only grows, and is the union of
 * order-service's, the stored one and the one in memory, so it survives a restore of either
 * database. Sending depends on the request only if the stored list may have lost entries, or while
 * order-service recovers its own from the shop's outbox.
 */
@Component
public class CorrectedOrders {

  /** Bounds the requests under load, and how late a correction takes effect. */
  private static final Duration MAX_AGE = Duration.ofMillis(200);

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

  /** Short, because a request is made while emails are claimed. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** Small enough for the timeout. */
  private static final int PAGE_SIZE = 500;

  private static final String UNAVAILABLE =
      "the list of corrected and erased orders is unavailable";

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Page(
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<UUID> orderIds,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<UUID> eventIds,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<UUID> erasedOrderIds,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<UUID> erasedEventIds,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<AddressState> addresses,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> failedCorrections,
      @JsonSetter(nulls = Nulls.AS_EMPTY) List<FormerAddress> erasedFormerAddresses,
      @Nullable Boolean recovering,
      Instant next,
      @Nullable Boolean more) {}

  /** An erasure with {@code formerOnly} that order-service has repeated after a restore. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record FormerAddress(UUID salt, String digest, Set<UUID> keptIds) {}

  private enum Received {
    NOTHING,
    PART,
    ALL
  }

  private final OrderServiceClient client;
  private final CorrectedOrderTable table;
  private final Set<UUID> corrected = ConcurrentHashMap.newKeySet();
  private final Set<UUID> erased = ConcurrentHashMap.newKeySet();
  private final Map<UUID, Confirmed> confirmed = new HashMap<>();
  private final Set<FormerAddress> formerAddresses = ConcurrentHashMap.newKeySet();

  private final BlockingQueue<UUID> changedOrders = new LinkedBlockingQueue<>();

  /** Fair, so that a sender waits for one page and not for the whole list. */
  private final ReentrantLock updating = new ReentrantLock(true);

  private volatile long refreshAt = System.nanoTime();
  private volatile boolean current;
  private volatile boolean recovering;
  private long requestAt = System.nanoTime();
  private Instant since = Instant.EPOCH;
  private CorrectedOrderTable.@Nullable State merged;

  public CorrectedOrders(OrderServiceClient client, JdbcClient jdbc) {
    this.client = client;
    this.table = new CorrectedOrderTable(jdbc);
  }

  /** Returns whether the address was corrected, according to the latest refresh. */
  public boolean isCorrected(UUID order, UUID event) {
    return corrected.contains(order) || corrected.contains(event);
  }

  /** Also covers a failed correction, and an order that was lost and reported again. */
  public boolean mayBeCorrected(String numberOrId) {
    return corrected.contains(AddressState.keyOf(numberOrId));
  }

  /**
   * Requests the personal fields of an email to an order's customer.
   *
   * @throws AddressInDoubt if a correction has failed, or order-service has lost one
   */
  public ObjectNode withoutDoubt(String numberOrId, Supplier<ObjectNode> request) {
    // Read first: otherwise a correction in between would appear to be lost.
    Optional<Confirmed> known = confirmed(numberOrId);
    ObjectNode fields = request.get();
    if (fields.hasNonNull("addressState")
        && !fields.path("customerEmail").asString("").equals(OrderService.ERASED)) {
      var state = JsonMapper.shared().treeToValue(fields.get("addressState"), AddressState.class);
      if (state.correctionFailed()) {
        throw new AddressInDoubt("A correction of this order has failed in the shop's outbox");
      }
      if (known.filter(state::hasLost).isPresent()) {
        throw new AddressInDoubt(
            "order-service has lost a correction or erasure of this order in a restore or failover");
      }
    }
    return fields;
  }

  private Optional<Confirmed> confirmed(String numberOrId) {
    try {
      return table.confirmed(AddressState.keyOf(numberOrId));
    } catch (DataAccessException e) {
      throw new OrderLookupFailed(UNAVAILABLE, false);
    }
  }

  /** Returns whether the customer was erased, according to the latest refresh. */
  public boolean isErased(@Nullable UUID order, @Nullable UUID event) {
    return (order != null && erased.contains(order)) || (event != null && erased.contains(event));
  }

  /** Also covers a requested email that was erased without its order. */
  public boolean isErased(@Nullable UUID order, @Nullable UUID event, byte @Nullable [] payload) {
    return isErased(order, event)
        || (!erased.isEmpty() && isErased(StoredEvent.of(payload).uuid("emailId"), null));
  }

  /** The caller removes those that it has applied. */
  public Set<FormerAddress> formerAddresses() {
    return formerAddresses;
  }

  /** Adds the orders whose address may have changed since the last call; after a start, all. */
  public void drainChangedOrdersTo(Collection<UUID> orders) {
    changedOrders.drainTo(orders);
  }

  /** Records corrections, so that they take effect at once and survive a restart. */
  public void add(List<UUID> orders) {
    locked(() -> store(orders, false));
  }

  /** Records erasures permanently. */
  public void addErased(Collection<UUID> ids) {
    locked(() -> store(ids, true));
  }

  /**
   * Refreshes the list before an email is sent.
   *
   * @throws OrderLookupFailed if the list may lack entries
   */
  public void requireCurrent() {
    try {
      if (!refreshIfStale()) {
        throw new OrderLookupFailed(
            "the database was restarted or restored, and emails wait for the list of corrected and erased orders: "
                + client
                    .failure()
                    .orElse(
                        recovering
                            ? "order-service is recovering it from the shop's outbox"
                            : "order-service has not returned it yet"),
            false);
      }
    } catch (DataAccessException e) {
      throw new OrderLookupFailed(UNAVAILABLE, false);
    }
  }

  /**
   * Refreshes the list, by at most one page, unless that was just done. Call it outside a
   * transaction.
   *
   * @return false if a restore may have removed entries, and order-service has not returned its
   *     whole list since
   */
  public boolean refreshIfStale() {
    if (isDue(refreshAt)) {
      // Checked again, so that concurrent emails share one request.
      locked(() -> isDue(refreshAt) ? update(isDue(requestAt)) : Received.NOTHING);
    }
    return current;
  }

  /**
   * Refreshes the list before it is stale, unless another thread does. Other emails use it
   * meanwhile, whereas all of them would wait for a stale one.
   */
  public void refreshAhead() {
    if (updating.tryLock()) {
      try {
        if (isDue(refreshAt - MAX_AGE.toNanos() / 2)) {
          update(isDue(requestAt));
        }
      } finally {
        updating.unlock();
      }
    }
  }

  /** Refreshes the list however recent it is, up to the last page. */
  public void refresh() {
    while (locked(() -> update(true)) == Received.PART) {}
  }

  private Received update(boolean mayRequest) {
    CorrectedOrderTable.State state = table.state();
    if (merged == null || !state.continues(merged)) {
      mergeWithTable();
    } else if (state.revision() > merged.revision()) {
      readFrom(merged.revision() + 1);
    }
    merged = state;
    Received received = mayRequest && client.isConfigured() ? request() : Received.NOTHING;
    if (received == Received.ALL && !recovering && !state.isComplete()) {
      table.markComplete(state);
    }
    current =
        !recovering
            && (received == Received.ALL || !client.isConfigured() || !state.mayHaveLostEntries());
    refreshAt = System.nanoTime() + MAX_AGE.toNanos();
    return received;
  }

  /** Reads the whole table, and writes back what a restore has removed. */
  private void mergeWithTable() {
    Set<UUID> storedErased = new HashSet<>(table.idsFrom(0, true));
    Set<UUID> stored = new HashSet<>(table.idsFrom(0, false));
    erased.addAll(storedErased);
    corrected.addAll(stored);
    corrected.removeAll(erased);
    table.addConfirmed(confirmed.values());
    table.add(erased.stream().filter(not(storedErased::contains)).toList(), true);
    table.add(corrected.stream().filter(not(stored::contains)).toList(), false);
  }

  /** Reads what other instances have added. */
  private void readFrom(long revision) {
    corrected.addAll(table.idsFrom(revision, false));
    erased.addAll(table.idsFrom(revision, true));
  }

  /** Requests the next page. The client logs a failure. */
  private Received request() {
    try {
      Page page =
          client.list(
              Page.class,
              TIMEOUT,
              "/corrected-orders?since={since}&limit={limit}",
              since,
              PAGE_SIZE);
      store(concat(page.erasedOrderIds(), page.erasedEventIds()), true);
      store(concat(page.orderIds(), page.eventIds()), false);
      storeAddresses(page);
      formerAddresses.addAll(page.erasedFormerAddresses());
      recovering = Boolean.TRUE.equals(page.recovering());
      since = page.next();
      return Boolean.TRUE.equals(page.more()) ? Received.PART : Received.ALL;
    } catch (OrderServiceException e) {
      requestAt = System.nanoTime() + PAUSE_AFTER_FAILURE.toNanos();
      return Received.NOTHING;
    }
  }

  private void storeAddresses(Page page) {
    List<Confirmed> changed =
        page.addresses().stream()
            .map(
                it ->
                    new Confirmed(
                        AddressState.keyOf(it.order()),
                        it.digest(),
                        requireNonNullElse(it.confirmedAt(), Instant.EPOCH)))
            .filter(it -> it.replaces(confirmed.get(it.orderKey())))
            .toList();
    table.addConfirmed(changed);
    store(
        concat(
            changed.stream().map(Confirmed::orderKey).toList(),
            page.failedCorrections().stream().map(AddressState::keyOf).toList()),
        false);
    changed.forEach(it -> confirmed.put(it.orderKey(), it));
    if (!changed.isEmpty()) { // consecutive pages overlap
      changedOrders.addAll(page.orderIds());
    }
  }

  /** Returns the ids that were new. */
  private List<UUID> store(Collection<UUID> ids, boolean erasure) {
    Set<UUID> known = erasure ? erased : corrected;
    List<UUID> added =
        ids.stream().filter(id -> !known.contains(id) && !erased.contains(id)).toList();
    if (!added.isEmpty()) {
      table.add(added, erasure);
      known.addAll(added);
    }
    return added;
  }

  private <T> T locked(Supplier<T> action) {
    updating.lock();
    try {
      return action.get();
    } finally {
      updating.unlock();
    }
  }

  private static boolean isDue(long nanoTime) {
    return System.nanoTime() - nanoTime >= 0;
  }

  private static List<UUID> concat(List<UUID> first, List<UUID> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
