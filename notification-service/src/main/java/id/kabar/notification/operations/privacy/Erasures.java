package id.kabar.notification.operations.privacy;

import id.kabar.notification.event.Recipient;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.orderservice.CorrectedOrderTasks;
import id.kabar.notification.orderservice.CorrectedOrderTasks.FormerAddress;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.orderservice.ErasedPayload;
import id.kabar.notification.orderservice.Listing;
import id.kabar.notification.store.PayloadPages;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.addresses.MailboxAddress;
import id.kabar.support.addresses.StoredAddress;
import id.kabar.support.database.SqlFile;
import id.kabar.support.digest.AddressDigest;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Removes erased customers' personal data from everything that this service stores, and closes
 * their dead letters and refused emails. Payloads are compared in Java: they may be invalid UTF-8,
 * and PostgreSQL's case folding depends on its locale.
 */
@Component
class Erasures {

  private static final String WAITING = SqlFile.read(Erasures.class, "waiting-emails.sql");
  private static final String DEAD_LETTERS = SqlFile.read(Erasures.class, "dead-letters.sql");
  private static final String WAITING_OF_ERASED =
      SqlFile.read(Erasures.class, "waiting-emails-of-erased-orders.sql");
  private static final String DEAD_LETTERS_OF_ERASED =
      SqlFile.read(Erasures.class, "dead-letters-of-erased-orders.sql");
  private static final String CLOSE_REFUSED = SqlFile.read(Erasures.class, "close-refused.sql");
  private static final String BLANK_REASONS = SqlFile.read(Erasures.class, "blank-reasons.sql");

  private static final UUID LOWEST_ID = new UUID(0, 0);

  /** How many waiting emails and dead letters were the customer's. */
  record Counts(int waiting, int deadLetters) {}

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Stored<K>(
      K id, @Nullable UUID event, @Nullable UUID order, byte @Nullable [] payload, boolean open) {}

  private final QueueStatements statements;
  private final CustomerData data;
  private final CorrectedOrders orders;
  private final CorrectedOrderTasks tasks;

  Erasures(
      QueueStatements statements,
      CustomerData data,
      CorrectedOrders orders,
      CorrectedOrderTasks tasks) {
    this.statements = statements;
    this.data = data;
    this.orders = orders;
    this.tasks = tasks;
  }

  /**
   * Erases a customer. Repeating the call after a failure completes the erasure.
   *
   * @param events of their emails about other customers' orders, which must not be listed as erased
   */
  Counts erase(ErasedCustomer customer, Set<UUID> events) {
    orders.addErased(customer.orders());
    orders.refresh();
    blankReasons(Stream.concat(customer.orders().stream(), events.stream()).toList());
    Predicate<Stored<?>> theirs = row -> customer.isIn(row.payload(), row.order());
    Set<UUID> waiting = new HashSet<>();
    Set<Long> deadLetters = new HashSet<>();
    Consumer<Stored<UUID>> fromWaiting =
        counter(customer, waiting)
            .andThen(eraser(customer, data::eraseWaiting, this::eraseWaiting));
    Consumer<Stored<Long>> fromDeadLetter =
        counter(customer, deadLetters)
            .andThen(eraser(customer, data::eraseDeadLetter, this::eraseDeadLetter));
    scan(WAITING, UUID.class, LOWEST_ID, theirs, fromWaiting);
    if (scan(DEAD_LETTERS, Long.class, 0L, theirs, fromDeadLetter) > 0) {
      // One of them may have been replayed in between.
      scan(WAITING, UUID.class, LOWEST_ID, theirs, fromWaiting);
    }
    data.eraseFromReasons(customer.address());
    // Only the list leads to an email with a former address, if a restore gave its order a new id.
    tasks.runErasures(this::eraseListed);
    return new Counts(waiting.size(), deadLetters.size());
  }

  /**
   * Applies the erasures that are new in the list, or have a new dead letter. Also keeps the stored
   * list recent while no email is sent, in case an outage begins.
   */
  @Scheduled(fixedDelay = 5, timeUnit = TimeUnit.SECONDS)
  void reapply() {
    orders.refresh();
    tasks.runErasures(this::eraseListed);
    tasks.runFormerAddresses(this::eraseFormerAddress);
  }

  /** Returns the ids that still have a waiting email, which a shared refusal may yet delay. */
  private Set<UUID> eraseListed(List<UUID> ids) {
    Set<UUID> waiting = new HashSet<>();
    Consumer<Stored<UUID>> fromWaiting =
        email -> {
          eraseWaiting(email);
          Stream.of(email.order(), email.event(), Listing.emailIdOf(email.payload()))
              .forEach(waiting::add);
        };
    blankReasons(ids); // first, because only a whole order shows which actions concerned it alone
    scan(WAITING_OF_ERASED, ids, UUID.class, LOWEST_ID, this::isListed, fromWaiting);
    scan(DEAD_LETTERS_OF_ERASED, ids, Long.class, 0L, this::isListed, this::eraseDeadLetter);
    return waiting;
  }

  private void eraseFormerAddress(FormerAddress former) {
    scan(WAITING, UUID.class, LOWEST_ID, _ -> true, remover(former, data::eraseWaiting));
    scan(DEAD_LETTERS, Long.class, 0L, _ -> true, remover(former, data::eraseDeadLetter));
  }

  /** A large erasure comes in slices. Only the slice with its id counts a listed email. */
  private <K> Consumer<Stored<K>> counter(ErasedCustomer customer, Set<K> counted) {
    return row -> {
      if (customer.isTheirs(StoredEvent.of(row.payload()), row.order()) || !isListed(row)) {
        counted.add(row.id());
      }
    };
  }

  private boolean isListed(Stored<?> row) {
    return orders.isErased(row.order(), row.event(), row.payload());
  }

  private static <K> Consumer<Stored<K>> eraser(
      ErasedCustomer customer, BiConsumer<K, byte[]> replacePayload, Consumer<Stored<K>> eraseAll) {
    return row -> {
      if (row.payload() != null && customer.isKept(StoredEvent.of(row.payload()), row.order())) {
        replacePayload.accept(row.id(), customer.removeFrom(row.payload()));
      } else {
        eraseAll.accept(row);
      }
    };
  }

  private static <K> Consumer<Stored<K>> remover(
      FormerAddress former, BiConsumer<K, byte[]> replace) {
    return row -> {
      String recipient = StoredEvent.of(row.payload()).text("customerEmail");
      if (recipient == null || !recipient.contains("@")) {
        return;
      }
      MailboxAddress to = MailboxAddress.of(recipient);
      if (former.digest().startsWith(AddressDigest.of(to, former.salt().toString()))) {
        var customer =
            new ErasedCustomer(new StoredAddress(to.spellings()), Set.of(), former.keptIds());
        eraser(customer, replace, _ -> {}).accept(row); // the person's later orders stay
      }
    };
  }

  private void eraseWaiting(Stored<UUID> email) {
    erasePayload(email, erased -> data.eraseWaiting(email.id(), erased));
    statements.update(CLOSE_REFUSED, Map.of("event", email.id()));
  }

  private void eraseDeadLetter(Stored<Long> deadLetter) {
    erasePayload(deadLetter, erased -> data.eraseDeadLetter(deadLetter.id(), erased));
    if (deadLetter.open()) {
      data.closeDeadLetter(deadLetter.id());
    }
    blankReasons(Stream.ofNullable(deadLetter.event()).toList(), deadLetter.id());
  }

  private void blankReasons(List<UUID> ordersAndEvents, Long... deadLetters) {
    statements.update(
        BLANK_REASONS,
        Map.of(
            "erased",
            ordersAndEvents.toArray(UUID[]::new),
            "deadLetters",
            deadLetters,
            "placeholder",
            Recipient.ERASED));
  }

  private void erasePayload(Stored<?> row, Consumer<byte[]> replace) {
    byte[] payload = row.payload();
    if (payload == null) {
      return;
    }
    byte[] erased = ErasedPayload.of(payload);
    if (!Arrays.equals(erased, payload)) {
      UUID event = row.event();
      if (event != null && !isListed(row)) {
        orders.addErased(List.of(idToList(event, payload))); // matched only by its address
      }
      replace.accept(erased);
    }
  }

  /**
   * Listing the event of a requested email to another recipient would erase its order too, when the
   * order's next event arrives. A resend has an id that no event names as its predecessor.
   */
  private static UUID idToList(UUID eventId, byte[] payload) {
    StoredEvent event = StoredEvent.of(payload);
    UUID emailId = event.uuid("emailId");
    return emailId != null && event.hasOtherRecipient() && !event.lineage().isResend()
        ? emailId
        : eventId;
  }

  private <K> int scan(
      String sql, Class<K> type, K first, Predicate<Stored<?>> matches, Consumer<Stored<K>> erase) {
    return scan(sql, List.of(), type, first, matches, erase);
  }

  private <K> int scan(
      String sql,
      List<UUID> erased,
      Class<K> type,
      K first,
      Predicate<Stored<?>> matches,
      Consumer<Stored<K>> erase) {
    int matched = 0;
    for (var page = page(sql, erased, type, first);
        !page.isEmpty();
        page = page(sql, erased, type, page.getLast().id())) {
      for (Stored<K> row : page) {
        if (matches.test(row)) {
          erase.accept(row);
          matched++;
        }
      }
    }
    return matched;
  }

  private <K> List<Stored<K>> page(String sql, List<UUID> erased, Class<K> type, K after) {
    return statements.query(
        PayloadPages.limited(sql),
        Map.of("after", after, "erased", erased.toArray(UUID[]::new)),
        (row, _) ->
            new Stored<>(
                row.getObject("id", type),
                row.getObject("event_id", UUID.class),
                row.getObject("order_id", UUID.class),
                row.getBytes("payload"),
                row.getBoolean("open")));
  }
}
