package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.provider.bounces.BounceMailbox;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Knows whether anything is set up that could report an email's bounce. */
@Component
public class BounceSources {

  private final boolean webhook;
  private final boolean mailbox;

  BounceSources(ReportReaders readers, BounceMailbox mailbox) {
    this.webhook = readers.anyEnabled();
    this.mailbox = mailbox.isConfigured();
  }

  boolean any() {
    return webhook || mailbox;
  }

  /** Takes the identity of the email's provider, if the ledger has it. */
  public boolean cover(@Nullable String provider) {
    return webhook
        || (mailbox && provider != null && SelectedProvider.nameOf(provider).equals("smtp"));
  }
}
