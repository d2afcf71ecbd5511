package id.kabar.notification.status;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.orderservice.OrderActivity;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Describes emails of any orders as their histories do, without a request to order-service. */
@Component
public class Situations {

  /** The fields of the same name in an email's history. */
  public record Current(
      EmailState state, Situation situation, NextActor nextActor, boolean handled) {}

  /**
   * Where an email went.
   *
   * @param recipientHash of its accepted call, its first unknown outcome, or else its last call
   */
  public record Addressee(Destination destination, @Nullable Short recipientHash) {

    /** For an email of an order that has had one address. */
    public static final Addressee UNCORRECTED = new Addressee(Destination.CURRENT, null);
  }

  private final HistoryQueries queries;
  private final EmailStatuses statuses;

  Situations(HistoryQueries queries, EmailStatuses statuses) {
    this.queries = queries;
    this.statuses = statuses;
  }

  /** For one page of emails, by event id. An email that is not stored has no entry. */
  public Map<UUID, Current> of(Collection<UUID> emails) {
    return facts(emails).stream()
        .collect(
            toMap(
                each -> requireNonNull(each.id()),
                each ->
                    new Current(
                        each.progress().state(),
                        each.situation(),
                        each.nextActor(),
                        each.discardedRejection().isPresent()),
                (first, _) -> first));
  }

  /** Has no entry for an email that is not stored, or if no address was corrected. */
  public Map<UUID, Addressee> addressees(Map<UUID, OrderAddress> addressOfEmail) {
    if (addressOfEmail.values().stream().allMatch(each -> each.corrections().isEmpty())) {
      return Map.of();
    }
    OrderRecords records = queries.callsOf(addressOfEmail.keySet());
    Map<UUID, Addressee> found = new HashMap<>();
    for (StoredEmail email : records.emails()) {
      OrderAddress address = requireNonNull(addressOfEmail.get(email.eventId()));
      Short hash = RecordedCall.of(email, records).getFirst().recipientHash();
      found.put(email.eventId(), new Addressee(address.destinationOf(email, records), hash));
    }
    return found;
  }

  /** The stored ones of these emails, without their events. */
  public List<EmailFacts> facts(Collection<UUID> emails) {
    return statuses.facts(OrderActivity.NONE, queries.ofEmails(emails), Map.of());
  }

  /**
   * Returns the discarded dead letters whose emails {@linkplain EmailFacts#wasHandled were
   * handled}.
   */
  public List<DeadLetter> handledAmong(List<DeadLetter> page) {
    List<DeadLetter> discarded =
        page.stream()
            .filter(it -> it.state() == DeadLetter.State.DISCARDED && it.eventId() != null)
            .toList();
    if (discarded.isEmpty()) {
      return discarded;
    }
    return facts(discarded.stream().map(it -> requireNonNull(it.eventId())).toList()).stream()
        .filter(EmailFacts::wasHandled)
        .flatMap(email -> discarded.stream().filter(it -> Objects.equals(it.eventId(), email.id())))
        .toList();
  }

  /** Whether an event that is not stored has arrived as a record that is invalid. */
  public boolean isUnreadable(UUID order, UUID event, String type) {
    return queries.of(order, List.of()).unreadable(event, type).anyMatch(DeadLetter::isUnresolved);
  }
}
