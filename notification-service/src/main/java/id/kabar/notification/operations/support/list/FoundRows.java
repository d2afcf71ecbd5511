package id.kabar.notification.operations.support.list;

import static java.util.stream.Collectors.toMap;

import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.operations.support.list.EmailPage.ListedEmail;
import id.kabar.notification.operations.support.list.EmailSelection.Selected;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.springframework.stereotype.Component;

/** Describes the emails that a search has found as the list of recent emails does. */
@Component
public class FoundRows {

  private static final List<NextActor> BY_URGENCY =
      List.of(NextActor.PERSON, NextActor.KABAR, NextActor.NOBODY);

  private final Candidates candidates;
  private final EmailSelection selection;
  private final EmailRows rows;

  FoundRows(Candidates candidates, EmailSelection selection, EmailRows rows) {
    this.candidates = candidates;
    this.selection = selection;
    this.rows = rows;
  }

  /** Returns, by the id of each email, the row of its latest resend or else its own. */
  public Map<UUID, ListedEmail> of(List<Found> emails, boolean subjects) {
    if (emails.isEmpty()) {
      return Map.of();
    }
    List<ListedEmail> listed =
        rows.of(selection.withStates(candidates.latestOf(emails)), subjects).emails();
    return IntStream.range(0, emails.size())
        .boxed()
        .collect(toMap(i -> emails.get(i).id(), listed::get, (first, _) -> first));
  }

  /** Returns, by the id of each order that has emails, the latest of its most urgent ones. */
  Map<UUID, ListedEmail> mostUrgentOf(List<UUID> orders, boolean subjects) {
    if (orders.isEmpty()) {
      return Map.of();
    }
    Map<UUID, Selected> urgent =
        selection.withStates(candidates.ofOrders(orders)).stream()
            .sorted(Comparator.comparingInt(it -> BY_URGENCY.indexOf(it.nextActor())))
            .collect(toMap(it -> it.email().orderId(), it -> it, (first, _) -> first));
    return rows.of(List.copyOf(urgent.values()), subjects).emails().stream()
        .collect(toMap(ListedEmail::orderId, it -> it));
  }
}
