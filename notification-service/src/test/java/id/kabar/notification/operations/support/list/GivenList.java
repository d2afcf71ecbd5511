package id.kabar.notification.operations.support.list;

import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.status.EmailState;
import id.kabar.notification.status.Situation;
import id.kabar.notification.status.Situations;
import id.kabar.notification.store.GivenStore;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The list of emails on a store, without a running service. */
public final class GivenList {

  private final Candidates candidates;
  private final EmailSelection selection;

  public GivenList(GivenStore store, Situations situations) {
    candidates = store.create(Candidates.class);
    selection = new EmailSelection(candidates, situations);
  }

  /** Returns one situation for each time that the filter's first page lists the email. */
  public List<Situation> situationsOf(
      UUID email, @Nullable EmailState state, @Nullable NextActor actor) {
    EmailFilter filter =
        EmailFilter.read(
            Objects.toString(state, ""), "", "", "", Objects.toString(actor, ""), false, false);
    return selection
        .select(filter, candidates.storedTypes(), Position.before(filter.until()), 50)
        .emails()
        .stream()
        .filter(each -> each.email().eventId().equals(email))
        .map(EmailSelection.Selected::situation)
        .toList();
  }

  /** The chart's numbers of sent and of failed emails, for a day in UTC. */
  public List<Long> countsOn(LocalDate date) {
    var since = date.atStartOfDay().atOffset(ZoneOffset.UTC);
    Day day = candidates.count(since, since.plusDays(1), candidates.storedTypes());
    return List.of(day.sent(), day.failed());
  }
}
