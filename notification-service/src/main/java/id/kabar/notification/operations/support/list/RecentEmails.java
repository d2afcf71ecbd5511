package id.kabar.notification.operations.support.list;

import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.orderservice.OrderDirectory;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.orderservice.RejectedReports;
import id.kabar.notification.web.Problems;
import id.kabar.notification.web.TechnicalCauses;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Builds a page of the list of emails, also while order-service is unavailable. */
@Component
class RecentEmails {

  private final Candidates candidates;
  private final EmailSelection selection;
  private final EmailRows rows;
  private final OrderDirectory orders;
  private final EmailKinds kinds;

  RecentEmails(
      Candidates candidates,
      EmailSelection selection,
      EmailRows rows,
      OrderDirectory orders,
      EmailKinds kinds) {
    this.candidates = candidates;
    this.selection = selection;
    this.rows = rows;
    this.orders = orders;
    this.kinds = kinds;
  }

  EmailPage page(
      EmailFilter filter, @Nullable Position after, int limit, boolean subjects, boolean causes) {
    List<String> stored = candidates.storedTypes();
    Set<String> names = new TreeSet<>(kinds.names());
    List<String> storedKinds = stored.stream().map(kinds::nameOf).distinct().sorted().toList();
    names.addAll(storedKinds);
    Position start =
        after != null && after.at().isBefore(filter.until())
            ? after
            : Position.before(filter.until());
    List<String> types = filter.kind() == null ? stored : typesOf(filter.kind(), names);

    EmailSelection.Selection selected = selection.select(filter, types, start, limit);
    EmailRows.Rows found = rows.of(selected.emails(), subjects);

    List<String> notes = new ArrayList<>();
    if (selected.cutShort()) {
      notes.add("Older emails have not been checked yet. The next page continues with them.");
    }
    if (found.failure() != null) {
      notes.add(
          TechnicalCauses.explain(
              "Order numbers and recipients cannot be shown.", found.failure() + ".", causes));
    }
    List<OpenReport> reports = null;
    if (filter.nextActor() == NextActor.PERSON && after == null) {
      reports = rejectedReports(notes, causes);
      if (candidates.hasUnreadableRecords()) {
        notes.add(
            "Some events could not be read, so their emails may not be listed. An operator must resolve their dead letters.");
      }
    }
    return new EmailPage(
        found.withMainRecipientsFirst(),
        selected.next() == null ? null : selected.next().cursor(),
        notes.isEmpty() ? null : String.join(" ", notes),
        reports,
        List.copyOf(names),
        storedKinds);
  }

  /** The name of a type whose plugin was removed is the type itself. */
  private List<String> typesOf(String kind, Set<String> names) {
    if (!names.contains(kind)) {
      throw Problems.badRequest(
          "kind: no stored email has this kind; use one of " + String.join(", ", names));
    }
    return Stream.concat(kinds.typesOf(kind), Stream.of(kind)).toList();
  }

  private List<OpenReport> rejectedReports(List<String> notes, boolean causes) {
    try {
      RejectedReports open = orders.rejectedReports();
      if (open.open() > open.reports().size()) {
        notes.add(
            "Only the newest "
                + open.reports().size()
                + " of "
                + open.open()
                + " rejected requests are listed.");
      }
      return open.reports().stream().map(OpenReport::of).toList();
    } catch (OrderServiceException e) {
      notes.add(
          TechnicalCauses.explain(
              "Rejected requests cannot be shown.", e.getMessage() + ".", causes));
      return List.of();
    }
  }
}
