package id.kabar.operatorcli.orders;

import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Polls notification-service's reconciliation report. */
public final class ReconciliationWatch {

  private final ServiceClient service;
  private final String query;

  /** Watches the period of a query string such as {@code ?from=…}, or all events if it is empty. */
  public ReconciliationWatch(ServiceClient service, String query) {
    this.service = service;
    this.query = query;
  }

  public JsonNode report() {
    return service.get("/reconciliation" + query);
  }

  /** Whether reconciliation is running and no event is missing. */
  public static boolean isBalanced(JsonNode report) {
    return report.path("state").asString().equals("OK")
        && report.at("/ledger/verified").asBoolean()
        && report.at("/balance/missing").asLong() == 0;
  }

  /**
   * Waits until the shop's outbox is readable and not late, and then for a run that starts later
   * and leaves no event unread or missing.
   *
   * @return false on timeout, or if reconciliation is off
   * @throws ServerFailed if the service is still unavailable at the timeout
   */
  public boolean awaitCaughtUp(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    Set<JsonNode> runs = new HashSet<>();
    while (true) {
      boolean expired = System.nanoTime() - deadline > 0;
      try {
        JsonNode report = report();
        JsonNode shop = report.path("shopOutbox");
        if (shop.isNull() || new ShopBacklog(shop).isStalled()) {
          runs.clear(); // no run has seen the events of those rows
        }
        runs.add(report.path("lastRunAt"));
        // The first run had ended before this call, and the second may have started before it.
        if (runs.size() > 2 && isBalanced(report) && report.at("/balance/unread").asLong() == 0) {
          return true;
        }
        if (expired || report.path("state").asString().equals("DISABLED")) {
          return false;
        }
      } catch (ServerFailed unavailable) {
        if (expired) {
          throw unavailable;
        }
      }
      Polling.pause(Duration.ofMillis(500));
    }
  }
}
