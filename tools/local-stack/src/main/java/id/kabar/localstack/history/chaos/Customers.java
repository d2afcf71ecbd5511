package id.kabar.localstack.history.chaos;

import id.kabar.localstack.history.Fact;
import id.kabar.localstack.history.Fact.Action;
import id.kabar.localstack.history.Fact.Operation;
import id.kabar.localstack.history.Fact.Outcome;
import id.kabar.localstack.history.chaos.Experiment.Options;
import id.kabar.localstack.servers.Polling;
import id.kabar.localstack.servers.ServerFailed;
import id.kabar.localstack.servers.ServiceClient;
import id.kabar.localstack.servers.ServiceClient.Answer;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Several customers who buy at once, each in a way of its own: most insist until they are answered,
 * some give up, some pay twice at once, some pay and cancel at once, some never pay. Every call is
 * written down with what it was answered.
 */
final class Customers {

  /** Of all their addresses; it belongs into emails and payloads, and nowhere else. */
  static final String DOMAIN = "@customers.example";

  private static final int INSISTENCE = 40;
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  private final URI orders;
  private final Options options;
  private final Queue<Fact> notes;
  private final AtomicLong amounts = new AtomicLong(10_000);

  /**
   * @param orders where they reach order-service
   */
  Customers(URI orders, Options options, Queue<Fact> notes) {
    this.orders = orders;
    this.options = options;
    this.notes = notes;
  }

  /** So many customers place so many orders in a second, until the threads are shut down. */
  void buy(ExecutorService threads) {
    long pause = (long) (options.customers() / options.perSecond() * 1e9);
    for (int number = 1; number <= options.customers(); number++) {
      String name = "customer-" + number;
      Random random = new Random(options.seed() * 31 + number);
      threads.execute(
          () -> {
            while (!threads.isShutdown()) {
              long next = System.nanoTime() + pause * (50 + random.nextInt(100)) / 100;
              buy(name, random);
              Polling.pauseUntil(next);
            }
          });
    }
  }

  private void buy(String name, Random random) {
    long amount = amounts.incrementAndGet();
    String wish = "%s-%s".formatted(options.seed(), amount);
    boolean givesUp = random.nextInt(10) == 0;
    String order = insist(givesUp, new Call(name, Action.PLACE, "place-" + wish, null, amount));
    int whim = random.nextInt(20);
    if (order == null || whim == 0) {
      return;
    }
    Call pay = new Call(name, Action.PAY, "pay-" + wish, order, amount);
    switch (whim) {
      case 1 -> atOnce(pay, new Call(name, Action.PAY, "pay-too-" + wish, order, amount));
      case 2 -> atOnce(pay, new Call(name, Action.CANCEL, "cancel-" + wish, order, amount));
      default -> insist(givesUp, pay);
    }
  }

  /** Asks until the answer would not change any more; returns the order, if it is known then. */
  private @Nullable String insist(boolean givesUp, Call call) {
    Operation answered = make(call);
    for (int again = 0; !givesUp && again < INSISTENCE && !isFinal(answered); again++) {
      Polling.pause(Duration.ofMillis(300));
      answered = make(call);
    }
    return answered.subject();
  }

  private static boolean isFinal(Operation call) {
    String answer = call.answer();
    boolean passes = answer.endsWith("order-changed") || answer.endsWith("request-in-progress");
    return call.outcome() == Outcome.OK || (answer.startsWith("4") && !passes);
  }

  private void atOnce(Call one, Call other) {
    var first = CompletableFuture.runAsync(() -> make(one), Thread::startVirtualThread);
    make(other);
    first.join();
  }

  /**
   * What a customer asks for.
   *
   * @param order null for a new one
   * @param amount which no other order has: what the order is known by until it has an id
   */
  private record Call(
      String customer, Action action, String key, @Nullable String order, long amount) {}

  private Operation make(Call call) {
    String id = call.order();
    String path =
        id == null
            ? "/orders"
            : "/orders/%s/%s".formatted(id, call.action().name().toLowerCase(Locale.ROOT));
    String address = "%s-%s%s".formatted(call.customer(), call.amount(), DOMAIN);
    Instant asked = Instant.now();
    Outcome outcome = Outcome.UNKNOWN; // as a 5xx is: it may have taken effect
    String answer;
    try {
      Answer response =
          new ServiceClient(orders, Map.of("Idempotency-Key", call.key()), PATIENCE)
              .call(
                  "POST",
                  path,
                  id == null
                      ? Map.of("customerEmail", address, "totalAmount", call.amount())
                      : null);
      answer = Integer.toString(response.status());
      if (response.status() / 100 == 2) {
        outcome = Outcome.OK;
        id = response.json().required("id").asString();
      } else if (response.status() / 100 == 4) {
        outcome = Outcome.FAIL;
        answer += " " + response.json().path("type").asString("");
      }
    } catch (ServerFailed e) {
      Throwable cause = e.getCause();
      if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
        outcome = Outcome.FAIL; // not a byte was sent
      }
      answer = String.valueOf(cause);
    }
    Operation operation =
        new Operation(
            call.customer(),
            call.action(),
            call.key(),
            id,
            call.amount(),
            asked,
            Instant.now(),
            outcome,
            answer);
    notes.add(operation);
    return operation;
  }
}
