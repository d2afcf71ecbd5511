package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import java.time.Duration;
import java.util.Optional;

/** The parts of one instance that read the shop's outbox, which a test starts or steps. */
record ReadingInstance(ReaderLoop loop, ShopOutboxReader reader, Housekeeping housekeeping) {

  /** Runs one batch, and returns whether the loop would continue at once. */
  boolean poll(ShopConnection shop) {
    return reader.poll(shop) == ShopOutboxReader.Poll.APPLIED;
  }

  Duration pollUnlessIdle(ShopConnection shop) {
    return loop.pollUnlessIdle(shop);
  }

  void start() {
    loop.start();
  }

  void stop() {
    loop.stop();
  }

  boolean isRunning() {
    return loop.isRunning();
  }

  Optional<Fault> fault() {
    return loop.fault();
  }
}
