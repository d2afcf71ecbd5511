package id.kabar.aottraining;

import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A shop's usual requests, repeated until the JVM has profiled the code that serves them. */
final class TrainingLoad {

  private static final int MAX_ORDERS = 3_000;
  private static final int CLIENTS = 8;
  private static final int MAX_RETRIES = 30;

  /** A slow build machine sends fewer orders. */
  private static final Duration MAX_DURATION = Duration.ofMinutes(1);

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final ServiceClient orders;
  private final ServiceClient emailStub;
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicInteger expectedEmails = new AtomicInteger();

  TrainingLoad(ServiceClient orders, ServiceClient emailStub) {
    this.orders = orders;
    this.emailStub = emailStub;
  }

  /** Returns when every email has arrived. */
  void run() {
    placeAndPay(0); // alone, because the first request initializes the most
    long deadline = System.nanoTime() + MAX_DURATION.toNanos();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Stream.generate(() -> CompletableFuture.runAsync(() -> buyUntil(deadline), threads))
          .limit(CLIENTS)
          .toList()
          .forEach(CompletableFuture::join);
    }
    if (!Polling.until(TIMEOUT, Duration.ofMillis(500), () -> emails() >= expectedEmails.get())) {
      throw new ServerFailed("Only %s of %s emails arrived.".formatted(emails(), expectedEmails));
    }
    System.out.printf("Recorded the services while they sent %s emails%n", expectedEmails);
  }

  private void buyUntil(long deadline) {
    int number;
    while ((number = numbers.incrementAndGet()) < MAX_ORDERS && System.nanoTime() - deadline < 0) {
      String id = number % 2 == 0 ? placeAndPay(number) : reportPayment(number);
      if (number % 25 == 0) {
        followUp(id);
      }
    }
  }

  private String placeAndPay(int number) {
    Object order = Map.of("customerEmail", customer(number), "totalAmount", 15_000_000);
    String id = post("/orders", order).required("id").asString();
    causeEmail("/orders/" + id + "/pay", null);
    return id;
  }

  private String reportPayment(int number) {
    Object item = Map.of("name", "Kopi Gayo 250 g", "quantity", 1, "unitAmount", 7_000_000);
    Object order =
        Map.of(
            "orderNumber",
            "INV/" + number,
            "customerEmail",
            customer(number),
            "customerName",
            "Customer " + number,
            "items",
            List.of(item, item),
            "shippingAmount",
            1_000_000,
            "totalAmount",
            15_000_000);
    return causeEmail("/payments", order).required("id").asString();
  }

  private void followUp(String id) {
    causeEmail("/orders/" + id + "/shipments", Map.of("reference", "1", "trackingNumber", "1"));
    causeEmail("/orders/" + id + "/refunds", Map.of("reference", "1", "amount", 1_000_000));
  }

  private JsonNode causeEmail(String path, @Nullable Object body) {
    JsonNode response = post(path, body);
    expectedEmails.incrementAndGet();
    return response;
  }

  /** A cold service on a busy machine may respond with 503, which means that nothing changed. */
  private JsonNode post(String path, @Nullable Object body) {
    ServiceClient.Response response = orders.call("POST", path, body);
    for (int retry = 0; retry < MAX_RETRIES && response.status() == 503; retry++) {
      Polling.pause(Duration.ofSeconds(1));
      response = orders.call("POST", path, body);
    }
    return response.orFail().json();
  }

  private int emails() {
    return emailStub.get("/__admin/inbox?countsOnly=true").required("accepted").asInt();
  }

  private static String customer(int number) {
    return "customer" + number + "@example.com";
  }
}
