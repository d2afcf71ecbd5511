package id.kabar.orders.shopoutbox.erasure;

import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.report.Reports;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Carries erasures into the shop's outbox. A short pass erases the unfinished rows, so that the
 * reader does not apply them. Each erasure is stored until a pass over all rows succeeds.
 */
@Component
public class RowErasures {

  private static final Logger log = LoggerFactory.getLogger(RowErasures.class);

  private static final int MAX_WAIT_SECONDS = 10;
  private static final String ROW_CHANGED = "A row changed during the erasure.";

  /**
   * {@code pending} is why the erasure is not finished; null if it is. {@code rows} includes those
   * of concurrent erasures.
   */
  public record Result(int rows, @Nullable String pending) {}

  /** Each also limits its passes to one connection to the shop. */
  private final ReentrantLock shortPass = new ReentrantLock(true);

  private final ReentrantLock wholePass = new ReentrantLock(true);

  /** The pending erasures whose short pass is complete. Guarded by {@link #shortPass}. */
  private final Set<UUID> pastShortPass = new HashSet<>();

  private final AtomicInteger changedRows = new AtomicInteger();

  private final ShopOutboxSettings settings;
  private final JdbcClient kabar;
  private final Reports reports;
  private final ExpiredAddresses expired;

  public RowErasures(
      ShopOutboxSettings settings, JdbcClient kabar, Reports reports, ExpiredAddresses expired) {
    this.settings = settings;
    this.kabar = kabar;
    this.reports = reports;
    this.expired = expired;
  }

  /** Follows the erasure in Kabar's tables. */
  public Result erase(EmailAddress address, boolean formerOnly) {
    if (!settings.isEnabled()) {
      return new Result(0, null);
    }
    UUID id = UUID.randomUUID();
    String digest = ErasedAddress.of(address, id.toString(), List.of()).stored();
    kabar
        .sql(RowErasureSql.ADD)
        .param("id", id)
        .param("digest", digest)
        .param("formerOnly", formerOnly)
        .param("expired", expired.digestsOf(address))
        .update();
    int before = changedRows.get();
    Optional<String> pending =
        CompletableFuture.supplyAsync(() -> runBothPasses(id), RowErasures::inBackground)
            .completeOnTimeout(
                Optional.of("Kabar is still reading the table."),
                MAX_WAIT_SECONDS,
                TimeUnit.SECONDS)
            .join();
    return new Result(changedRows.get() - before, pending.orElse(null));
  }

  /** Returns why the erasure is not finished. */
  private Optional<String> runBothPasses(UUID id) {
    attempt(shortPass, () -> connected(this::eraseUnfinishedRows));
    Optional<String> failure = attempt(wholePass, () -> connected(this::eraseAllRows));
    return failure.isEmpty() && pending().stream().anyMatch(it -> it.id().equals(id))
        ? Optional.of(ROW_CHANGED)
        : failure;
  }

  /**
   * Retries the pending erasures: the short pass on the reader's connection, and the other in the
   * background. A failure does not stop the reader.
   */
  public void retry(ShopConnection shop) {
    attempt(
        shortPass,
        () -> {
          try {
            eraseUnfinishedRows(shop);
          } finally {
            if (!wholePass.isLocked()) {
              inBackground(() -> attempt(wholePass, () -> connected(this::eraseAllRows)));
            }
          }
        });
  }

  /** Waits for the pass over all rows, and throws unless it has finished the pending erasures. */
  public void finish(ShopConnection shop) {
    wholePass.lock();
    try {
      if (!eraseAllRows(shop)) {
        throw new ConcurrencyFailureException(ROW_CHANGED);
      }
    } finally {
      wholePass.unlock();
    }
  }

  /** Runs a pass, unless an earlier one has served all erasures. Returns the cause of a failure. */
  private Optional<String> attempt(ReentrantLock lock, Runnable pass) {
    lock.lock();
    try {
      if (!pending().isEmpty()) {
        pass.run();
      }
      return Optional.empty();
    } catch (DataAccessException failure) {
      return Optional.of(logged(failure));
    } finally {
      lock.unlock();
    }
  }

  private void connected(Consumer<ShopConnection> pass) {
    try (ShopConnection shop = new ShopConnection(settings)) {
      pass.accept(shop);
    }
  }

  /** A pass computes for long stretches, in which a virtual thread would hold up others. */
  private static void inBackground(Runnable task) {
    Thread.ofPlatform().daemon().name("row-erasure").start(task);
  }

  private void eraseUnfinishedRows(ShopConnection shop) {
    List<PendingErasure> pending = pending();
    pastShortPass.retainAll(pending.stream().map(PendingErasure::id).toList());
    List<PendingErasure> open =
        pending.stream().filter(it -> !pastShortPass.contains(it.id())).toList();
    repeat(open, shop, ErasurePass::overUnfinishedRows, pastShortPass::add);
  }

  private boolean eraseAllRows(ShopConnection shop) {
    return repeat(
        pending(),
        shop,
        ErasurePass::overAllRows,
        id -> kabar.sql(RowErasureSql.FINISH).param(id).update());
  }

  /**
   * Returns whether all requests were completed. Erasures that change the same order or row each
   * need a pass of their own, so passes follow each other while they complete any.
   */
  private boolean repeat(
      List<PendingErasure> requests,
      ShopConnection shop,
      Function<ErasurePass, List<PendingErasure>> pass,
      Consumer<UUID> onCompleted) {
    var rows = new ErasableRows(shop, reports.maxPayloadBytes());
    List<PendingErasure> open = new ArrayList<>(requests);
    while (!open.isEmpty()) {
      var changes = new RowChanges(rows, reports, changedRows, new HashSet<>());
      List<PendingErasure> completed =
          pass.apply(new ErasurePass(List.copyOf(open), rows, changes, kabar, expired));
      completed.forEach(it -> onCompleted.accept(it.id()));
      if (!open.removeAll(completed)) {
        return false;
      }
    }
    return true;
  }

  private List<PendingErasure> pending() {
    return kabar.sql(RowErasureSql.PENDING).query(PendingErasure.class).list();
  }

  private static String logged(DataAccessException failure) {
    String cause = Fault.of(failure).toString();
    log.warn("Failed to apply pending erasures to the shop's outbox; retrying later. {}", cause);
    return cause;
  }
}
