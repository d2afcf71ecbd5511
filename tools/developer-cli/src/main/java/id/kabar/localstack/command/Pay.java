package id.kabar.localstack.command;

import id.kabar.localstack.ShopDatabase;
import id.kabar.localstack.ShopDatabase.Row;
import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServerFailed;
import java.time.Duration;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "pay",
    description = {
      "Place and pay test orders without waiting for their emails.",
      "Failed requests are retried with the same idempotency key."
    })
final class Pay implements Runnable {

  @Mixin private LocalDeploymentOption on = new LocalDeploymentOption();

  @Option(names = "--orders", description = "Number of orders (default: ${DEFAULT-VALUE}).")
  private int orders = 20;

  @Option(names = "--rate", description = "Maximum orders per second (default: ${DEFAULT-VALUE}).")
  private int perSecond = 10;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Timeout for retries and for --await (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 120;

  @Option(
      names = "--shop-outbox",
      description =
          "Insert the payments into kabar_outbox in the sample database shop instead of calling the API.")
  private boolean shopOutbox;

  @Option(
      names = "--await",
      paramLabel = "EFFECT",
      description =
          "Then wait for an effect of a fault, and print its count: ${COMPLETION-CANDIDATES}.")
  private @Nullable FaultEffect effect;

  @Option(
      names = "--progress",
      description =
          "For scripts: print the line `paid` after each payment, and `retry` before each retry.")
  private boolean progress;

  private int retries;

  @Override
  public void run() {
    if (orders < 1 || orders > 100_000 || perSecond < 1) {
      throw new IllegalArgumentException(
          "--orders must be between 1 and 100000 and --rate at least 1.");
    }
    try (LocalDeployment deployment = on.localDeployment()) {
      if (effect == null) {
        pay(deployment);
      } else {
        effect.awaitAfter(() -> pay(deployment), deployment, Duration.ofSeconds(timeoutSeconds));
      }
    }
  }

  private void pay(LocalDeployment deployment) {
    long begun = System.nanoTime();
    if (shopOutbox) {
      insertRows(deployment);
    } else {
      Shop shop = new Shop(deployment);
      forEachOrder(
          number -> {
            Shop.Order order = withRetries(() -> shop.place(number));
            withRetries(() -> shop.pay(order));
          });
    }
    Terminal.info(
        "%s orders paid in %.1f s; %s requests were retried.",
        orders, (System.nanoTime() - begun) / 1e9, retries);
  }

  private void insertRows(LocalDeployment deployment) {
    deployment.requireStub();
    ShopDatabase database = deployment.shopDatabase();
    forEachOrder(_ -> database.commit(Row.testPayment()));
    Terminal.info(
        "The rows are in the sample database shop. order-service reads it unless you have set ORDERS_SHOP_OUTBOX_URL.");
  }

  private void forEachOrder(IntConsumer pay) {
    long begun = System.nanoTime();
    for (int number = 1; number <= orders; number++) {
      Polling.pauseUntil(begun + (number - 1) * 1_000_000_000L / perSecond);
      pay.accept(number);
      report("paid");
    }
  }

  private void report(String step) {
    if (progress) {
      Terminal.info(step);
    }
  }

  private Shop.Order withRetries(Supplier<Shop.Order> call) {
    long begun = System.nanoTime();
    while (true) {
      try {
        return call.get();
      } catch (ServerFailed failure) {
        if (System.nanoTime() - begun > timeoutSeconds * 1e9) {
          throw new ServerFailed(
              "An order could not be paid within %s s: %s"
                  .formatted(timeoutSeconds, failure.getMessage()),
              failure);
        }
        retries++;
        report("retry");
        Polling.pause(Duration.ofMillis(250));
      }
    }
  }
}
