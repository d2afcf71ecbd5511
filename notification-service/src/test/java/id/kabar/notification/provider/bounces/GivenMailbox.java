package id.kabar.notification.provider.bounces;

import static org.mockito.Mockito.mock;

import id.kabar.testservers.Postfix;

/** Creates the reader of a mailbox without a running service. */
public final class GivenMailbox {

  private GivenMailbox() {}

  public static BounceMailbox of(int port, String password) {
    String url = "imap://localhost:" + port;
    return new BounceMailbox(
        new BounceSettings(url, Postfix.USERNAME, password, null), mock(), mock());
  }
}
