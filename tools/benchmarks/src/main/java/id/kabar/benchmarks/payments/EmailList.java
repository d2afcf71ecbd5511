package id.kabar.benchmarks.payments;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.Workload;
import id.kabar.benchmarks.report.Latencies;
import id.kabar.benchmarks.report.Sample;
import id.kabar.localstack.servers.Ports;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The response times of the support page's list and search, with many emails stored. */
public final class EmailList implements Workload {

  private static final int FULL = 5_000_000;
  private static final int QUICK = 250_000;
  private static final int REQUESTS = 11;

  private @Nullable Shop shop;
  private @Nullable ServiceClient support;

  @Override
  public String name() {
    return "email-list";
  }

  @Override
  public String description() {
    return """
    One client requests pages of 50 emails and searches over HTTP, including the look-up in order-service. %,d emails of \
    44 days are stored (%,d without `--full`), two per order: 1%% wait, 1%% bounced, and nearly all others have a delivery \
    report. Each figure is the median of %d requests; `slowest` is the maximum of all requests.\
    """
        .formatted(FULL, QUICK, REQUESTS);
  }

  @Override
  public List<String> variants() {
    return List.of("kabar");
  }

  @Override
  public int seconds(Plan plan) {
    return plan.whole() ? 110 : 70;
  }

  @Override
  public Sample run(String variant, Bench bench) throws Exception {
    if (support == null) {
      support = start(bench);
      measure(support); // the warm-up
    }
    return measure(support);
  }

  private ServiceClient start(Bench bench) throws Exception {
    ShopLauncher launcher = ShopLauncher.ofJars(bench, Variant.KABAR, name());
    Shop started = launcher.startForBacklog();
    shop = started;
    int port = Ports.free();
    String password = UUID.randomUUID().toString();
    Map<String, Object> settings = Map.of("SERVER_PORT", port, "OPERATOR_PASSWORD", password);
    launcher.replaceConsumer(settings); // creates the tables
    launcher.stopConsumer();
    StoredEmails.insert(started.postgres(), bench.full(FULL, QUICK));
    launcher.replaceConsumer(settings);
    return ServiceClient.asOperator(URI.create("http://127.0.0.1:" + port), password);
  }

  private static Sample measure(ServiceClient support) {
    Sample sample = new Sample();
    double slowest = 0;
    for (Map.Entry<String, String> request : requests(support).entrySet()) {
      double[] millis = new double[REQUESTS];
      boolean complete = true;
      for (int i = 0; i < REQUESTS; i++) {
        long start = System.nanoTime();
        JsonNode response = support.get(request.getValue());
        millis[i] = (System.nanoTime() - start) / 1e6;
        complete &= !lacksOrderNumbers(response);
      }
      Latencies latencies = new Latencies(millis);
      sample.put(request.getKey() + " ms", latencies.at(0.5));
      slowest = Math.max(slowest, latencies.at(1));
      if (!complete) {
        sample.reject(request.getKey() + " lacked the look-up in order-service");
      }
    }
    return sample.put("slowest ms", slowest);
  }

  private static boolean lacksOrderNumbers(JsonNode response) {
    return response.has("matches")
        ? response.findValues("orderNumber").isEmpty()
        : !response.get("emails").valueStream().allMatch(row -> row.hasNonNull("orderNumber"));
  }

  private static Map<String, String> requests(ServiceClient support) {
    Instant old = Instant.now().minus(Duration.ofDays(40));
    String deep = "after=" + support.get("/emails?until=" + old).required("next").asString();
    Map<String, String> requests = new LinkedHashMap<>();
    requests.put("all", "/emails");
    requests.put("needs attention", "/emails?attention=true");
    for (String state :
        "WAITING SENDING SENT DELIVERED BOUNCED DEAD_LETTER MISSING DISCARDED ERASED PRUNED"
            .split(" ", -1)) {
      requests.put(state, "/emails?state=" + state);
    }
    requests.put("common kind", "/emails?kind=receipt");
    requests.put("rare kind", "/emails?kind=low-stock");
    requests.put("rare kind, BOUNCED", "/emails?kind=low-stock&state=BOUNCED");
    requests.put("one old day", "/emails?since=" + old.minus(Duration.ofDays(1)) + "&until=" + old);
    requests.put("deep page", "/emails?" + deep);
    requests.put("deep page, DELIVERED", "/emails?state=DELIVERED&" + deep);
    requests.put("deep page, BOUNCED", "/emails?state=BOUNCED&" + deep);
    requests.put("search: number", "/search?q=%23inv/00012345");
    requests.put("search: beginning of all", "/search?q=inv");
    requests.put("search: tracking number", "/search?q=jp0000012345");
    requests.put("search: address", "/search?q=Customer12345@example.com");
    requests.put("search: beginning of all addresses", "/search?q=cus");
    requests.put("search: other domains", "/search?q=customer12345@exmaple.com");
    return requests;
  }

  @Override
  public void finish() throws IOException {
    support = null;
    if (shop != null) {
      shop.close();
      shop = null;
    }
  }
}
