package id.kabar.notification.operations.support.list;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.operations.support.list.Candidates.Candidate;
import id.kabar.notification.status.EmailState;
import id.kabar.notification.status.Situation;
import id.kabar.notification.status.Situations;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Selects the emails of one page. Their states come from the history's own rule, so the list and
 * the history always agree.
 */
@Component
class EmailSelection {

  /** Bounds the work of a request whose candidates turn out not to match. */
  private static final int MAX_BATCHES = 5;

  record Selected(
      Candidate email,
      EmailState state,
      Situation situation,
      NextActor nextActor,
      boolean handled) {}

  /**
   * The emails of a page.
   *
   * @param next null if no older email matches
   * @param cutShort whether the request stopped looking before the page was full
   */
  record Selection(List<Selected> emails, @Nullable Position next, boolean cutShort) {}

  private final Candidates candidates;
  private final Situations situations;

  EmailSelection(Candidates candidates, Situations situations) {
    this.candidates = candidates;
    this.situations = situations;
  }

  Selection select(EmailFilter filter, List<String> types, Position start, int limit) {
    Optional<Instant> horizon = candidates.horizon(filter, types, start);
    Instant since = horizon.orElse(filter.since());
    int batchSize = Math.max(limit, 20) + 1; // one more shows whether a next page exists
    List<Selected> selected = new ArrayList<>();
    Set<UUID> seen = new HashSet<>();
    Position after = start;
    for (int batches = 0; batches < MAX_BATCHES; batches++) {
      List<Candidate> batch = candidates.next(filter, types, after, since, batchSize);
      withStates(batch).stream()
          .filter(each -> matches(each, filter) && seen.add(each.email().eventId()))
          .forEach(selected::add);
      if (selected.size() > limit) {
        return new Selection(
            selected.subList(0, limit), selected.get(limit - 1).email().position(), false);
      }
      if (batch.size() < batchSize) {
        return new Selection(
            selected,
            horizon.map(Position::before).orElse(null),
            horizon.isPresent() && selected.size() < limit);
      }
      after = batch.getLast().position();
    }
    return new Selection(selected, after, selected.size() < limit);
  }

  List<Selected> withStates(List<Candidate> batch) {
    Map<UUID, Situations.Current> stored =
        situations.of(batch.stream().map(Candidate::eventId).toList());
    List<Selected> emails = new ArrayList<>();
    for (Candidate email : batch) {
      Situations.Current current = stored.get(email.eventId());
      if (current != null) {
        emails.add(
            new Selected(
                email,
                current.state(),
                current.situation(),
                current.nextActor(),
                current.handled()));
      } else if (email.expectedState() != null) { // otherwise it has just been pruned
        emails.add(notReceived(email, email.expectedState()));
      }
    }
    return emails;
  }

  private Selected notReceived(Candidate email, EmailState state) {
    if (email.orderHasUnreadable()
        && situations.isUnreadable(
            email.orderId(), email.eventId(), requireNonNull(email.type()))) {
      return new Selected(email, state, Situation.FAILED, NextActor.PERSON, false);
    }
    return switch (state) {
      case PRUNED -> new Selected(email, state, Situation.PRUNED, NextActor.NOBODY, false);
      case DISCARDED -> new Selected(email, state, Situation.DISCARDED, NextActor.NOBODY, false);
      default -> new Selected(email, state, Situation.WAITING, NextActor.KABAR, false);
    };
  }

  private static boolean matches(Selected email, EmailFilter filter) {
    return (filter.state() == null || filter.state() == email.state())
        && (filter.nextActor() == null || filter.nextActor() == email.nextActor());
  }
}
