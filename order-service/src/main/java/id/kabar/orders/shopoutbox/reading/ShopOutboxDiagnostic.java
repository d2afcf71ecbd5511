package id.kabar.orders.shopoutbox.reading;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/** Checks that the shop's outbox can be used, and that no row has failed or is late. */
@Component
record ShopOutboxDiagnostic(ShopOutboxSettings settings, ShopOutbox outbox, ReaderLoop loop)
    implements Diagnostic {

  @Override
  public String name() {
    return "shop's outbox";
  }

  @Override
  public List<Finding> run() {
    if (!settings.isEnabled()) {
      return List.of(Finding.ok("Not configured; reports arrive over HTTP only."));
    }
    List<Finding> findings = new ArrayList<>();
    List<Finding> access = new ArrayList<>();
    probe(access)
        .or(loop::fault)
        .ifPresent(fault -> findings.add(Finding.error(fault.cause(), fault.fix())));
    ShopOutbox.Backlog backlog = outbox.backlog();
    if (backlog.problem() != null && findings.isEmpty()) {
      findings.add(Finding.error(backlog.problem(), "Run the check again when that is fixed."));
    }
    findings.addAll(access);
    if (backlog.problem() == null && !outbox.keepsOutcomes()) {
      findings.add(
          Finding.warning(
              "kabar_outbox has no column outcome, so a restore leaves more unknown outcomes.",
              "As the table's owner, run: alter table kabar_outbox add column outcome text"));
    }
    if (backlog.failed() > 0) {
      findings.add(
          Finding.warning(
              "Failed rows in kabar_outbox: " + backlog.failed() + ". Their emails are not sent.",
              "Read their column error, then correct and retry them, or dismiss them."));
    }
    Duration oldest = backlog.oldestWaiting();
    if (oldest != null && backlog.late()) {
      findings.add(
          Finding.warning(
              "Waiting rows in kabar_outbox: "
                  + backlog.waiting()
                  + ". The oldest is "
                  + oldest.toMinutes()
                  + " min old. A row is overdue, or exceeds orders.shop-outbox.max-wait.",
              "Read its column error and order-service's log, and end any transaction of the shop that has locked it."));
    }
    return findings.isEmpty()
        ? List.of(Finding.ok("kabar_outbox is usable. Waiting rows: " + backlog.waiting() + "."))
        : findings;
  }

  private Optional<Fault> probe(List<Finding> warnings) {
    try (ShopConnection shop = new ShopConnection(settings)) {
      shop.inTransaction(
          _ ->
              shop.sql(ShopOutboxSql.PROBE).update()
                  + shop.sql(ShopOutboxSql.DELETE)
                      .param("id", -1)
                      .param("status", "done")
                      .update());
      warnings.addAll(shop.inTransaction(_ -> shop.access().warnings()));
      return Optional.empty();
    } catch (DataAccessException failure) {
      return Optional.of(Fault.of(failure));
    }
  }
}
