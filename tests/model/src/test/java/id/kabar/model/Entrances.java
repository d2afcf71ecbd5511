package id.kabar.model;

import id.kabar.model.Report.State;
import id.kabar.model.RestorableDatabase.Backup;
import id.kabar.model.SteppedService.Reply;
import id.kabar.orders.shopoutbox.reading.GivenReader;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.json.JsonMapper;

/** Takes the shop's reports to order-service: over HTTP, or through the table and its reader. */
final class Entrances {

  private final World world;
  private final Shop shop;

  Entrances(World world, Shop shop) {
    this.world = world;
    this.shop = shop;
  }

  void report(Report report) {
    if (report.customer.usesTable && !isById(report)) {
      insert(report, report.body);
    } else {
      post(report);
    }
  }

  /** The row fails until an operator retries it with the right payload. */
  void insertInvalid(Report report) {
    Map<String, Object> payload = new TreeMap<>(report.body);
    payload.put("unknownField", true);
    report.customer.hadFailure = true;
    insert(report, payload);
  }

  private void insert(Report report, Map<String, Object> payload) {
    if (report.row == 0) {
      report.insertedAt = world.time.instant();
    }
    report.state = State.WAITING_ROW;
    report.row =
        world
            .shopDatabase
            .jdbc()
            .sql("insert into kabar_outbox (type, payload) values (?, ?) returning id")
            .params(report.type.lowerCase(), JsonMapper.shared().writeValueAsString(payload))
            .query(Long.class)
            .single();
  }

  void post(Report report) {
    if (!world.link.up) {
      report.customer.hadFailure = true;
      return;
    }
    pathOf(report)
        .ifPresent(
            path -> {
              Reply reply = world.orderService.post(path, report.body);
              if (reply.succeeded()
                  || reply.body().path("type").asString("").endsWith("/order-already-cancelled")) {
                report.row = 0;
                report.markRecorded(world.time.instant());
              } else {
                requireCauseOfRejection(report, reply);
              }
            });
  }

  private Optional<String> pathOf(Report report) {
    return isById(report)
        ? orderIdOf(report.customer).map(id -> "/orders/" + id + "/cancel")
        : Optional.of("/" + report.type.lowerCase() + "s");
  }

  private static boolean isById(Report report) {
    return report.type == Report.Type.CANCELLATION && !report.customer.usesRevisions;
  }

  Optional<String> orderIdOf(Customer customer) {
    return world
        .orderService
        .get("/orders?orderNumber=" + customer.number)
        .at("/orders/0/id")
        .stringValueOpt();
  }

  /** A poll even if no row is waiting, and the reader's housekeeping. */
  void readTableAndKeepHouse() {
    if (world.link.up) {
      if (shop.reports(State.WAITING_ROW).isEmpty()) {
        GivenReader.poll(world.orderService.beans());
      }
      readTable();
      GivenReader.keepHouse(world.orderService.beans());
    }
  }

  /** Kabar must recover or name the report of such a row without the shop's help. */
  boolean isInTable(Report report) {
    return world
        .shopDatabase
        .jdbc()
        .sql("select exists (select from kabar_outbox where id = ? and error is null)")
        .param(report.row)
        .query(Boolean.class)
        .single();
  }

  /** The reader applies the rows that are due. */
  void readTable() {
    readTable(Runnable::run);
  }

  /** Notification-service is as fast as it can be: it acts on each event at its commit. */
  void readTableWhile(Runnable sending) {
    readTable(
        polls -> {
          world.readCorrections();
          world.relay.interleave(polls, sending);
        });
  }

  private void readTable(Consumer<Runnable> around) {
    if (beginPoll()) {
      around.accept(
          () -> {
            while (GivenReader.poll(world.orderService.beans())) {}
          });
      world.advance(Duration.ofMillis(250)); // a correction takes effect within this time
      shop.reports(State.WAITING_ROW).forEach(this::readStatus);
    }
  }

  /** order-service is killed after the first event of a batch, and has marked no row done. */
  void readTableAndCrash() {
    if (beginPoll()) {
      Map<RestorableDatabase, Backup> atFirstEvent = new HashMap<>();
      world.relay.interleave(
          () -> GivenReader.poll(world.orderService.beans()),
          () ->
              List.of(world.orders, world.shopDatabase)
                  .forEach(each -> atFirstEvent.computeIfAbsent(each, RestorableDatabase::backup)));
      atFirstEvent.forEach(RestorableDatabase::returnTo);
      world.orderService.crash();
    }
  }

  private boolean beginPoll() {
    List<Report> waiting = world.link.up ? shop.reports(State.WAITING_ROW) : List.of();
    waiting.stream()
        .filter(each -> each.polledAt.equals(Instant.MAX) && each.bindingSince.equals(Instant.MAX))
        .forEach(each -> each.polledAt = world.time.instant());
    return !waiting.isEmpty();
  }

  private void readStatus(Report report) {
    Map<String, Object> row =
        world
            .shopDatabase
            .jdbc()
            .sql("select status, error from kabar_outbox where id = ?")
            .param(report.row)
            .query()
            .singleRow();
    report.bind(world.time.instant());
    if (row.get("status").equals("done")) {
      report.markRecorded(world.time.instant());
    } else if (row.get("status").equals("failed")) {
      report.state = State.FAILED_ROW;
      requireCauseOfRejection(report, row);
    }
  }

  private static void requireCauseOfRejection(Report report, Object rejection) {
    Customer customer = report.customer;
    Guarantee.VALID_REPORT_IS_ACCEPTED.require(
        customer.hadFailure || customer.reports.stream().anyMatch(each -> each.lost),
        () -> report + ": " + rejection);
  }
}
