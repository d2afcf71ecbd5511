package id.kabar.notification.recovery.redelivery;

import static id.kabar.notification.store.GivenStore.id;

import id.kabar.notification.event.NewEmail;
import id.kabar.notification.store.GivenStore;
import java.util.List;

/** Resends the emails of a store, without the checks of the API. */
public final class GivenResends {

  private final ResendQueue queue;

  public GivenResends(GivenStore store) {
    this.queue = store.create(ResendQueue.class);
  }

  /** Returns the new email. */
  public NewEmail resend(NewEmail original, Long... supersededDeadLetters) {
    NewEmail resend =
        GivenStore.email(
            original.envelope().orderId(), original.envelope().type(), original.position());
    queue.resend(
        new Resend(
            resend,
            id(original),
            "dewi",
            "mistyped",
            "a***@example.com",
            true,
            List.of(supersededDeadLetters)));
    return resend;
  }
}
