package id.kabar.benchmarks.payments;

import id.kabar.serviceclient.Programs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Orders paid by wrk, which leaves almost all CPU time to the services.
 *
 * @param calls per order: 2 to place and pay, 1 for {@code POST /payments}
 * @param pauseMillis the mean pause of each connection between two requests
 */
record Load(int calls, int connections, double pauseMillis) {

  /** About five orders per second, one at a time. */
  static final Load LONE_ORDERS = new Load(2, 1, 100);

  static final String UNAVAILABLE = "this workload needs wrk; install it and put it on the PATH";

  private static final Pattern RESULT = Pattern.compile("result (\\d+) (\\d+) ([\\d.]+)");

  /** What the client saw. Requests in flight at the end are not counted. */
  record Result(int paid, int failed, double cpuSeconds) {}

  static boolean isAvailable() {
    return Programs.isInstalled("wrk");
  }

  static Load saturating(int calls) {
    return new Load(calls, 16, 0);
  }

  /** Many connections that mostly pause, so the rate hardly depends on the response time. */
  static Load at(double ordersPerSecond) {
    int connections = 96;
    return new Load(2, connections, connections * 1e3 / (2 * ordersPerSecond));
  }

  Result run(Path checkout, Shop shop, Duration length) {
    Programs.Result wrk =
        Programs.run(
            checkout,
            List.of(
                "wrk",
                "--threads=1",
                "--connections=" + connections,
                "--duration=" + length.toSeconds(),
                "--timeout=30",
                "--script=tools/benchmarks/orders.lua",
                shop.orders().toString(),
                "--",
                Integer.toString(calls),
                Double.toString(pauseMillis),
                Long.toString(System.currentTimeMillis())),
            length.plusMinutes(1));
    Matcher result = RESULT.matcher(wrk.output());
    if (!result.find()) {
      throw new IllegalStateException("wrk failed: " + wrk.text());
    }
    return new Result(
        Integer.parseInt(result.group(1)),
        Integer.parseInt(result.group(2)),
        Double.parseDouble(result.group(3)));
  }
}
