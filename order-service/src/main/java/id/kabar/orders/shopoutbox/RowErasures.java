package id.kabar.orders.shopoutbox;

import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.customer.ErasedAddress;
import id.kabar.orders.report.Reports;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Carries erasures into the shop's outbox. Each is stored until a pass over the table succeeds. */
@Component
public class RowErasures {

  private static final Logger log = LoggerFactory.getLogger(RowErasures.class);

  private static final int MAX_WAIT_SECONDS = 10;

  /** {@code pending} is why the erasure is not finished; null if it is. */
  public record Result(int rows, @Nullable String pending) {}

  /** Also limits erasures to one connection to the shop. */
  private final ReentrantLock running = new ReentrantLock();

  private final ShopOutboxSettings settings;
  private final JdbcClient kabar;
  private final Reports reports;

  RowErasures(ShopOutboxSettings settings, JdbcClient kabar, Reports reports) {
    this.settings = settings;
    this.kabar = kabar;
    this.reports = reports;
  }

  /** Follows the erasure in Kabar's tables. */
  public Result erase(EmailAddress address, boolean formerOnly) {
    if (!settings.isEnabled()) {
      return new Result(0, null);
    }
    UUID id = UUID.randomUUID();
    String digest = ErasedAddress.of(address, id.toString(), List.of()).stored();
    kabar.sql(RowErasureSql.ADD).params(id, digest, formerOnly).update();
    return CompletableFuture.supplyAsync(this::connectAndRun, Thread::startVirtualThread)
        .completeOnTimeout(
            new Result(0, "Kabar is still reading the table."), MAX_WAIT_SECONDS, TimeUnit.SECONDS)
        .join();
  }

  /**
   * Retries the pending erasures on the reader's connection. A failure does not stop the reader.
   */
  void retry(ShopConnection shop) {
    running.lock();
    try {
      runPending(shop);
    } catch (DataAccessException failure) {
      logged(failure);
    } finally {
      running.unlock();
    }
  }

  private Result connectAndRun() {
    running.lock();
    try (ShopConnection shop = new ShopConnection(settings)) {
      return runPending(shop);
    } catch (DataAccessException failure) {
      return new Result(0, logged(failure));
    } finally {
      running.unlock();
    }
  }

  private Result runPending(ShopConnection shop) {
    var pending = kabar.sql(RowErasureSql.PENDING).query(ErasurePass.Request.class).list();
    if (pending.isEmpty()) {
      return new Result(0, null);
    }
    long now = shop.inTransaction(time -> time);
    var rows = new ErasableRows(shop, reports.maxPayloadBytes());
    int changed = 0;
    for (ErasurePass.Request request : pending) {
      var pass = new ErasurePass(request, rows, kabar, reports);
      boolean complete = pass.run(now - request.ageMs());
      changed += pass.changed();
      if (!complete) {
        return new Result(changed, "A row changed during the erasure.");
      }
      kabar.sql(RowErasureSql.FINISH).param(request.id()).update();
    }
    return new Result(changed, null);
  }

  private static String logged(DataAccessException failure) {
    String cause = Fault.of(failure).toString();
    log.warn("Failed to apply pending erasures to the shop's outbox; retrying later. {}", cause);
    return cause;
  }
}
