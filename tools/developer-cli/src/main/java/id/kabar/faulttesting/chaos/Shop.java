package id.kabar.faulttesting.chaos;

import id.kabar.faulttesting.history.Fact;
import id.kabar.faulttesting.history.Fact.Action;
import id.kabar.faulttesting.history.Fact.Outcome;
import id.kabar.faulttesting.history.Fact.Report;
import id.kabar.localstack.ShopDatabase;
import id.kabar.localstack.ShopDatabase.Row;
import id.kabar.serviceclient.Polling;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A shop that reports orders through its outbox and never retries. Some of its transactions commit
 * late or roll back. Every report is recorded with the outcome of its transaction.
 */
final class Shop {

  private final ShopDatabase database;
  private final Queue<Fact> notes;

  /** An amount identifies its order, so these are above all amounts of {@link Customers}. */
  private final AtomicLong amounts = new AtomicLong(1_000_000_000);

  Shop(ShopDatabase database, Queue<Fact> notes) {
    this.database = database;
    this.notes = notes;
  }

  /** Reports a payment, and sometimes a duplicate of it, a shipment, an email or a refund. */
  void sell(Random random) {
    Entry payment = payment();
    List<Entry> first = new ArrayList<>(List.of(payment));
    if (random.nextInt(10) == 0) {
      first.add(payment);
    }
    if (random.nextInt(4) == 0) {
      first.add(change(payment, Action.SHIP));
    }
    if (random.nextInt(4) == 0) {
      first.add(email(payment, random.nextBoolean() ? payment.key() : null));
    }
    // A refund without a committed payment would rightly fail.
    if (transaction(first, random) == Outcome.OK && random.nextInt(4) == 0) {
      transaction(List.of(change(payment, Action.REFUND)), random);
    }
  }

  /** Kills a shop's process after one commit and before the next. */
  void killAfterCommit() {
    List<Entry> committed = Stream.generate(this::payment).limit(3).toList();
    List<Entry> uncommitted = List.of(payment());
    Outcome outcome = Outcome.UNKNOWN; // if another fault hits the database
    try {
      new KilledShop(database, rows(committed), rows(uncommitted)).run();
      outcome = Outcome.OK;
    } finally {
      record(committed, outcome);
      record(uncommitted, Outcome.FAIL);
    }
  }

  private Outcome transaction(List<Entry> entries, Random random) {
    boolean commits = random.nextInt(6) != 0;
    Duration delay = Duration.ofMillis(random.nextInt(10) == 0 ? random.nextInt(1_500) : 0);
    Outcome outcome = Outcome.FAIL;
    try (Connection connection = database.connect()) {
      connection.setAutoCommit(false);
      for (Row row : rows(entries)) {
        row.insert(connection);
      }
      Polling.pause(delay); // rows with higher ids are committed meanwhile
      if (commits) {
        outcome = Outcome.UNKNOWN; // until the database responds
        connection.commit();
        outcome = Outcome.OK;
      } else {
        connection.rollback();
      }
    } catch (SQLException injectedFault) {
      // The outcome records how far the transaction got.
    }
    record(entries, outcome);
    return outcome;
  }

  private void record(List<Entry> entries, Outcome outcome) {
    entries.forEach(
        it -> notes.add(new Report(it.action(), it.key(), it.amount(), Instant.now(), outcome)));
  }

  private Entry payment() {
    long amount = amounts.incrementAndGet();
    String number = "shop-" + amount;
    Map<String, Object> report =
        Map.of(
            "orderNumber",
            number,
            "customerEmail",
            number + Customers.DOMAIN,
            "totalAmount",
            amount,
            "currency",
            "IDR");
    return new Entry(Action.PLACE_AND_PAY, number, amount, Row.of("payment", report));
  }

  private static Entry change(Entry payment, Action action) {
    String reference = action + "-" + payment.key();
    Row row =
        action == Action.REFUND
            ? Row.of(
                "refund",
                Map.of("orderNumber", payment.key(), "reference", reference, "amount", 1_000))
            : Row.of(
                "shipment",
                Map.of(
                    "orderNumber",
                    payment.key(),
                    "reference",
                    reference,
                    "attachments",
                    EmailRequests.files(reference, 1)));
    return new Entry(action, reference, payment.amount(), row);
  }

  private static Entry email(Entry payment, @Nullable String orderNumber) {
    String key = "email-" + payment.key();
    Row row = Row.of("email", EmailRequests.body(key, orderNumber));
    return new Entry(Action.EMAIL, key, payment.amount(), row);
  }

  private static List<Row> rows(List<Entry> entries) {
    return entries.stream().map(Entry::row).toList();
  }

  /** A row, and the values that identify it in the history. */
  private record Entry(Action action, String key, long amount, Row row) {}
}
