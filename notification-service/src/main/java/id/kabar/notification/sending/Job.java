package id.kabar.notification.sending;

import id.kabar.notification.content.compose.EmailInput;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.inbox.ClaimedEmail;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A claimed email on its way to the provider.
 *
 * @param input null if its event is large. {@link EmailPreparer} then parses it when there is
 *     memory for it, and it shares no request with other emails
 */
record Job(ClaimedEmail email, @Nullable EmailInput input) {

  /**
   * As a tree, an event takes up to 30 times its bytes. Every claimed email may hold one this
   * large.
   */
  private static final int SMALL_EVENT_BYTES = 8 * 1024;

  /** Returns the jobs of one claim, in its order. It makes no request, and runs no query. */
  static List<Job> of(List<ClaimedEmail> claim) {
    List<ParsedEvent> events =
        claim.stream().filter(Job::hasSmallEvent).map(it -> ParsedEvent.of(it.envelope())).toList();
    Iterator<EmailInput> inputs = EmailInput.together(events).iterator();
    List<Job> jobs = new ArrayList<>();
    for (ClaimedEmail email : claim) {
      jobs.add(new Job(email, hasSmallEvent(email) ? inputs.next() : null));
    }
    return jobs;
  }

  private static boolean hasSmallEvent(ClaimedEmail email) {
    return email.envelope().data().length <= SMALL_EVENT_BYTES;
  }
}
