package id.kabar.model;

import id.kabar.model.Report.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import tools.jackson.databind.JsonNode;

/** What an operator does with the CLI, through the routes that it calls. */
final class Operator {

  private final World world;
  private final Shop shop;
  private final Guarantees guarantees;

  /** A restore can bring a pause back. */
  private boolean everPaused;

  Operator(World world, Shop shop, Guarantees guarantees) {
    this.world = world;
    this.shop = shop;
    this.guarantees = guarantees;
  }

  void replay() {
    replay(Map.of());
  }

  void forceReplay() {
    List<UUID> warned =
        openDeadLetters().filter(this::warnsOfAnotherCopy).map(Operator::emailOf).toList();
    List<UUID> replayed = replay(Map.of("force", true, "reason", "checked"));
    warned.stream()
        .filter(replayed::contains)
        .filter(id -> !guarantees.ledger.isCopy(id))
        .map(guarantees.ledger::nameOf)
        .forEach(guarantees.duplicates::permitResend);
    replayed.forEach(guarantees.duplicates::permitForcedReplay);
    replayed.forEach(guarantees.resends::noteForcedReplay);
  }

  /** The replay of a bounce is a new email, which is permitted only after this warning. */
  private boolean warnsOfAnotherCopy(JsonNode deadLetter) {
    return Ledger.BOUNCES.contains(deadLetter.required("cause").asString())
        && world
            .notificationService
            .get("/dead-letters/" + deadLetter.required("id"))
            .at("/obstacle/reason")
            .asString("")
            .equals("OUTCOME_UNKNOWN");
  }

  /** Returns the emails that the request covered. */
  private List<UUID> replay(Map<String, ?> request) {
    List<UUID> open = openEmails();
    if (guarantees
        .resends
        .post("/dead-letters/replay", request)
        .isProblem("ledger-being-checked")) {
      return List.of();
    }
    guarantees.resends.noteSentByPerson(
        open.stream().map(guarantees.ledger::nameOf).toList()::contains);
    return open;
  }

  void discard() {
    openEmails().forEach(guarantees.accounts::noteDiscarded);
    world.notificationService.post("/dead-letters/discard", Map.of("reason", "not needed"));
  }

  /**
   * "It arrived", for all dead letters whose email the customer does have, whatever their cause.
   */
  void confirmArrivals() {
    List<JsonNode> before = openDeadLetters().toList();
    List<JsonNode> selected =
        before.stream()
            .filter(
                each -> !world.provider.accepted(guarantees.ledger.nameOf(emailOf(each))).isEmpty())
            .toList();
    if (selected.isEmpty()) {
      return;
    }
    List<UUID> unknown =
        selected.stream()
            .filter(each -> each.required("mayHaveArrived").asBoolean())
            .map(Operator::emailOf)
            .toList();
    List<UUID> others =
        before.stream().map(Operator::emailOf).filter(each -> !unknown.contains(each)).toList();
    List<Long> ids = selected.stream().map(each -> each.required("id").asLong()).toList();
    world.notificationService.post("/dead-letters/arrived", Map.of("ids", ids)).requireSuccess();
    unknown.forEach(guarantees.ledger::permitAsSent);
    List<UUID> open = openEmails();
    Guarantee.LEDGER_IS_TRUE.require(
        open.equals(others), () -> "After \"It arrived\", " + open + " are open, not " + others);
  }

  /** One decision closes the unknown outcomes of all copies, and no customer's email. */
  void settleCopies() {
    List<JsonNode> unknown =
        openDeadLetters()
            .filter(
                each ->
                    guarantees.ledger.isCopy(emailOf(each))
                        && each.required("cause").asString().equals("OUTCOME_UNKNOWN"))
            .toList();
    if (unknown.isEmpty()) {
      return;
    }
    for (JsonNode copy : unknown) {
      Guarantee.COPIES_ARE_LISTED_APART.require(
          copy.path("copy").asBoolean(false)
              && copy.path("customer").asString("").endsWith("@shop.example"),
          copy::toString);
    }
    List<UUID> copies = unknown.stream().map(Operator::emailOf).toList();
    List<UUID> others = openEmails().stream().filter(each -> !copies.contains(each)).toList();
    world
        .notificationService
        .post("/dead-letters/arrived", Map.of("copies", true))
        .requireSuccess();
    copies.forEach(guarantees.ledger::permitAsSent);
    Guarantee.COPIES_ARE_LISTED_APART.require(
        openEmails().equals(others), () -> openEmails() + " are open, not " + others);
  }

  private List<UUID> openEmails() {
    return openDeadLetters().map(Operator::emailOf).toList();
  }

  private static UUID emailOf(JsonNode deadLetter) {
    return UUID.fromString(deadLetter.required("eventId").asString());
  }

  private Stream<JsonNode> openDeadLetters() {
    return world
        .notificationService
        .get("/dead-letters?state=OPEN&limit=500")
        .required("letters")
        .valueStream();
  }

  void discardWaiting(Step step) {
    step.pick(guarantees.ledger.waiting())
        .ifPresent(
            id -> {
              if (world
                  .notificationService
                  .post("/waiting-emails/" + id + "/discard", Map.of("reason", "not needed"))
                  .succeeded()) {
                guarantees.accounts.noteDiscarded(id);
              }
            });
  }

  /**
   * An odd target selects one address. An email of another kind or customer that this removes is
   * missed at the end of the run.
   */
  void discardWaitingReceipts(Step step) {
    Optional<String> to =
        step.pick(shop.customers()).filter(_ -> step.target() % 2 == 1).map(Customer::address);
    var request = new HashMap<>(Map.of("kind", "receipt", "reason", "a runaway loop"));
    to.ifPresent(address -> request.put("to", address));
    List<UUID> before = guarantees.ledger.waiting();
    world.notificationService.post("/waiting-emails/discard", request).requireSuccess();
    List<UUID> after = guarantees.ledger.waiting();
    before.stream()
        .filter(id -> !after.contains(id) && guarantees.ledger.nameOf(id).kind().equals("receipt"))
        .filter(
            id ->
                to.stream()
                    .allMatch(
                        shop.reportOf(guarantees.ledger.nameOf(id)).customer.addresses()::contains))
        .forEach(guarantees.accounts::noteDiscarded);
  }

  void pause() {
    everPaused = true;
    world.notificationService.post("/provider/pause", Map.of("reason", "maintenance"));
  }

  void resume() {
    if (everPaused) {
      world.notificationService.post("/provider/resume", Map.of("reason", "done"));
    }
  }

  void acceptRestore() {
    if (world.link.up) {
      world.orderService.post("/shop-outbox/accept-restore", Map.of()).requireSuccess();
      JsonNode backlog = world.orderService.get("/shop-outbox");
      Guarantee.NOTHING_WAITS_FOREVER.require(!backlog.hasNonNull("unchecked"), backlog::toString);
    }
  }

  List<Report> failedRows() {
    return world.link.up ? shop.reports(State.FAILED_ROW) : List.of();
  }

  void retry(Report failed) {
    // Limit: Kabar cannot block an erased order or email that it never had, so nobody enters its
    // data again, unless the erasure should have closed the row.
    if (failed.customer.closed && !hasPayload(failed) && !isConnectedByCorrection(failed)) {
      return;
    }
    world.orderService.post("/shop-outbox/" + failed.row + "/retry", failed.body).requireSuccess();
    failed.invalid = false;
    failed.readdressedTo = null;
    failed.state = State.WAITING_ROW;
  }

  private boolean hasPayload(Report failed) {
    return world
        .shopDatabase
        .jdbc()
        .sql("select payload is not null from kabar_outbox where id = ?")
        .param(failed.row)
        .query(Boolean.class)
        .single();
  }

  /** Whether a full erasure has learned the order's number from a correction row. */
  private boolean isConnectedByCorrection(Report failed) {
    return failed.customer.all(Report.Type.ERASURE).stream()
            .noneMatch(each -> Boolean.TRUE.equals(each.body.get("formerOnly")))
        && world
            .shopDatabase
            .jdbc()
            .sql(
                """
                select exists (select from kabar_outbox c join kabar_outbox f using (order_number)
                               where f.id = ? and c.type = 'correction' and c.status = 'done' and c.error = 'erased')
                """)
            .param(failed.row)
            .query(Boolean.class)
            .single();
  }

  List<Report> failedCorrections() {
    return failedRows().stream().filter(each -> each.is(Report.Type.CORRECTION)).toList();
  }

  /** The row then counts as a new correction. */
  void retryWithAnotherAddress(Report failed) {
    // Limit: Kabar cannot block an erased order that it never had, so nobody enters new data for
    // it.
    if (failed.customer.has(Report.Type.ERASURE) && !failed.customer.hasOrderInKabar()) {
      return;
    }
    Report replacement = shop.correct(failed.customer);
    replacement.row = failed.row;
    replacement.insertedAt = world.time.instant();
    replacement.rejections = failed.rejections;
    replacement.forgotten = true; // until the row is read
    placeAmongUnreadCorrections(replacement);
    failed.state = State.ABANDONED;
    retry(replacement);
  }

  /** Limit: the table does not show when a row was edited, so its id decides among unread ones. */
  private static void placeAmongUnreadCorrections(Report edited) {
    List<Report> reports = edited.customer.reports;
    reports.remove(edited);
    int position =
        edited.customer.all(Report.Type.CORRECTION).reversed().stream()
            .takeWhile(each -> each.isUnreadRow() && each.row > edited.row)
            .mapToInt(Report::position)
            .min()
            .orElse(reports.size());
    reports.add(position, edited);
  }

  /** Fixes the common cause first. */
  void retryAll() {
    if (!failedRows().isEmpty()) {
      JdbcClient table = world.shopDatabase.jdbc();
      table
          .sql(
              "update kabar_outbox set payload = payload::jsonb - 'unknownField' where status = 'failed'")
          .update();
      world.orderService.post("/shop-outbox/retry", Map.of()).requireSuccess();
      List<Long> waiting =
          table
              .sql("select id from kabar_outbox where status = 'waiting'")
              .query(Long.class)
              .list();
      for (Report failed : failedRows()) {
        failed.invalid = false;
        failed.state = waiting.contains(failed.row) ? State.WAITING_ROW : State.FAILED_ROW;
      }
    }
  }

  /**
   * Limit: a row that fails under a disputed number may be the other customer's, so an earlier
   * erasure covers it only once the dispute has ended and the row is retried.
   */
  void endDisputesOfErasedOrders() {
    for (Report failed : failedRows()) {
      Customer customer = failed.customer;
      if (customer.disputed
          && failed.rejections.containsAll(
              List.of(RejectionCause.NUMBER_DISPUTED, RejectionCause.CUSTOMER_ERASED))) {
        world
            .shopDatabase
            .jdbc()
            .sql("select id from kabar_outbox where status = 'failed' and order_number = ?")
            .param(customer.number)
            .query(Long.class)
            .list()
            .stream()
            .filter(row -> customer.reports.stream().noneMatch(own -> own.row == row))
            .forEach(
                row ->
                    world
                        .orderService
                        .post("/shop-outbox/" + row + "/dismiss", Map.of())
                        .requireSuccess());
        retry(failed);
      }
    }
  }

  void dismiss(Report failed) {
    world.orderService.post("/shop-outbox/" + failed.row + "/dismiss", Map.of()).requireSuccess();
    failed.state = State.ABANDONED;
    failed.unbind();
  }
}
