package id.kabar.orders.privacy.erasure;

import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.intake.rejection.RejectedReports;
import id.kabar.orders.privacy.erasure.ErasureScope.Found;
import id.kabar.orders.privacy.erasure.ErasureScope.FoundEmail;
import id.kabar.orders.privacy.erasure.ErasureScope.Request;
import id.kabar.orders.privacy.erasure.FormerAddresses.Kept;
import id.kabar.orders.values.customer.CustomerSql;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import id.kabar.support.addresses.StoredAddress;
import id.kabar.support.database.LongRunningDataSource;
import id.kabar.support.database.SessionTimeouts;
import java.sql.Types;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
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
public class Erasures {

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

  /** Uses a connection that has no timeout, because it reads every order. */
  public ExpiredOrders findExpired(EmailAddress customer) {
    return ExpiredOrders.find(jdbc, customer);
  }

  ErasurePreview preview(EmailAddress customer, boolean formerOnly) {
    ExpiredOrders expired = findExpired(customer);
    if (formerOnly) {
      former.requireNoDoubt(customer, expired);
    }
    List<Subject> others = former.list(customer, expired);
    ErasureScope all =
        ErasureScope.find(
            jdbc, new Request(customer, false, expired, UUID.randomUUID(), false), "");
    ErasureScope found = formerOnly ? all.except(others) : all;
    return new ErasurePreview(
        found.orders().size(), found.countEmails(), others, found.unfinishedOrders());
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

  Erased erase(Request request) {
    EmailAddress customer = request.customer();
    // First, so that the address no longer leads to what is kept.
    Kept kept =
        request.formerOnly()
            ? former.erase(customer, request.expired())
            : former.keptBefore(customer, request.expired());
    OffsetDateTime begun = OffsetDateTime.now(ZoneOffset.UTC);
    ErasureScope found = ErasureScope.find(jdbc, request, "");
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

  /** Locks the orders first: until then, a request may still add an event or store a response. */
  private Erased eraseOrdersAndEmails(
      Request request, int events, ErasureScope seenBefore, OffsetDateTime begun, Kept kept) {
    EmailAddress customer = request.customer();
    SessionTimeouts.applyToTransaction(longRunning);
    ErasureScope found = ErasureScope.find(jdbc, request, ErasureSql.LOCKED);
    int emails = found.countEmails();
    List<Subject> unfinished = found.unfinishedOrders();
    int keys = countKeysWith(customer, Stream.concat(found.ids(), kept.ids().stream()));
    int attachments = found.count(ErasureSql.COUNT_ATTACHMENTS);
    List<String> unlistedEvents =
        found.statement(ErasureSql.UNLISTED_EVENTS).query((row, _) -> row.getString(1)).list();
    UUID[] addresses = found.addressIds(request.salt());
    found
        .statement(CustomerSql.BLANK_ORDERS)
        .param("placeholder", EmailAddress.ERASED.value())
        .param("digests", new String[0])
        .param("expiredAt", null, Types.TIMESTAMP_WITH_TIMEZONE)
        .update();
    found.statement(ErasureSql.CUSTOMER_OF_EMAILS).update();
    found.statement(ErasureSql.ATTACHMENTS_OF_EMAILS).query().singleRow();
    int responses = found.statement(ErasureSql.RESPONSES).update();
    int lateEvents = eraseWaitingEvents(found); // a replay may have put some back
    ErasureScope changed = found.without(seenBefore);
    if (!changed.isEmpty()) {
      lateEvents += erasePublishedEvents(changed, begun);
    }
    if (recovery.hasTable() && !request.repeated() && (!found.isEmpty() || kept.count() > 0)) {
      found
          .statement(ErasureSql.RECORD)
          .param("salt", request.salt())
          .param(
              "digest", ErasedAddress.of(customer, request.salt().toString(), List.of()).stored())
          .param("formerOnly", request.formerOnly())
          .param("addresses", addresses)
          .param("kept", kept.ids().toArray(UUID[]::new))
          .update();
    }
    found
        .statement(ErasureSql.EMAILS)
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

  /** Runs before the archive is erased, because a relay may move events there in between. */
  private int eraseWaitingEvents(ErasureScope found) {
    return found.statement(ErasureSql.WAITING_EVENTS).update()
        + found.statement(ErasureSql.REPLAYED_EVENTS).update();
  }

  private int erasePublishedEvents(ErasureScope found, OffsetDateTime since) {
    return found
        .statement(ErasureSql.PUBLISHED_EVENTS)
        .param("since", since.minus(ErasureScope.CLOCK_SKEW))
        .update();
  }

  private int countKeysWith(EmailAddress customer, Stream<UUID> ids) {
    var keys = jdbc.sql(ErasureSql.KEYS).param("ids", ids.toArray(UUID[]::new));
    return (int)
        keys.query((row, _) -> row.getString(1)).list().stream().filter(customer::isPartOf).count();
  }
}
