package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.deadletter.DeadLetters;
import id.kabar.notification.status.EmailFacts;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.stereotype.Component;

/** The discard that support may do: of an email that the provider has rejected or bounced. */
@Component
public class HandledEmails {

  private final LockedEmails locked;
  private final DeadLetters deadLetters;

  HandledEmails(LockedEmails locked, DeadLetters deadLetters) {
    this.locked = locked;
    this.deadLetters = deadLetters;
  }

  /** Returns false if it was already marked. */
  public boolean mark(UUID order, UUID emailId, String operator, String reason) {
    var marked = new AtomicBoolean();
    locked.withoutEvents(
        order,
        emailId,
        emails -> {
          EmailFacts email = LockedEmails.find(emails, emailId);
          if (email.canBeHandled()) {
            locked.requireCheckedLedger();
            long id = email.openDeadLetter().orElseThrow().id();
            marked.set(deadLetters.discard(List.of(id), operator, reason, null) > 0);
          } else if (email.discardedRejection().isEmpty()) { // otherwise a colleague was faster
            throw new RedeliveryRejected(Obstacle.NOT_REJECTED, email);
          }
        });
    return marked.get();
  }
}
