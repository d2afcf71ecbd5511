package id.kabar.orders.erasure;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.toSet;

import id.kabar.orders.customer.CustomerSql;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.customer.ErasedAddress;
import id.kabar.orders.customer.PersonalFields;
import id.kabar.orders.erasure.FormerAddresses.Kept;
import id.kabar.orders.erasure.FormerAddresses.Subject;
import id.kabar.orders.recovery.ChangeType;
import id.kabar.orders.recovery.RecoveryState;
import id.kabar.orders.rejection.RejectedReports;
import id.kabar.support.addresses.StoredAddress;
import id.kabar.support.database.LongRunningDataSource;
import id.kabar.support.database.SessionTimeouts;
import id.kabar.support.database.TransactionHeartbeat;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Removes a customer's personal data. The slow statements commit on their own, so that no relay
 * waits. The orders and emails come last: after a failure, the next request finds them again and
 * finishes the work.
 */
@Service
class Erasures implements ChangeType {

  /** The clocks of the database and of those who placed the orders may differ. */
  static final Duration CLOCK_SKEW = Duration.ofDays(1);

  private final RecoveryState recovery;
  private final DataSource longRunning;
  private final JdbcClient jdbc;
  private final FormerAddresses former;
  private final RejectedReports rejected;
  private final TransactionTemplate transaction;

  Erasures(DataSource connections, RejectedReports rejected, RecoveryState recovery) {
    this.rejected = rejected;
    this.recovery = recovery;
    this.longRunning = new LongRunningDataSource(connections);
    this.jdbc = JdbcClient.create(longRunning);
    this.former = new FormerAddresses(jdbc);
    this.transaction = new TransactionTemplate(new JdbcTransactionManager(longRunning));
  }

  /** A repeated one covers only what it found the first time, so the person's later orders stay. */
  private record Request(
      EmailAddress customer,
      boolean formerOnly,
      ExpiredOrders expired,
      UUID salt,
      boolean repeated) {}

  private record Found(String id, OffsetDateTime createdAt, int version, String customerEmail) {}

  private record FoundEmail(
      String id, String eventId, OffsetDateTime createdAt, String customerEmail) {}

  private record Address(String orderNumber, String address) {

    ErasedAddress digest() {
      return ErasedAddress.parse(address)
          .orElseGet(() -> ErasedAddress.of(new EmailAddress(address), orderNumber, List.of()));
    }
  }

  /** The customer's orders, and the emails to them that belong to none of those. */
  private record Matches(List<Found> orders, List<FoundEmail> emails) {

    boolean isEmpty() {
      return orders.isEmpty() && emails.isEmpty();
    }

    /** What is new or has changed. */
    Matches without(Matches earlier) {
      return new Matches(
          orders.stream().filter(not(Set.copyOf(earlier.orders)::contains)).toList(),
          emails.stream().filter(not(Set.copyOf(earlier.emails)::contains)).toList());
    }

    Matches except(List<Subject> kept) {
      Set<String> ids = kept.stream().map(it -> it.id().toString()).collect(toSet());
      return new Matches(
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
          orders.stream().map(Found::customerEmail),
          emails.stream().map(FoundEmail::customerEmail));
    }
  }

  /** Uses a connection that has no timeout, because it reads every order. */
  ExpiredOrders findExpired(EmailAddress customer) {
    return ExpiredOrders.find(jdbc, customer);
  }

  ErasurePreview preview(EmailAddress customer, boolean formerOnly) {
    ExpiredOrders expired = findExpired(customer);
    if (formerOnly) {
      former.requireNoDoubt(customer, expired);
    }
    List<Subject> others = former.list(customer, expired);
    Matches all = find(new Request(customer, false, expired, UUID.randomUUID(), false), "");
    Matches found = formerOnly ? all.except(others) : all;
    return new ErasurePreview(
        found.orders().size(), countEmails(found), others, unfinishedOrders(found));
  }

  /** Without {@code formerOnly}, it erases nothing unless both values have the same result. */
  Erased erase(EmailAddress customer, @Nullable Boolean formerOnly) {
    boolean all = Boolean.FALSE.equals(formerOnly);
    ExpiredOrders expired = ExpiredOrders.findForErasure(jdbc, customer, all);
    if (!all) {
      former.requireNoDoubt(customer, expired);
    }
    if (formerOnly == null) {
      former.requireNone(customer, expired);
    }
    boolean keep = Boolean.TRUE.equals(formerOnly);
    return erase(new Request(customer, keep, expired, UUID.randomUUID(), false));
  }

  /** Erases what has arrived since the same request's first pass, which cannot have expired. */
  Erased eraseNew(EmailAddress customer, boolean formerOnly) {
    return erase(new Request(customer, formerOnly, ExpiredOrders.NONE, UUID.randomUUID(), false));
  }

  @Override
  public String rowType() {
    return ERASURE;
  }

  @Override
  public void repeat(String payload) {
    TransactionHeartbeat.during(() -> eraseAgain(payload));
  }

  private Erased eraseAgain(String payload) {
    Request request =
        jdbc.sql(ErasureSql.BEGIN_REPEAT).param(payload).query(Erasures::repeated).single();
    // A lost order may have been reported again already, with an address that it had before.
    for (Address it :
        jdbc.sql(ErasureSql.ADDRESSES_OF_NUMBERS)
            .param(request.salt())
            .query(Address.class)
            .list()) {
      if (recovery.wasErased(it.orderNumber(), new EmailAddress(it.address()), it.digest())) {
        jdbc.sql(ErasureSql.LIST_ORDER).params(it.orderNumber(), request.salt()).update();
      }
    }
    Erased erased = erase(request);
    jdbc.sql(ErasureSql.FINISH_REPEAT).param("salt", request.salt()).update();
    return erased;
  }

  /** The address is unknown if only a lost correction had it. */
  private static Request repeated(ResultSet row, int index) throws SQLException {
    String salt = row.getString("salt");
    String digest = row.getString("digest");
    EmailAddress customer =
        Stream.of((String[]) row.getArray("addresses").getArray())
            .map(EmailAddress::new)
            .filter(it -> ErasedAddress.matches(digest, it, salt))
            .findAny()
            .orElse(EmailAddress.ERASED);
    return new Request(
        customer, row.getBoolean("former_only"), ExpiredOrders.NONE, UUID.fromString(salt), true);
  }

  private Erased erase(Request request) {
    EmailAddress customer = request.customer();
    // First, so that the address no longer leads to what is kept.
    Kept kept =
        request.formerOnly()
            ? former.erase(customer, request.expired())
            : former.keptBefore(customer, request.expired());
    OffsetDateTime begun = OffsetDateTime.now(ZoneOffset.UTC);
    Matches found = find(request, "");
    int events =
        eraseWaitingEvents(found) + erasePublishedEvents(found, found.oldest().orElse(begun));
    jdbc.sql(ErasureSql.REASONS)
        .param("address", customer.value())
        .param("pattern", new StoredAddress(customer.spellings()).pattern())
        .update();
    rejected.eraseFromSearch(customer);
    if (!request.formerOnly()) { // a corrected order keeps the same digest
      rejected.erase(customer);
    }
    return transaction.execute(_ -> eraseOrdersAndEmails(request, events, found, begun, kept));
  }

  private Matches find(Request request, String lock) {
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
    return new Matches(
        orders,
        statement(emailsTo, new Matches(orders, List.of()))
            .params(address)
            .query(FoundEmail.class)
            .list());
  }

  /** Locks the orders first: until then, a request may still add an event or store a response. */
  private Erased eraseOrdersAndEmails(
      Request request, int events, Matches seenBefore, OffsetDateTime begun, Kept kept) {
    EmailAddress customer = request.customer();
    SessionTimeouts.applyToTransaction(longRunning);
    Matches found = find(request, ErasureSql.LOCKED);
    int emails = countEmails(found);
    List<Subject> unfinished = unfinishedOrders(found);
    int keys = countKeysWith(customer, Stream.concat(found.ids(), kept.ids().stream()));
    int attachments = count(ErasureSql.COUNT_ATTACHMENTS, found);
    List<String> unlistedEvents =
        statement(ErasureSql.UNLISTED_EVENTS, found).query((row, _) -> row.getString(1)).list();
    UUID[] addresses = addressIds(found, request.salt());
    statement(CustomerSql.BLANK_ORDERS, found)
        .param("placeholder", EmailAddress.ERASED.value())
        .param("digests", new String[0])
        .param("expiredAt", null, Types.TIMESTAMP_WITH_TIMEZONE)
        .update();
    statement(ErasureSql.CUSTOMER_OF_EMAILS, found).update();
    statement(ErasureSql.ATTACHMENTS_OF_EMAILS, found).query().singleRow();
    int responses = statement(ErasureSql.RESPONSES, found).update();
    int lateEvents = eraseWaitingEvents(found); // a replay may have put some back
    Matches changed = found.without(seenBefore);
    if (!changed.isEmpty()) {
      lateEvents += erasePublishedEvents(changed, begun);
    }
    if (recovery.hasTable() && !request.repeated() && (!found.isEmpty() || kept.count() > 0)) {
      statement(ErasureSql.RECORD, found)
          .param("salt", request.salt())
          .param(
              "digest", ErasedAddress.of(customer, request.salt().toString(), List.of()).stored())
          .param("formerOnly", request.formerOnly())
          .param("addresses", addresses)
          .param("kept", kept.ids().toArray(UUID[]::new))
          .update();
    }
    statement(ErasureSql.EMAILS, found)
        .update(); // last: its rows must be visible soon after their time
    Set<String> spellings = new TreeSet<>(customer.spellings());
    // Not the other addresses of a corrected order: their owners have not requested an erasure.
    found
        .addresses()
        .filter(stored -> customer.isSameMailbox(new EmailAddress(stored)))
        .forEach(spellings::add);
    return new Erased(
        found.orders().size(),
        emails,
        attachments,
        kept.events() + events + lateEvents,
        kept.responses() + responses,
        spellings,
        found.orders().stream().map(Found::id).toList(),
        found.emails().stream().map(FoundEmail::id).toList(),
        unlistedEvents,
        kept.count(),
        kept.ids(),
        unfinished,
        keys,
        found.isEmpty() && kept.count() == 0
            ? "No order has this address, and no email was requested for it. Check its spelling; it may also have been erased before, or its standalone emails may have expired."
            : Erased.DONE,
        0,
        null);
  }

  /** Event ids alone would not identify a corrected order that has no event, or another total. */
  private UUID[] addressIds(Matches found, UUID salt) {
    return statement(ErasureSql.ADDRESSES_OF_ORDERS, found).query(Address.class).list().stream()
        .map(it -> it.digest().idIn(salt))
        .toArray(UUID[]::new);
  }

  /** Runs before the archive is erased, because a relay may move events there in between. */
  private int eraseWaitingEvents(Matches found) {
    return statement(ErasureSql.WAITING_EVENTS, found).update()
        + statement(ErasureSql.REPLAYED_EVENTS, found).update();
  }

  private int erasePublishedEvents(Matches found, OffsetDateTime since) {
    return statement(ErasureSql.PUBLISHED_EVENTS, found)
        .param("since", since.minus(CLOCK_SKEW))
        .update();
  }

  private List<Subject> unfinishedOrders(Matches found) {
    return statement(ErasureSql.UNFINISHED_ORDERS, found)
        .query(new DataClassRowMapper<>(Subject.class))
        .list();
  }

  private int countKeysWith(EmailAddress customer, Stream<UUID> ids) {
    var keys = jdbc.sql(ErasureSql.KEYS).param("ids", ids.toArray(UUID[]::new));
    return (int)
        keys.query((row, _) -> row.getString(1)).list().stream().filter(customer::isPartOf).count();
  }

  private int countEmails(Matches found) {
    return count(ErasureSql.COUNT_EMAILS_OF_ORDERS, found) + found.emails().size();
  }

  private int count(String sql, Matches found) {
    return statement(sql, found).query(Integer.class).single();
  }

  private JdbcClient.StatementSpec statement(String sql, Matches found) {
    return jdbc.sql(sql)
        .param("orders", found.orders().stream().map(Found::id).toArray(String[]::new))
        .param("events", found.emails().stream().map(FoundEmail::eventId).toArray(String[]::new))
        .param("fields", PersonalFields.OPTIONAL.toArray(String[]::new));
  }
}
