package id.kabar.orders.email;

import id.kabar.orders.event.EmailRequested;
import id.kabar.orders.event.Event;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.history.OrderEventSource;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;
import org.springframework.transaction.annotation.Transactional;

/** The stored emails. */
interface EmailRequests extends Repository<EmailRequest, UUID>, OrderEventSource {

  /**
   * The result of {@link #lockKeys} for one key.
   *
   * @param namespace from which ids are derived
   * @param taken whether an email has this kind and key
   */
  record LockedKey(UUID namespace, boolean taken) {}

  EmailRequest save(EmailRequest email);

  /** Serializes the transactions that may create these emails. Returns them in the given order. */
  @NativeQuery(EmailSql.LOCK_KEYS)
  List<LockedKey> lockKeys(String[] kinds, String[] keys);

  Optional<EmailRequest> findByKindAndKey(String kind, String key);

  @Query("from EmailRequest e where e.id = :id or e.eventId = :id")
  Optional<EmailRequest> findByIdOrEventId(UUID id);

  Optional<EmailRequest> findByOrderIdAndEventId(UUID orderId, UUID eventId);

  @NativeQuery(EmailSql.OF_ORDER_WITHOUT_DATA)
  List<EmailRequest> findWithoutData(UUID orderId);

  List<EmailRequest> findByKeyOrderByCreatedAtDesc(String key, Limit limit);

  @Query(
      "from EmailRequest where reference = :reference and kind = coalesce(:kind, kind) order by createdAt desc")
  List<EmailRequest> findByReference(String reference, @Nullable String kind, Limit limit);

  @NativeQuery(EmailSql.NEWEST_TO)
  List<EmailRequest> findByRecipient(
      Collection<String> spellings,
      String pattern,
      @Nullable String kind,
      @Nullable String key,
      @Nullable String reference,
      int limit);

  @Modifying
  @Transactional
  @NativeQuery(EmailSql.EXPIRE_DATA)
  int expireData(Instant before, int limit);

  @Modifying
  @NativeQuery(EmailSql.ADD_SECRET_ROW)
  void addSecretRow(String rowKey, Instant expiresAt);

  /** Returns 0 if the email has no recipient of its own, was erased or has expired. */
  @Modifying
  @NativeQuery(EmailSql.REDIRECT)
  int redirect(UUID id, String address);

  @Override
  default List<EmailRequested> eventsWithoutDetails(Order order) {
    return findWithoutData(order.id()).stream().map(email -> email.toEvent(order)).toList();
  }

  @Override
  default Optional<Event> eventOf(Order order, UUID eventId) {
    return findByOrderIdAndEventId(order.id(), eventId).map(email -> email.toEvent(order));
  }
}
