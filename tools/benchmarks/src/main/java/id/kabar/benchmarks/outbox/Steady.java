package id.kabar.benchmarks.outbox;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.Workload;
import id.kabar.benchmarks.outbox.RelayRun.Usage;
import id.kabar.benchmarks.report.Sample;
import java.time.Duration;
import java.util.List;

/** Events at a fixed rate, one per transaction: how long each takes from commit to append. */
public record Steady(int perSecond) implements Workload {

  @Override
  public String name() {
    return "steady-" + perSecond;
  }

  @Override
  public String description() {
    return """
    %s events/s of 300 B, one per transaction, over 10,000 keys. Latency is from the commit's return to \
    the broker's append (whole milliseconds, so half of one is added). PostgreSQL's processor time has the writers' part \
    in it.\
    """
        .formatted(perSecond);
  }

  @Override
  public List<String> variants() {
    return List.of(RelayVariant.KABAR.label(), RelayVariant.DEBEZIUM.label());
  }

  @Override
  public int seconds(Plan plan) {
    return (int) plan.steady().plus(runIn(plan.whole())).toSeconds() + 30;
  }

  /** With the load itself: it has small batches, and many of them. */
  private static Duration runIn(boolean whole) {
    return Duration.ofSeconds(whole ? 30 : 5);
  }

  @Override
  public Sample run(String label, Bench bench) throws Exception {
    RelayVariant variant = RelayVariant.named(label);
    try (RelayRun run = new RelayRun(variant, bench)) {
      run.warmUp(0.2);
      Writers.write(run, perSecond, runIn(bench.plan().whole()));
      Usage before = run.usage();
      Writers writers = Writers.write(run, perSecond, bench.steady());
      run.awaitAll();
      Usage usage = run.usage().since(before);
      Delivery delivery = run.delivery();
      Sample sample = writers.latencies(delivery, 0).into(new Sample());
      sample.put("written/s", writers.achieved());
      return delivery.judge(usage.into(sample, writers.events()));
    }
  }
}
