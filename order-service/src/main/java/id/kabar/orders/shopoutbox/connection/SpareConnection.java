package id.kabar.orders.shopoutbox.connection;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one connection between calls. Metrics and alerts read the backlog ten times a minute, and a
 * TLS handshake for each would transfer more than the polls of an idle table.
 */
public final class SpareConnection {

  private final ShopOutboxSettings settings;
  private final AtomicReference<@Nullable ShopConnection> spare = new AtomicReference<>();

  public SpareConnection(ShopOutboxSettings settings) {
    this.settings = settings;
  }

  public <T> T use(Function<ShopConnection, T> work) {
    ShopConnection shop = spare.getAndSet(null);
    try {
      if (shop == null || !shop.isReusable()) {
        close(shop);
        shop = new ShopConnection(settings);
      }
      T result = work.apply(shop);
      shop = spare.getAndSet(shop); // a concurrent call may have left another
      return result;
    } finally {
      close(shop);
    }
  }

  public void close() {
    close(spare.getAndSet(null));
  }

  private static void close(@Nullable ShopConnection shop) {
    if (shop != null) {
      shop.close();
    }
  }
}
