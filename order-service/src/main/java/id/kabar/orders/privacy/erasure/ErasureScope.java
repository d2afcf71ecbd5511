package id.kabar.orders.privacy.erasure;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toSet;

import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import id.kabar.orders.values.customer.PersonalFields;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * What an erasure covers: the customer's orders, and the emails to them that belong to none of
 * those.
 */
record ErasureScope(JdbcClient jdbc, List<Found> orders, List<FoundEmail> emails) {

  /** The clocks of the database and of those who placed the orders may differ. */
  static final Duration CLOCK_SKEW = Duration.ofDays(1);

  /** A repeated one covers only what it found the first time, so the person's later orders stay. */
  record Request(
      EmailAddress customer,
      boolean formerOnly,
      ExpiredOrders expired,
      UUID salt,
      boolean repeated) {}

  record Found(String id, OffsetDateTime createdAt, int version, String customerEmail) {}

  record FoundEmail(String id, String eventId, OffsetDateTime createdAt, String customerEmail) {}

  record Address(String orderNumber, String address) {

    ErasedAddress digest() {
      return ErasedAddress.parse(address)
          .orElseGet(() -> ErasedAddress.of(new EmailAddress(address), orderNumber, List.of()));
    }
  }

  static ErasureScope find(JdbcClient jdbc, Request request, String lock) {
    String ordersOf =
        (request.repeated() ? ErasureSql.LISTED_ORDERS : ErasureSql.ORDERS_OR_EXPIRED) + lock;
    String emailsTo = (request.repeated() ? ErasureSql.LISTED_EMAILS : ErasureSql.EMAILS_TO) + lock;
    EmailAddress customer = request.customer();
    Map<String, Object> address =
        Map.of(
            "spellings",
            customer.spellings(),
            "pattern",
            customer.pattern(),
            "expired",
            request.expired().erasedBy(request.formerOnly()),
            "unexpired",
            request.expired().unexpired().toArray(UUID[]::new),
            "salt",
            request.salt());
    List<Found> orders = jdbc.sql(ordersOf).params(address).query(Found.class).list();
    var emails = new ErasureScope(jdbc, orders, List.of()).statement(emailsTo).params(address);
    return new ErasureScope(jdbc, orders, emails.query(FoundEmail.class).list());
  }

  boolean isEmpty() {
    return orders.isEmpty() && emails.isEmpty();
  }

  /** What is new or has changed. */
  ErasureScope without(ErasureScope earlier) {
    return new ErasureScope(
        jdbc,
        orders.stream().filter(not(Set.copyOf(earlier.orders)::contains)).toList(),
        emails.stream().filter(not(Set.copyOf(earlier.emails)::contains)).toList());
  }

  ErasureScope except(List<Subject> kept) {
    Set<String> ids = kept.stream().map(it -> it.id().toString()).collect(toSet());
    return new ErasureScope(
        jdbc,
        orders.stream().filter(it -> !ids.contains(it.id())).toList(),
        emails.stream().filter(it -> !ids.contains(it.id())).toList());
  }

  Stream<UUID> ids() {
    return Stream.concat(orders.stream().map(Found::id), emails.stream().map(FoundEmail::id))
        .map(UUID::fromString);
  }

  Optional<OffsetDateTime> oldest() {
    return Stream.concat(
            orders.stream().map(Found::createdAt), emails.stream().map(FoundEmail::createdAt))
        .min(OffsetDateTime::compareTo);
  }

  Stream<String> addresses() {
    return Stream.concat(
        orders.stream().map(Found::customerEmail), emails.stream().map(FoundEmail::customerEmail));
  }

  /** Event ids alone would not identify a corrected order that has no event, or another total. */
  UUID[] addressIds(UUID salt) {
    return statement(ErasureSql.ADDRESSES_OF_ORDERS).query(Address.class).list().stream()
        .map(it -> it.digest().idIn(salt))
        .toArray(UUID[]::new);
  }

  List<Subject> unfinishedOrders() {
    return statement(ErasureSql.UNFINISHED_ORDERS)
        .query(new DataClassRowMapper<>(Subject.class))
        .list();
  }

  int countEmails() {
    return count(ErasureSql.COUNT_EMAILS_OF_ORDERS) + emails.size();
  }

  int count(String sql) {
    return statement(sql).query(Integer.class).single();
  }

  /** Binds the ids of these orders, the events of these emails, and the personal fields. */
  JdbcClient.StatementSpec statement(String sql) {
    return jdbc.sql(sql)
        .param("orders", orders.stream().map(Found::id).toArray(String[]::new))
        .param("events", emails.stream().map(FoundEmail::eventId).toArray(String[]::new))
        .param("fields", PersonalFields.OPTIONAL.toArray(String[]::new));
  }
}
