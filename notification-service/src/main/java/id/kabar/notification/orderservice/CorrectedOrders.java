package id.kabar.notification.orderservice;

import id.kabar.notification.orderservice.AddressState.Confirmed;
import id.kabar.notification.orderservice.CorrectedOrderTable.State;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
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
 * queue behind the very events that it corrects. The stored copy only grows, so it survives a
 * restore of order-service's database. Its cursor is stored with it, so whatever a restore removes
 * here is requested again, and the {@link RecentEntries} are written back in case both have lost
 * them. Sending depends on the request only if a restore may have removed entries, while more pages
 * follow, while order-service recovers its own list from the shop's outbox, or after a refusal of
 * this service's credentials. Unlike an outage, a refusal hides changes that order-service goes on
 * accepting.
 */
@Component
public class CorrectedOrders {

  /** Bounds the requests under load, and how late a correction takes effect. */
  private static final Duration MAX_AGE = Duration.ofMillis(200);

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

  /** Short, because a request is made while emails are claimed. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** How long one caller goes on requesting pages. It may hold a claim meanwhile. */
  private static final Duration MAX_READING = Duration.ofSeconds(1);

  /** Small enough for the timeout. */
  private static final int PAGE_SIZE = 500;

  private static final String UNAVAILABLE =
      "the list of corrected and erased orders is unavailable";

  private enum Received {
    NOTHING,
    PART,
    ALL,
    /** A restore or failover has replaced order-service's list, so the cursor does not apply. */
    OTHER_LIST
  }

  /** The stored copy, as of the latest refresh. */
  private enum Copy {
    CURRENT,
    MORE_PAGES,
    INCOMPLETE
  }

  private final OrderServiceClient client;
  private final CorrectedOrderTable table;
  private final RecentEntries recent = new RecentEntries();

  /** Fair, so that a sender waits for one page and not for the whole list. */
  private final ReentrantLock updating = new ReentrantLock(true);

  /** Grows after this instance has changed the stored copy, or has seen another's change. */
  private final AtomicLong version = new AtomicLong();

  private volatile long refreshAt = System.nanoTime();
  private volatile Copy copy = Copy.INCOMPLETE;
  private volatile boolean recovering;
  private volatile @Nullable String refusal;
  private long requestAt = System.nanoTime();
  private @Nullable State followed;

  public CorrectedOrders(OrderServiceClient client, JdbcClient jdbc) {
    this.client = client;
    this.table = new CorrectedOrderTable(jdbc);
  }

  /** Looks the ids up in one query, as of the latest refresh. Skips nulls. */
  public Listing lookUp(Stream<? extends @Nullable UUID> ids) {
    return new Listing(table.find(ids.filter(Objects::nonNull).toArray(UUID[]::new)), recent);
  }

  /** Whether a stored email was erased, also as a requested email without its order. */
  public boolean isErased(@Nullable UUID order, @Nullable UUID event, byte @Nullable [] payload) {
    UUID email = Listing.emailIdOf(payload);
    return lookUp(Stream.of(order, event, email)).isErased(order, event, email);
  }

  /**
   * Refreshes the list and looks the ids up, before an email is sent.
   *
   * @throws OrderLookupFailed if the list may lack entries
   */
  public Listing lookUpCurrent(SharedLookup lookup) {
    requireCurrent();
    return forSending(() -> lookup.asOf(version.get(), this::lookUp));
  }

  /** Whether the current list has none of these ids. False if the list may lack entries. */
  public boolean isCertainlyUnlisted(List<UUID> ids) {
    try {
      return !lookUpCurrent(new SharedLookup(ids)).isListed(ids.toArray(UUID[]::new));
    } catch (OrderLookupFailed _) { // the email's next attempt reports the cause
      return false;
    }
  }

  /**
   * Requests the personal fields of an email to an order's customer.
   *
   * @throws AddressInDoubt if a correction has failed, or order-service has lost one
   */
  public ObjectNode withoutDoubt(String numberOrId, Supplier<ObjectNode> request) {
    // Read first: otherwise a correction in between would appear to be lost.
    Optional<Confirmed> known = forSending(() -> table.confirmed(Listing.keyOf(numberOrId)));
    ObjectNode fields = request.get();
    if (fields.hasNonNull("addressState") && OrderService.hasRecipient(fields)) {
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

  private static <T> T forSending(Supplier<T> query) {
    try {
      return query.get();
    } catch (DataAccessException e) {
      throw new OrderLookupFailed(UNAVAILABLE, false);
    }
  }

  /**
   * Records corrections, so that they take effect on this instance at once and survive a restart.
   */
  public void add(List<UUID> orders) {
    store(orders, false);
  }

  /** Records erasures permanently. */
  public void addErased(Collection<UUID> ids) {
    store(ids, true);
  }

  /** Under the lock, so that no refresh can write the recent entries back without these. */
  private void store(Collection<UUID> ids, boolean erased) {
    updating.lock();
    try {
      List<ListEntry> added =
          ids.stream().map(id -> ListEntry.of(id, erased)).filter(recent::isNew).toList();
      table.add(added);
      version.incrementAndGet();
      recent.addAll(added);
    } finally {
      updating.unlock();
    }
  }

  /**
   * Refreshes the list before an email is sent.
   *
   * @throws OrderLookupFailed if the list may lack entries
   */
  public void requireCurrent() {
    Copy refreshed = forSending(this::refreshedCopy);
    if (refreshed == Copy.MORE_PAGES) {
      throw new OrderLookupFailed.MorePages();
    }
    if (refreshed == Copy.INCOMPLETE) {
      throw new OrderLookupFailed(
          "emails wait for the list of corrected and erased orders: "
              + refusal()
                  .or(client::failure)
                  .orElse(
                      recovering
                          ? "order-service is recovering it from the shop's outbox"
                          : "order-service has not returned it yet"),
          false);
    }
  }

  /**
   * Refreshes the list, unless that was just done. The caller that receives a page also requests
   * the next ones, for a limited time. Call it outside a transaction.
   *
   * @return false if more pages follow, or if order-service has not returned its last page since a
   *     refusal, or since a restore that may have removed entries
   */
  public boolean refreshIfStale() {
    return refreshedCopy() == Copy.CURRENT;
  }

  private Copy refreshedCopy() {
    if (isDue(refreshAt)) {
      long until = System.nanoTime() + MAX_READING.toNanos();
      // Checked again, so that concurrent emails share one request.
      Received received =
          locked(() -> isDue(refreshAt) ? update(isDue(requestAt)) : Received.NOTHING);
      while (received == Received.PART && !isDue(until)) {
        received = locked(() -> update(isDue(requestAt)));
      }
    }
    return copy;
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

  /** Why the request for the list was refused, unless one has succeeded since. */
  Optional<String> refusal() {
    return Optional.ofNullable(refusal);
  }

  private Received update(boolean mayRequest) {
    State state = table.state();
    follow(state);
    Received received = mayRequest ? request(state) : Received.NOTHING;
    if (received == Received.OTHER_LIST) {
      table.startOver();
      return update(true);
    }
    if (received == Received.ALL && !recovering && !state.isComplete()) {
      table.markComplete(state);
    }
    boolean complete =
        !recovering && refusal == null && (received == Received.ALL || !state.mayHaveLostEntries());
    if (received == Received.PART) {
      copy = Copy.MORE_PAGES;
    } else {
      copy = complete ? Copy.CURRENT : Copy.INCOMPLETE;
    }
    refreshAt = System.nanoTime() + MAX_AGE.toNanos();
    return received;
  }

  /** Writes back what a restore may have removed, and reads what other instances have added. */
  private void follow(State state) {
    if (followed == null || !state.continues(followed)) {
      table.add(recent.all());
      recent.addAll(table.latestAfter(-1));
      version.incrementAndGet();
    } else if (state.revision() > followed.revision()) {
      recent.addAll(table.latestAfter(followed.revision()));
      version.incrementAndGet();
    }
    followed = state;
  }

  /** Requests the page at the stored cursor. The client logs a failure. */
  private Received request(State state) {
    ListPage page;
    try {
      page =
          client.list(
              ListPage.class,
              TIMEOUT,
              "/corrected-orders?cursor={cursor}&limit={limit}",
              state.nextCursor(),
              PAGE_SIZE);
    } catch (OrderServiceException e) {
      requestAt = System.nanoTime() + PAUSE_AFTER_FAILURE.toNanos();
      if (e.isRefusal()) {
        refusal = e.getMessage();
        table.markIncomplete(); // so that a restart during an outage does not end the wait
      }
      return Received.NOTHING;
    }
    refusal = null;
    boolean otherRestore = !Objects.equals(state.ordersRestoredAt(), page.restoredAt());
    if (Boolean.TRUE.equals(page.unknownCursor())
        || (otherRestore && state.ordersRestoredAt() != null)) {
      return Received.OTHER_LIST;
    }
    boolean more = Boolean.TRUE.equals(page.more());
    List<ListEntry> added = page.entries().stream().filter(recent::isNew).toList();
    if (more
        || !state.nextCursor().equals(page.nextCursor())
        || !added.isEmpty()
        || !page.erasedFormerAddresses().isEmpty()
        || otherRestore) {
      boolean addressChanged = added.stream().anyMatch(it -> it.digest() != null);
      table.addPage(state, page, addressChanged ? page.orderIds() : List.of());
      version.incrementAndGet();
      if (!more) { // old pages would displace entries that order-service has lost
        recent.addAll(added);
      }
    }
    recovering = Boolean.TRUE.equals(page.recovering());
    return more ? Received.PART : Received.ALL;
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
}
