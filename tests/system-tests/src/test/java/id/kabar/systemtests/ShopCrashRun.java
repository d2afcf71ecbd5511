package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.ORDER_SERVICE;
import static id.kabar.systemtests.Kabar.patiently;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.ServerProcess;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Kills a shop and order-service at random while the shop sells, and verifies that the provider has
 * exactly one correct email for everything that the shop committed, and no other.
 */
final class ShopCrashRun {

  private static final long SEED = Long.getLong("kabar.prove.seed", 19);

  /** No kill is planned for the last orders, so that the shop still runs when it is due. */
  private static final double SHARE_WITH_KILLS = 0.75;

  private final Kabar kabar;
  private final ExampleShop shop;
  private final int orders = Proof.size("kabar.shop.orders", 24, 200);
  private final Random random = new Random(SEED);
  private final ServerProcess program;
  private final ServerProcess orderService;

  private int shopKills;
  private int orderServiceKills;

  /** A kill that is due when the shop has this many orders. */
  private record Kill(int progress, Runnable action) {}

  ShopCrashRun(Kabar kabar, ExampleShop shop) {
    this.kabar = kabar;
    this.shop = shop;
    Map<String, String> environment = new HashMap<>(shop.environment());
    environment.put("SHOP_SEED", Long.toString(SEED));
    environment.put("SHOP_ORDERS", Integer.toString(orders));
    this.program =
        ServerProcess.of(
            shop.name(),
            List.of(),
            kabar.stack().home().resolve(shop.name() + ".log"),
            shop.command(),
            environment,
            ExampleShop.FINISHED);
    this.orderService = kabar.stack().instance(ORDER_SERVICE);
  }

  /**
   * Runs the shop to its end, and returns the verified emails.
   *
   * @param killsInProof how often the proof kills the shop at most
   */
  List<OrderEmail> verify(int killsInProof) {
    int killsOfShop = Proof.size("kabar.shop.kills", 3, killsInProof);
    int killsOfOrderService = Proof.LONG ? 3 : 1;
    try (program;
        ConnectedShop connected = new ConnectedShop(kabar, shop.database())) {
      program.launch();
      Stream.concat(
              plan(killsOfShop, this::killShop), plan(killsOfOrderService, this::killOrderService))
          .sorted(Comparator.comparingInt(Kill::progress))
          .forEachOrdered(this::execute);
      awaitEnd();
      List<OrderEmail> emails = connected.awaitEmails();
      check(emails);
      return emails;
    }
  }

  /** One kill at a random point of each of equal parts of the run. */
  private Stream<Kill> plan(int kills, Runnable action) {
    double part = orders * SHARE_WITH_KILLS / kills;
    return IntStream.range(0, kills)
        .mapToObj(number -> new Kill(1 + (int) ((number + random.nextDouble()) * part), action));
  }

  private void execute(Kill kill) {
    awaitProgress(kill.progress());
    kill.action().run();
  }

  private void killShop() {
    if (program.isAlive()) {
      program.kill();
      shopKills++;
      int progress = shop.progress();
      program.launch();
      awaitProgress(progress + 1); // so that the next kill does not hit the program's start
    }
  }

  /** Kills it while it reads. The shop is suspended during its start, or it would finish first. */
  private void killOrderService() {
    program.freeze();
    try {
      orderService.awaitReady();
    } finally {
      program.thaw();
    }
    int done = shop.database().rows("done");
    whileShopRuns("order-service applies a row", () -> shop.database().rows("done") > done);
    // On a busy machine, the shop can finish first. Its rows are then still to be read.
    patiently("order-service applies a row of the finished shop")
        .until(() -> shop.database().rows("waiting") == 0 || shop.database().rows("done") > done);
    if (shop.database().rows("done") > done) {
      orderService.kill();
      orderServiceKills++;
      orderService.launch();
    }
  }

  /** The timeout applies to each order, not to all. */
  private void awaitProgress(int progress) {
    for (int now = shop.progress(); now < progress && program.isAlive(); now = shop.progress()) {
      int before = now;
      whileShopRuns("the shop places an order", () -> shop.progress() > before);
    }
  }

  private void whileShopRuns(String what, Callable<Boolean> condition) {
    patiently(what)
        .pollInterval(Duration.ofMillis(random.nextInt(20, 80)))
        .until(() -> !program.isAlive() || condition.call());
    assertThat(program.isAlive() || program.hasLogged(ExampleShop.FINISHED))
        .withFailMessage(() -> "The shop failed. " + program.logTail())
        .isTrue();
  }

  private void awaitEnd() {
    awaitProgress(orders);
    whileShopRuns("the shop exits", () -> false);
  }

  private void check(List<OrderEmail> emails) {
    System.out.println(
        "%s, seed %s: %s orders, %s rollbacks, %s kills of the shop, %s of order-service, emails %s"
            .formatted(
                shop.name(),
                SEED,
                shop.progress(),
                shop.rollbacks(),
                shopKills,
                orderServiceKills,
                emails.stream().collect(groupingBy(OrderEmail::kind, counting()))));
    assertThat(emails).containsExactlyInAnyOrderElementsOf(shop.committed());
    assertThat(emails).extracting(OrderEmail::kind).containsAll(shop.kinds());
    assertThat(shop.progress()).as("orders").isGreaterThanOrEqualTo(orders);
    assertThat(shop.rollbacks()).as("rollbacks").isPositive();
    assertThat(shopKills).as("kills of the shop").isPositive();
    assertThat(orderServiceKills).as("kills of order-service").isPositive();
  }
}
