package id.kabar.notification.operations.support.list;

import static java.util.Objects.requireNonNull;
import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;

import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.operations.support.list.Candidates.Candidate;
import id.kabar.notification.operations.support.list.EmailPage.ListedEmail;
import id.kabar.notification.operations.support.list.EmailSelection.Selected;
import id.kabar.notification.orderservice.OrderDirectory;
import id.kabar.notification.orderservice.OrderDirectory.EmailRecipient;
import id.kabar.notification.orderservice.OrderDirectory.OrderRecipient;
import id.kabar.notification.orderservice.OrderDirectory.Recipients;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.status.Destination;
import id.kabar.notification.status.OrderAddress;
import id.kabar.notification.status.Situations;
import id.kabar.notification.status.Situations.Addressee;
import id.kabar.notification.store.QueueStatements;
import id.kabar.notification.web.MaskedAddress;
import id.kabar.support.database.SqlFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.stereotype.Component;

/**
 * Adds order numbers, keys, subjects and recipients to the emails of a page. They are looked up and
 * not stored, so an erasure has nothing more to remove.
 */
@Component
public class EmailRows {

  private static final String DISPATCHES = SqlFile.read(EmailRows.class, "dispatches.sql");

  /** With a failure, the emails lack what order-service knows. */
  record Rows(List<ListedEmail> emails, Recipients recipients, @Nullable String failure) {

    /** Moves each Cc or Bcc recipient of a message below its last recipient in To. */
    List<ListedEmail> withMainRecipientsFirst() {
      Map<String, Integer> lastMain = new HashMap<>();
      Map<UUID, Integer> places = new HashMap<>();
      for (int i = emails.size() - 1; i >= 0; i--) {
        ListedEmail row = emails.get(i);
        if (!row.ccOrBcc()) {
          lastMain.putIfAbsent(messageOf(row), i);
        }
        places.put(row.id(), row.ccOrBcc() ? lastMain.getOrDefault(messageOf(row), i) : i);
      }
      Comparator<ListedEmail> byPlace =
          Comparator.comparing(it -> requireNonNull(places.get(it.id())));
      return emails.stream().sorted(byPlace.thenComparing(ListedEmail::ccOrBcc)).toList();
    }

    private String messageOf(ListedEmail row) {
      return recipients.email(row.id()).map(EmailRecipient::messageId).orElse(row.id().toString());
    }
  }

  private final QueueStatements statements;
  private final OrderDirectory orders;
  private final EmailKinds kinds;
  private final Situations situations;

  EmailRows(
      QueueStatements statements, OrderDirectory orders, EmailKinds kinds, Situations situations) {
    this.statements = statements;
    this.orders = orders;
    this.kinds = kinds;
    this.situations = situations;
  }

  Rows of(List<Selected> emails, boolean subjects) {
    Map<UUID, Dispatch> dispatches = dispatchesOf(emails.stream().map(it -> it.email().eventId()));
    Set<UUID> ids = new LinkedHashSet<>();
    Map<UUID, UUID> orderOfEmail = new HashMap<>();
    for (Selected each : emails) {
      Candidate email = each.email();
      ids.add(email.orderId());
      orderOfEmail.put(email.eventId(), email.orderId());
      if (email.type() == null || EventTypes.isRequested(email.type())) {
        ids.add(requireNonNull(dispatches.get(email.eventId())).originalId());
      }
    }
    Recipients recipients = Recipients.NONE;
    String failure = null;
    try {
      recipients = orders.recipients(ids);
    } catch (OrderServiceException e) {
      failure = e.getMessage();
    }
    Map<UUID, Addressee> addressees = addressees(dispatches.values(), orderOfEmail, recipients);
    List<ListedEmail> rows = new ArrayList<>();
    for (Selected each : emails) {
      Dispatch dispatch = requireNonNull(dispatches.get(each.email().eventId()));
      Addressee addressee = addressees.getOrDefault(dispatch.eventId(), Addressee.UNCORRECTED);
      rows.add(row(each, dispatch, recipients, addressee, failure != null, subjects));
    }
    return new Rows(rows, recipients, failure);
  }

  /**
   * What order-service adds to an email's own record.
   *
   * @param request the one whose content it has
   * @param otherRecipient masked, if it went to a one-off address or to one that was corrected
   *     since
   */
  public record Addressed(@Nullable EmailRecipient request, @Nullable String otherRecipient) {}

  /** Takes the order of each email. Throws {@link OrderServiceException}. */
  public Map<UUID, Addressed> addressed(Map<UUID, UUID> orderOfEmail) {
    var dispatches = dispatchesOf(orderOfEmail.keySet().stream()).values();
    Set<UUID> ids = new LinkedHashSet<>(orderOfEmail.values());
    dispatches.forEach(each -> ids.add(each.originalId()));
    Recipients found = orders.recipients(ids);
    Map<UUID, Addressee> addressees = addressees(dispatches, orderOfEmail, found);
    Map<UUID, Addressed> addressed = new HashMap<>();
    for (Dispatch each : dispatches) {
      OrderRecipient order =
          found.order(requireNonNull(orderOfEmail.get(each.eventId()))).orElse(null);
      EmailRecipient request = found.email(each.originalId()).orElse(null);
      Addressee addressee = addressees.getOrDefault(each.eventId(), Addressee.UNCORRECTED);
      boolean other = each.resentTo() != null || addressee.destination() == Destination.FORMER;
      addressed.put(
          each.eventId(),
          new Addressed(request, other ? each.recipient(order, request, addressee) : null));
    }
    return addressed;
  }

  private Map<UUID, Addressee> addressees(
      Collection<Dispatch> emails, Map<UUID, UUID> orderOfEmail, Recipients known) {
    Map<UUID, OrderAddress> addresses = new HashMap<>();
    for (Dispatch each : emails) {
      UUID order = requireNonNull(orderOfEmail.get(each.eventId()));
      addresses.put(each.eventId(), each.addressToFollow(known, order));
      // An old resend is compared with its original.
      addresses.putIfAbsent(each.originalId(), OrderAddress.NOT_FOLLOWED);
    }
    return situations.addressees(addresses);
  }

  private Map<UUID, Dispatch> dispatchesOf(Stream<UUID> emails) {
    UUID[] ids = emails.toArray(UUID[]::new);
    return statements
        .query(DISPATCHES, Map.of("emails", ids), new DataClassRowMapper<>(Dispatch.class))
        .stream()
        .collect(toMap(Dispatch::eventId, identity()));
  }

  private ListedEmail row(
      Selected selected,
      Dispatch dispatch,
      Recipients recipients,
      Addressee addressee,
      boolean incomplete,
      boolean subjects) {
    Candidate email = selected.email();
    OrderRecipient order = recipients.order(email.orderId()).orElse(null);
    EmailRecipient request = recipients.email(dispatch.originalId()).orElse(null);
    String kind = request != null ? request.kind() : kindOf(email.type());
    boolean copy = dispatch.copyOf() != null;
    return new ListedEmail(
        email.eventId(),
        email.orderId(),
        email.at(),
        kind,
        order == null ? null : order.orderNumber(),
        request == null ? null : request.key(),
        request == null ? null : request.reference(),
        request != null && request.message(),
        request != null && request.isPrivate(),
        request != null && subjects ? request.shownSubject() : null,
        dispatch.copyOf() != null
            ? kinds
                .copyRecipient(kind, email.eventId(), dispatch.copyOf())
                .map(MaskedAddress::of)
                .orElse(null)
            : dispatch.recipient(order, request, addressee),
        selected.state(),
        selected.situation(),
        Labels.of(selected.situation()),
        selected.nextActor(),
        selected.nextActor() == NextActor.PERSON,
        selected.handled(),
        addressee.destination().isBeforeCorrection(selected.situation()),
        addressee.destination().isDuringCorrection(selected.situation()),
        copy,
        !copy && request != null && request.ccOrBcc(),
        dispatch.resend(),
        incomplete);
  }

  /** The event feed does not have the kind of a requested email. */
  private String kindOf(@Nullable String type) {
    return type == null || type.equals(EventTypes.REQUESTED) ? "unknown" : kinds.nameOf(type);
  }
}
