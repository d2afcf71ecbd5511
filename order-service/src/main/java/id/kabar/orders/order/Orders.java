package id.kabar.orders.order;

import jakarta.persistence.LockModeType;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.jpa.repository.Query;
import org.springframework.data.repository.Repository;
import org.springframework.transaction.annotation.Transactional;

/** The stored orders. Ids are time-ordered, so descending ids list the newest first. */
public interface Orders extends Repository<Order, UUID> {

  Order save(Order order);

  Optional<Order> findById(UUID id);

  /**
   * Locks the row before any event gets its outbox position, so an order's events are in commit
   * order.
   */
  @Lock(LockModeType.PESSIMISTIC_WRITE)
  @Query("from ShopOrder o where o.id = :id")
  Optional<Order> findLockedById(UUID id);

  @Lock(LockModeType.PESSIMISTIC_WRITE)
  @Query("from ShopOrder o where o.orderNumber = :orderNumber") // declared, so parsed at startup
  Optional<Order> findLockedByOrderNumber(String orderNumber);

  /**
   * Serializes the transactions that may create the order of this number. Returns whether a
   * correction or erasure has preceded it, which saves every other order a statement.
   */
  @NativeQuery(OrderSql.LOCK_NUMBER)
  boolean lockNumber(String orderNumber);

  @NativeQuery(OrderSql.EVENT_ID_NAMESPACE)
  UUID eventIdNamespace();

  @Transactional(readOnly = true)
  List<Order> findByOrderNumberAndIdLessThan(String orderNumber, UUID before);

  @Transactional(readOnly = true)
  List<Order> findByIdLessThanOrderByIdDesc(UUID before, Limit limit);

  @Transactional(readOnly = true)
  List<Order> findByStatusAndIdLessThanOrderByIdDesc(OrderStatus status, UUID before, Limit limit);

  @Transactional(readOnly = true)
  @NativeQuery(OrderSql.NEWEST_OF_CUSTOMER)
  List<Order> findByCustomer(
      Collection<String> spellings,
      String pattern,
      @Nullable String status,
      UUID before,
      int limit);
}
