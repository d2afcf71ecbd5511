package id.kabar.model;

import id.kabar.model.Report.State;
import id.kabar.model.SteppedService.Reply;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
    world.notificationService.post("/dead-letters/replay", Map.of());
  }

  void forceReplay() {
    openDeadLetters().forEach(guarantees.duplicates::permitForcedReplay);
    world.notificationService.post(
        "/dead-letters/replay", Map.of("force", true, "reason", "checked"));
  }

  void discard() {
    openDeadLetters().forEach(guarantees.accounts::noteDiscarded);
    world.notificationService.post("/dead-letters/discard", Map.of("reason", "not needed"));
  }

  private List<UUID> openDeadLetters() {
    return world
        .notificationService
        .get("/dead-letters?state=OPEN&limit=500")
        .required("letters")
        .valueStream()
        .map(each -> UUID.fromString(each.required("eventId").asString()))
        .toList();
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

  /** An email of another kind that this removes is missed at the end of the run. */
  void discardWaitingReceipts() {
    List<UUID> before = guarantees.ledger.waiting();
    require(
        world.notificationService.post(
            "/waiting-emails/discard", Map.of("kind", "receipt", "reason", "a runaway loop")));
    List<UUID> after = guarantees.ledger.waiting();
    before.stream()
        .filter(id -> !after.contains(id) && guarantees.ledger.nameOf(id).kind().equals("receipt"))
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
      require(world.orderService.post("/shop-outbox/accept-restore", Map.of()));
      JsonNode backlog = world.orderService.get("/shop-outbox");
      Guarantee.NOTHING_WAITS_FOREVER.require(!backlog.hasNonNull("unchecked"), backlog::toString);
    }
  }

  List<Report> failedRows() {
    return world.link.up ? shop.reports(State.FAILED_ROW) : List.of();
  }

  /** A correction that a later one has replaced is dismissed instead. */
  void retry(Report failed) {
    if (failed.type == Report.Type.CORRECTION
        && !failed.equals(failed.customer.all(Report.Type.CORRECTION).getLast())) {
      dismiss(failed);
    } else {
      require(world.orderService.post("/shop-outbox/" + failed.row + "/retry", failed.body));
      failed.state = State.WAITING_ROW;
    }
  }

  /** Fixes the common cause first. */
  void retryAll() {
    if (!failedRows().isEmpty()) {
      JdbcClient table = world.shopDatabase.jdbc();
      table
          .sql(
              "update kabar_outbox set payload = payload::jsonb - 'unknownField' where status = 'failed'")
          .update();
      require(world.orderService.post("/shop-outbox/retry", Map.of()));
      List<Long> waiting =
          table
              .sql("select id from kabar_outbox where status = 'waiting'")
              .query(Long.class)
              .list();
      failedRows().stream()
          .filter(each -> waiting.contains(each.row))
          .forEach(each -> each.state = State.WAITING_ROW);
    }
  }

  void dismiss(Report failed) {
    require(world.orderService.post("/shop-outbox/" + failed.row + "/dismiss", Map.of()));
    failed.state = State.ABANDONED;
    failed.unbind();
  }

  /** The customer names the address at which they receive their email. */
  void erase(Customer customer) {
    Report erasure =
        customer.add(
            Report.Type.ERASURE,
            null,
            Map.of("address", customer.rightAddress.orElse(customer.address())));
    erase(erasure);
    erasure.body.put("address", customer.address()); // a restore may lose the one that support gave
  }

  /** A stranger who got a misaddressed email requests erasure. */
  void eraseFormerAddress(Customer customer) {
    erase(
        customer.add(
            Report.Type.ERASURE_OF_FORMER_ADDRESS,
            null,
            Map.of("address", customer.formerAddress().orElseThrow())));
  }

  void erase(Report erasure) {
    world.relay.publish();
    String route = erasure.type == Report.Type.ERASURE ? "/erasures" : "/erasures/former-only";
    JsonNode erased = require(world.orderService.post(route, erasure.body));
    List<JsonNode> ids =
        Stream.of("orderIds", "emailIds")
            .flatMap(field -> erased.required(field).valueStream())
            .toList();
    require(
        world.notificationService.post(
            "/erasures",
            Map.of(
                "addresses",
                erased.required("addresses"),
                "orders",
                ids,
                "kept",
                erased.required("keptIds"))));
    erasure.markRecorded(world.time.instant());
    guarantees.privacy.checkErasure(erasure, Set.of());
  }

  private static JsonNode require(Reply reply) {
    Guarantee.NO_ERROR.require(reply.succeeded(), reply::toString);
    return reply.body();
  }
}
