package id.kabar.systemtests;

import id.kabar.systemtests.OrderEmail.Kind;
import java.util.List;
import java.util.Map;

/**
 * A program that sells with the code of an example, for {@link ShopCrashRun}. It reads {@code
 * SHOP_SEED} and {@code SHOP_ORDERS} from its environment, places that many varied orders, rolls
 * some transactions back, prints {@link #FINISHED} and exits. After SIGKILL, it continues from what
 * its database holds. Its customers read US English and have addresses at {@link Shop#CUSTOMERS}.
 *
 * <p>The queries read the shop's business tables, never {@code kabar_outbox}.
 */
interface ExampleShop {

  String FINISHED = "All orders are placed";

  String name();

  List<String> command();

  Map<String, String> environment();

  ExampleDatabase database();

  /** Returns the number of orders so far. It is polled, also before the program's first start. */
  int progress();

  /** Returns one email for each committed payment, refund and shipment. */
  List<OrderEmail> committed();

  /** Returns the kinds of email that every run must cause. */
  default List<Kind> kinds() {
    return List.of(Kind.RECEIPT, Kind.REFUND, Kind.SHIPMENT);
  }

  /** Returns the number of transactions that were rolled back after they had written a report. */
  int rollbacks();
}
