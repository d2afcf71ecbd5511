package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.ORDER_SERVICE;
import static id.kabar.systemtests.Kabar.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.Service;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.core.ConditionTimeoutException;

/** Lets the order-service of a shared stack read a shop's outbox until this is closed. */
final class ConnectedShop implements AutoCloseable {

  private final Kabar kabar;
  private final ExampleDatabase database;
  private final Map<String, String> settings = new ConcurrentHashMap<>();
  private final int earlierEmails;

  /** Restarts order-service, without waiting until it is ready. */
  ConnectedShop(Kabar kabar, ExampleDatabase database) {
    this.kabar = kabar;
    this.database = database;
    this.earlierEmails = kabar.provider().acceptedInAll();
    settings.put("ORDERS_SHOP_OUTBOX_URL", database.reader().jdbcUrl());
    settings.put("ORDERS_SHOP_OUTBOX_USERNAME", database.reader().user());
    settings.put("ORDERS_SHOP_OUTBOX_PASSWORD", database.reader().password());
    kabar.stack().withEach(Service.ORDER_SERVICE, _ -> settings);
    kabar.kill(ORDER_SERVICE);
    kabar.stack().instance(ORDER_SERVICE).launch();
  }

  /** Returns every email since the connection, once all rows are done and their emails sent. */
  List<OrderEmail> awaitEmails() {
    kabar.stack().instance(ORDER_SERVICE).awaitReady();
    awaitAllDone();
    kabar.awaitConsumed();
    int count = kabar.provider().acceptedInAll() - earlierEmails;
    List<OrderEmail> emails = kabar.provider().latest(count).stream().map(OrderEmail::of).toList();
    assertThat(emails).as("emails that the stub still has").hasSize(count);
    return emails;
  }

  /** A refund whose payment was lost also waits. CI would retry a timeout, but not this error. */
  private void awaitAllDone() {
    try {
      patiently("no row of the shop's outbox waits").until(() -> database.rows("waiting") == 0);
    } catch (ConditionTimeoutException _) {
      throw new AssertionError("Rows still wait after the timeout: " + unfinishedRows());
    }
    assertThat(unfinishedRows()).as("failed rows").isEmpty();
    assertThat(
            database.owner().texts("select warnings from kabar_outbox where warnings is not null"))
        .as("fields that Kabar repaired or dropped")
        .isEmpty();
  }

  private List<String> unfinishedRows() {
    return database
        .owner()
        .texts(
            "select concat_ws(' ', type, order_number, error) from kabar_outbox where status <> 'done'");
  }

  /**
   * {@link RunningKabar} starts order-service with the stack's own settings for the next test that
   * needs it.
   */
  @Override
  public void close() {
    settings.clear();
    kabar.dismissOrderService();
  }
}
