package id.kabar.localstack.command;

import id.kabar.localstack.servers.Polling;
import id.kabar.localstack.servers.ServerFailed;
import java.time.Duration;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "pay",
    description = {
      "Places and pays orders, one after the other, and does not look after their emails.",
      "Its customers insist: what is refused or not answered they ask again, under the same key."
    })
final class Pay implements Runnable {

  @Mixin private SiteOption on = new SiteOption();

  @Option(names = "--orders", description = "How many (${DEFAULT-VALUE}).")
  private int orders = 20;

  @Option(names = "--per-second", description = "How many at most in a second (${DEFAULT-VALUE}).")
  private int perSecond = 10;

  @Option(names = "--patience", description = "How long a customer insists (${DEFAULT-VALUE}).")
  private int patienceSeconds = 120;

  private int refusals;

  @Override
  public void run() {
    if (orders < 1 || orders > 100_000 || perSecond < 1) {
      throw new IllegalArgumentException(
          "--orders must be between 1 and 100000 and --per-second at least 1.");
    }
    long begun = System.nanoTime();
    try (Site site = on.site()) {
      Shop shop = new Shop(site);
      for (int number = 1; number <= orders; number++) {
        int customer = number;
        long turn = begun + (number - 1) * 1_000_000_000L / perSecond;
        Polling.pauseUntil(turn);
        Shop.Order order = insist(() -> shop.place(customer));
        insist(() -> shop.pay(order));
      }
    }
    Terminal.say(
        "%s orders paid in %.1f s; %s calls were refused and asked again.",
        orders, (System.nanoTime() - begun) / 1e9, refusals);
  }

  private Shop.Order insist(Supplier<Shop.Order> call) {
    long begun = System.nanoTime();
    while (true) {
      try {
        return call.get();
      } catch (ServerFailed refusal) {
        if (System.nanoTime() - begun > patienceSeconds * 1e9) {
          throw new ServerFailed(
              "An order could not be paid within %s s: %s"
                  .formatted(patienceSeconds, refusal.getMessage()),
              refusal);
        }
        refusals++;
        Polling.pause(Duration.ofMillis(250));
      }
    }
  }
}
