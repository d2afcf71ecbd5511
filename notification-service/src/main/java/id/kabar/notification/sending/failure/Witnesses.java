package id.kabar.notification.sending.failure;

import static id.kabar.notification.inbox.FailedCalls.SEVERAL;

import java.util.HashSet;
import java.util.Set;

/** The recipients that have got one kind of failure, up to the number that shows a common cause. */
final class Witnesses {

  private final Set<Integer> recipients = new HashSet<>();

  /** Returns whether they are now several. */
  boolean addAndCheck(Call call) {
    if (!areSeveral()) {
      recipients.add(call.recipient());
    }
    return areSeveral();
  }

  private boolean areSeveral() {
    return recipients.size() >= SEVERAL;
  }

  Set<Integer> recipients() {
    return Set.copyOf(recipients);
  }

  void clear() {
    recipients.clear();
  }
}
