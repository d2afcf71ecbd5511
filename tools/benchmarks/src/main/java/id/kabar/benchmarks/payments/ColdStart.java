package id.kabar.benchmarks.payments;

import id.kabar.aottraining.AotTraining;
import id.kabar.aottraining.AotTraining.Mode;
import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.Workload;
import id.kabar.benchmarks.report.Sample;
import id.kabar.localstack.servers.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;

/** The first minute after a start, with each kind of AOT cache that the images can have. */
public final class ColdStart implements Workload {

  private final Map<Mode, AotTraining> trainings = new EnumMap<>(Mode.class);

  @Override
  public String name() {
    return "cold-start";
  }

  @Override
  public String description() {
    return """
    All processes start, then wrk places and pays orders on 16 connections for a minute. The variants are the values of the \
    images' build argument AOT_TRAINING.\
    """;
  }

  @Override
  public List<String> variants() {
    return Stream.of(Mode.values()).map(Mode::label).toList();
  }

  @Override
  public int seconds(Plan plan) {
    return 150;
  }

  @Override
  public Sample run(String variant, Bench bench) throws Exception {
    Sample sample = new Sample();
    if (!Load.isAvailable()) {
      return sample.reject(Load.UNAVAILABLE);
    }
    AotTraining training = trained(Mode.named(variant), bench);
    Function<String, List<String>> services =
        service ->
            List.of(
                "-XX:AOTMode=on", // fails if the cache is unusable
                "-XX:AOTCache=" + training.cache(service),
                "-jar",
                training.jar(service).toString());
    Instant start = Instant.now();
    try (Shop shop = new ShopLauncher(bench, Variant.KABAR, name(), services).start()) {
      sample.put("start s", Duration.between(start, Instant.now()).toMillis() / 1e3);
      Duration length = Duration.ofSeconds(bench.full(60, 10));
      sample.put("orders/s", Pipeline.rate(bench, shop, Load.saturating(2), length));
    }
    for (String service : AotTraining.SERVICES) {
      sample.put(service + " cache MB", Files.size(training.cache(service)) / 1e6);
    }
    return sample;
  }

  private AotTraining trained(Mode mode, Bench bench) throws IOException, SQLException {
    AotTraining training = trainings.get(mode);
    if (training == null) {
      training =
          new AotTraining(
              bench.servers().folder().resolve("aot-" + mode.label()),
              ShopLauncher.jar(bench.checkout(), "email-stub"),
              ImageOptions.of(bench.checkout()));
      for (String service : AotTraining.SERVICES) {
        Folders.copyWithLibraries(
            ShopLauncher.jar(bench.checkout(), service), training.jar(service));
      }
      training.run(mode);
      trainings.put(mode, training);
    }
    return training;
  }

  @Override
  public void finish() throws IOException {
    for (AotTraining training : trainings.values()) {
      PathUtils.delete(training.folder());
    }
    trainings.clear();
  }
}
