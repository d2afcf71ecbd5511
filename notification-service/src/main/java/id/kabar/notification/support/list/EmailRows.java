package id.kabar.notification.support.list;

import static java.util.Objects.requireNonNull;
import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;

import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.operator.MaskedAddress;
import id.kabar.notification.orderservice.OrderDirectory;
import id.kabar.notification.orderservice.OrderDirectory.EmailRecipient;
import id.kabar.notification.orderservice.OrderDirectory.OrderRecipient;
import id.kabar.notification.orderservice.OrderDirectory.Recipients;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.store.QueueStatements;
import id.kabar.notification.support.list.Candidates.Candidate;
import id.kabar.notification.support.list.EmailPage.ListedEmail;
import id.kabar.notification.support.list.EmailSelection.Selected;
import id.kabar.support.database.SqlFile;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.stereotype.Component;

/**
 * Adds order numbers, keys, subjects and recipients to the emails of a page. They are looked up and
 * not stored, so an erasure has nothing more to remove.
 */
@Component
class EmailRows {

  private static final String DISPATCHES = SqlFile.read(EmailRows.class, "dispatches.sql");

  /** With a failure, the emails lack what order-service knows. */
  record Rows(List<ListedEmail> emails, @Nullable String failure) {}

  private final QueueStatements statements;
  private final OrderDirectory orders;
  private final EmailKinds kinds;

  EmailRows(QueueStatements statements, OrderDirectory orders, EmailKinds kinds) {
    this.statements = statements;
    this.orders = orders;
    this.kinds = kinds;
  }

  Rows of(List<Selected> emails, boolean subjects) {
    Map<UUID, Dispatch> dispatches = dispatchesOf(emails);
    Set<UUID> ids = new LinkedHashSet<>();
    for (Selected each : emails) {
      Candidate email = each.email();
      ids.add(email.orderId());
      if (email.type() == null || EventTypes.isRequested(email.type())) {
        ids.add(requireNonNull(dispatches.get(email.eventId())).originalId());
      }
    }
    try {
      return new Rows(rows(emails, dispatches, orders.recipients(ids), subjects), null);
    } catch (OrderServiceException e) {
      return new Rows(
          rows(emails, dispatches, new Recipients(List.of(), List.of()), subjects), e.getMessage());
    }
  }

  private Map<UUID, Dispatch> dispatchesOf(List<Selected> emails) {
    UUID[] ids = emails.stream().map(each -> each.email().eventId()).toArray(UUID[]::new);
    return statements
        .query(DISPATCHES, Map.of("emails", ids), new DataClassRowMapper<>(Dispatch.class))
        .stream()
        .collect(toMap(Dispatch::eventId, identity()));
  }

  private List<ListedEmail> rows(
      List<Selected> emails,
      Map<UUID, Dispatch> dispatches,
      Recipients recipients,
      boolean subjects) {
    return emails.stream()
        .map(
            each ->
                row(
                    each,
                    requireNonNull(dispatches.get(each.email().eventId())),
                    recipients,
                    subjects))
        .toList();
  }

  private ListedEmail row(
      Selected selected, Dispatch dispatch, Recipients recipients, boolean subjects) {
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
        request != null && Boolean.TRUE.equals(request.message()),
        request != null && Boolean.TRUE.equals(request.isPrivate()),
        request != null && subjects ? request.shownSubject() : null,
        dispatch.copyOf() != null
            ? kinds
                .copyRecipient(kind, email.eventId(), dispatch.copyOf())
                .map(MaskedAddress::of)
                .orElse(null)
            : dispatch.recipient(order, request),
        selected.state(),
        selected.situation(),
        Labels.of(selected.situation()),
        selected.nextActor(),
        selected.nextActor() == NextActor.PERSON,
        copy,
        dispatch.resend());
  }

  /** The event feed does not have the kind of a requested email. */
  private String kindOf(@Nullable String type) {
    return type == null || type.equals(EventTypes.REQUESTED) ? "unknown" : kinds.nameOf(type);
  }
}
