package id.kabar.benchmarks.report;

import static java.util.stream.Collectors.toCollection;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a run has measured: {@code report.md} with a table for each load, and {@code results.csv}
 * with every single value. A rejected run has a reason instead of figures.
 */
public final class Report {

  /** The heading and columns of a workload. */
  public record Section(String workload, String description, List<String> variants) {}

  private record Entry(String workload, String variant, int repeat, Sample sample) {}

  private final Path folder;
  private final Map<String, String> circumstances;
  private final List<Section> sections;
  private final List<Entry> entries = new ArrayList<>();

  /**
   * @param circumstances machine, versions, settings, time: by name, in the order of the report
   */
  public Report(Path folder, Map<String, String> circumstances, List<Section> sections) {
    this.folder = folder;
    this.circumstances = circumstances;
    this.sections = sections;
  }

  /**
   * Records one run of one variant, and writes all that is known so far: a report survives a run
   * cut short.
   *
   * @param repeat from 1
   */
  public void add(String workload, String variant, int repeat, Sample sample) throws IOException {
    entries.add(new Entry(workload, variant, repeat, sample));
    StringBuilder text = new StringBuilder("# Benchmarks\n\n");
    text.append(
        """
        The variants of each workload alternate; every figure is the median of its runs, with [minimum–maximum].
        A run in which an event was lost, or came out of order within its key, is rejected and has no figures.

        | | |
        |---|---|
        """);
    circumstances.forEach((name, value) -> text.append("| %s | %s |\n".formatted(name, value)));
    sections.forEach(section -> text.append(text(section)));
    Files.createDirectories(folder);
    Files.writeString(folder.resolve("report.md"), text);
    Files.writeString(folder.resolve("results.csv"), csv());
  }

  private String text(Section section) {
    StringBuilder text = new StringBuilder();
    text.append("\n## %s\n\n%s\n\n".formatted(section.workload(), section.description()));
    Set<String> figures =
        of(section)
            .flatMap(entry -> entry.sample().figures().keySet().stream())
            .collect(toCollection(LinkedHashSet::new));
    if (of(section).findAny().isEmpty()) {
      return text.append("Not measured in this run.\n").toString();
    }
    text.append("| | ").append(String.join(" | ", section.variants())).append(" |\n|---|");
    text.append("---|".repeat(section.variants().size())).append('\n');
    for (String figure : figures) {
      text.append("| ").append(figure).append(" |");
      for (String variant : section.variants()) {
        text.append(' ').append(spread(section, variant, figure)).append(" |");
      }
      text.append('\n');
    }
    of(section)
        .filter(entry -> !entry.sample().rejections().isEmpty())
        .forEach(
            entry ->
                text.append(
                    "\nRejected: %s, repeat %s: %s.\n"
                        .formatted(
                            entry.variant(),
                            entry.repeat(),
                            String.join("; ", entry.sample().rejections()))));
    return text.toString();
  }

  private Stream<Entry> of(Section section) {
    return entries.stream().filter(entry -> entry.workload().equals(section.workload()));
  }

  /** Median, least and most over the repeats that were not rejected. */
  private String spread(Section section, String variant, String figure) {
    double[] values =
        of(section)
            .filter(
                entry -> entry.variant().equals(variant) && entry.sample().rejections().isEmpty())
            .mapToDouble(entry -> entry.sample().figure(figure))
            .filter(value -> !Double.isNaN(value))
            .sorted()
            .toArray();
    if (values.length == 0) {
      return "–";
    }
    String median = text(Sample.median(values));
    return values.length == 1
        ? median
        : "%s [%s–%s]".formatted(median, text(values[0]), text(values[values.length - 1]));
  }

  /** Three significant digits, thousands apart. */
  private static String text(double value) {
    double size = Math.abs(value);
    int digits =
        size >= 100 || size == 0 ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : size >= 0.1 ? 3 : 4;
    return String.format(Locale.ROOT, "%,." + digits + "f", value);
  }

  private String csv() {
    StringBuilder csv = new StringBuilder("workload,variant,repeat,figure,value,rejected\n");
    for (Entry entry : entries) {
      String rejected = String.join("; ", entry.sample().rejections()).replace("\"", "'");
      entry
          .sample()
          .figures()
          .forEach(
              (figure, value) ->
                  csv.append(
                      String.format(
                          Locale.ROOT,
                          "%s,%s,%d,\"%s\",%s,\"%s\"%n",
                          entry.workload(),
                          entry.variant(),
                          entry.repeat(),
                          figure,
                          value,
                          rejected)));
    }
    return csv.toString();
  }
}
