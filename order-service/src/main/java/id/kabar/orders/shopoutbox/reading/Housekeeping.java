package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.KabarUnavailable;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.erasure.ExpiredAddresses;
import id.kabar.orders.shopoutbox.erasure.RowErasures;
import id.kabar.orders.shopoutbox.recovery.ChangeRows;
import id.kabar.orders.shopoutbox.recovery.DoneRows;
import id.kabar.orders.shopoutbox.recovery.LostRows;
import id.kabar.orders.shopoutbox.report.RelatedRow;
import id.kabar.orders.shopoutbox.report.Reports;
import id.kabar.orders.shopoutbox.secret.SecretRows;
import java.util.List;
import java.util.Optional;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/** The work on the shop's outbox besides applying rows. It runs between two batches. */
@Component
class Housekeeping {

  private final ShopOutboxSettings settings;
  private final Reports reports;
  private final LostRows lostRows;
  private final RowErasures erasures;
  private final ExpiredAddresses expired;
  private final SecretRows secrets;
  private final ChangeRows changes;
  private final KabarOutage outage;
  private final DoneRows withPayload = new DoneRows(0);
  private final Incident pruning = new Incident("Pruning");
  private final Incident writing = new Incident("Writing corrections and erasures to");

  Housekeeping(
      ShopOutboxSettings settings,
      Reports reports,
      LostRows lostRows,
      RowErasures erasures,
      ExpiredAddresses expired,
      SecretRows secrets,
      ChangeRows changes,
      KabarOutage outage) {
    this.settings = settings;
    this.reports = reports;
    this.lostRows = lostRows;
    this.erasures = erasures;
    this.expired = expired;
    this.secrets = secrets;
    this.changes = changes;
    this.outage = outage;
  }

  /** Writes the requested corrections and erasures. A failure does not stop the reading. */
  void writeChanges(ShopConnection shop) {
    try {
      changes.write(shop);
      writing.end();
    } catch (KabarUnavailable | TransactionException failure) {
      outage.record(failure.getMessage());
    } catch (DataAccessException failure) {
      writing.record(Fault.of(failure));
    }
  }

  /**
   * Returns whether more may have expired. Throws {@link KabarUnavailable}, or a fault that needs a
   * new connection.
   */
  boolean prune(ShopConnection shop) {
    try {
      lostRows.confirm(shop);
      boolean morePayloads = Pruner.erasePayloads(shop, withPayload, settings.payloadRetention());
      boolean more =
          secrets.eraseExpired(shop)
              || morePayloads
              || Pruner.prune(shop, settings.retention(), expired);
      pruning.end();
      return more;
    } catch (DataAccessException failure) {
      Fault fault = Fault.of(failure);
      switch (fault.kind()) {
        case ACCESS_DENIED, KEY_LOST, FAILING -> pruning.record(fault);
        default -> throw failure;
      }
      return false;
    }
  }

  void retryErasures(ShopConnection shop) {
    erasures.retry(shop);
  }

  /**
   * Restores the rejected reports of failed corrections, which withhold their orders' emails.
   * Retries the corrections whose orders have arrived late and taken their address.
   */
  void keepCorrectionsRejected(ShopConnection shop) {
    List<RelatedRow> failed = shop.inTransaction(_ -> OpenCorrections.failed(shop));
    List<Long> taken = List.of();
    try {
      reports.keepRejected(failed);
      taken = reports.takenByOrders(failed);
    } catch (DataAccessException | TransactionException failure) {
      outage.record(Fault.of(failure).detail());
    }
    taken.forEach(id -> shop.inTransaction(_ -> ShopOutbox.retry(shop, id, null)));
  }

  Optional<Fault> fault() {
    return pruning.fault();
  }
}
