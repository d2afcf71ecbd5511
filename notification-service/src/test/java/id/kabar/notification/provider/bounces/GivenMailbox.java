package id.kabar.notification.provider.bounces;

import static org.mockito.Mockito.mock;

import id.kabar.testservers.Postfix;
import java.util.function.LongSupplier;

/** Creates the reader of a mailbox without a running service. */
public final class GivenMailbox {

  private GivenMailbox() {}

  public static BounceMailbox of(String url, String password, LongSupplier nanoTime) {
    return new BounceMailbox(
        new BounceSettings(url, Postfix.USERNAME, password, null), mock(), mock(), nanoTime);
  }
}
