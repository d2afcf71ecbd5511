package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.erasure.RowErasures;
import org.springframework.beans.factory.BeanFactory;

/** The step of the reader's loop, which a test takes on its own thread. */
public final class GivenReader {

  private GivenReader() {}

  /** What the reader does after its first poll, and then every minute. */
  public static void keepHouse(BeanFactory service) {
    try (var shop = new ShopConnection(service.getBean(ShopOutboxSettings.class))) {
      service.getBean(ReaderLoop.class).keepHouse(shop);
      service.getBean(RowErasures.class).finish(shop); // leaves no work in the background
    }
  }

  /** What the reader does after each batch. */
  public static void writeChanges(BeanFactory service) {
    try (var shop = new ShopConnection(service.getBean(ShopOutboxSettings.class))) {
      service.getBean(Housekeeping.class).writeChanges(shop);
    }
  }

  /** Applies one batch, and returns whether the reader would continue at once. */
  public static boolean poll(BeanFactory service) {
    try (var shop = new ShopConnection(service.getBean(ShopOutboxSettings.class))) {
      return service.getBean(ShopOutboxReader.class).poll(shop) == ShopOutboxReader.Poll.APPLIED;
    }
  }
}
