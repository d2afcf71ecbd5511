package id.kabar.benchmarks;

import id.kabar.benchmarks.outbox.BurnDown;
import id.kabar.benchmarks.payments.CustomerData;
import id.kabar.benchmarks.payments.EarlierVersion;
import id.kabar.benchmarks.payments.EmailBacklog;
import id.kabar.benchmarks.payments.EmailList;
import id.kabar.benchmarks.payments.Pipeline;
import id.kabar.benchmarks.payments.ShopOutbox;
import id.kabar.benchmarks.report.Report;
import id.kabar.benchmarks.report.Sample;
import id.kabar.localstack.Checkout;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Measures the chosen loads and variants in one run, and writes one report of it. */
@Command(
    name = "bench",
    description = "Benchmark Kabar and its baselines on this machine, and write a report.",
    mixinStandardHelpOptions = true,
    usageHelpAutoWidth = true)
final class Benchmarks implements Callable<Integer> {

  /** The default workloads. */
  private static final List<String> QUICK = List.of("burn-down");

  @Spec private CommandSpec spec;

  @Option(
      names = "--full",
      description = "Run each workload in full, three times (default: a short burn-down).")
  private boolean full;

  @Option(
      names = "--workloads",
      split = ",",
      paramLabel = "NAME",
      description = "Run only these workloads; see --list.")
  private List<String> workloads = List.of();

  @Parameters(paramLabel = "WORKLOAD", description = "The same as --workloads.")
  private List<String> namedWorkloads = List.of();

  @Option(
      names = "--variants",
      split = ",",
      paramLabel = "NAME",
      description = "Run only these variants.")
  private List<String> variants = List.of();

  @Option(
      names = "--repeats",
      paramLabel = "N",
      description = "Runs per variant (default: 3; 1 without --full).")
  private @Nullable Integer repeats;

  @Option(
      names = "--steady",
      paramLabel = "SECONDS",
      description = "Duration of a steady load (default: 60; 10 without --full).")
  private @Nullable Integer steadySeconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Fixed warm-up of each variant of pipeline, email-backlog and shop-outbox.")
  private @Nullable Integer warmUpSeconds;

  @Option(
      names = "--max-warm-up",
      paramLabel = "SECONDS",
      description =
          "Limit of pipeline's warm-up, which otherwise lasts until a variant's rate is flat (default: 600; 20 without --full).")
  private @Nullable Integer maxWarmUpSeconds;

  @Option(
      names = "--before",
      paramLabel = "PATH",
      defaultValue = "${env:KABAR_BENCH_BEFORE}",
      description =
          "The version for pipeline's variant `before`: a release's .tar.gz, its unpacked folder, or a built checkout.")
  private @Nullable Path before;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      description = "Report folder (default: tools/benchmarks/target/run-TIME).")
  private @Nullable Path out;

  @Option(names = "--list", description = "List the workloads and their variants.")
  private boolean list;

  // Injected by picocli.
  @SuppressWarnings("NullAway.Init")
  private Benchmarks() {}

  public static void main(String[] args) {
    System.exit(new CommandLine(new Benchmarks()).execute(args));
  }

  @Override
  public Integer call() throws Exception {
    List<Workload> all = allWorkloads();
    if (list) {
      all.forEach(w -> System.out.printf("%-20s %s%n", w.name(), String.join(" | ", w.variants())));
      return CommandLine.ExitCode.OK;
    }
    Path checkout = Checkout.find().sources();
    Map<Workload, List<String>> chosen = chosen(all);
    int runs = repeats != null ? repeats : full ? 3 : 1;
    Workload.Plan plan =
        new Workload.Plan(
            full,
            Duration.ofSeconds(steadySeconds != null ? steadySeconds : full ? 60 : 10),
            warmUpSeconds == null ? null : Duration.ofSeconds(warmUpSeconds));
    announce(chosen, plan, runs);
    String now =
        LocalDateTime.now(ZoneOffset.UTC).format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss"));
    Path target = checkout.resolve("tools/benchmarks/target");
    Path folder = out != null ? out : target.resolve("run-" + now);
    Path logs = target.resolve("logs-" + now);
    boolean proven = true;
    try (Servers servers = new Servers(logs, checkout)) {
      servers.start();
      Report report =
          new Report(
              folder,
              Circumstances.of(checkout, runs, plan, servers),
              all.stream()
                  .map(w -> new Report.Section(w.name(), w.description(), w.variants()))
                  .toList());
      for (Map.Entry<Workload, List<String>> load : chosen.entrySet()) {
        load.getKey().prepare(load.getValue(), new Bench(servers, checkout, plan, 1));
        for (Turn turn : turns(load.getValue(), runs, load.getKey().alternates())) {
          Bench bench = new Bench(servers, checkout, plan, turn.repeat());
          proven &= measure(load.getKey(), turn.variant(), bench, report);
        }
        load.getKey().finish();
      }
    }
    System.out.printf("Report: %s, logs: %s%n", folder.resolve("report.md"), logs);
    return proven ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }

  /** In the order of the report. */
  private List<Workload> allWorkloads() {
    int maxWarmUp = maxWarmUpSeconds != null ? maxWarmUpSeconds : full ? 600 : 20;
    return List.of(
        new BurnDown(),
        new Pipeline(earlierVersion(), Duration.ofSeconds(maxWarmUp)),
        new EmailBacklog(),
        new EmailList(),
        new CustomerData(),
        new ShopOutbox());
  }

  private @Nullable EarlierVersion earlierVersion() {
    if (before == null && variants.contains("before")) {
      throw new ParameterException(spec.commandLine(), "The variant `before` needs --before PATH.");
    }
    try {
      return before == null ? null : new EarlierVersion(before);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  private record Turn(String variant, int repeat) {}

  private static List<Turn> turns(List<String> variants, int runs, boolean alternate) {
    List<Turn> turns = new ArrayList<>();
    for (int repeat = 1; repeat <= runs; repeat++) {
      // The order rotates, because the machine's speed changes over time.
      List<String> rotated = new ArrayList<>(variants);
      Collections.rotate(rotated, 1 - repeat);
      for (String variant : rotated) {
        turns.add(new Turn(variant, repeat));
      }
    }
    if (!alternate) {
      turns.sort(Comparator.comparingInt(turn -> variants.indexOf(turn.variant())));
    }
    return turns;
  }

  /** Returns whether the sample is valid. */
  private static boolean measure(Workload load, String variant, Bench bench, Report report)
      throws Exception {
    Sample sample = Sample.of(() -> load.run(variant, bench));
    bench.servers().dropDatabases();
    report.add(load.name(), variant, bench.repeat(), sample);
    System.out.printf(
        "%tT %-16s %-18s #%s %s %s%n",
        LocalDateTime.now(ZoneOffset.UTC),
        load.name(),
        variant,
        bench.repeat(),
        sample.figures(),
        sample.rejections().isEmpty() ? "" : "REJECTED " + sample.rejections());
    return sample.rejections().isEmpty();
  }

  /** The loads to be measured, each with its variants. */
  private Map<Workload, List<String>> chosen(List<Workload> all) {
    List<String> named = Stream.concat(workloads.stream(), namedWorkloads.stream()).toList();
    requireKnown("workload", named, all.stream().map(Workload::name).toList());
    requireKnown("variant", variants, all.stream().flatMap(w -> w.variants().stream()).toList());
    List<String> wanted =
        full || !named.isEmpty() || !variants.isEmpty() ? named : QUICK; // empty for all
    Map<Workload, List<String>> chosen = new LinkedHashMap<>();
    for (Workload load : all) {
      List<String> some =
          load.variants().stream()
              .filter(variant -> variants.isEmpty() || variants.contains(variant))
              .toList();
      if (!some.isEmpty() && (wanted.isEmpty() || wanted.contains(load.name()))) {
        chosen.put(load, some);
      }
    }
    return chosen;
  }

  private void requireKnown(String kind, List<String> names, List<String> known) {
    for (String name : names) {
      if (!known.contains(name)) {
        throw new ParameterException(
            spec.commandLine(), "Unknown %s '%s'. See --list.".formatted(kind, name));
      }
    }
  }

  private static void announce(Map<Workload, List<String>> chosen, Workload.Plan plan, int runs) {
    int seconds = 15;
    for (Map.Entry<Workload, List<String>> load : chosen.entrySet()) {
      seconds += runs * load.getValue().size() * load.getKey().seconds(plan);
    }
    System.out.printf(
        "Measuring %s, about %s min. Nothing else should run on this machine.%n",
        String.join(", ", chosen.keySet().stream().map(Workload::name).toList()),
        (seconds + 59) / 60);
  }
}
