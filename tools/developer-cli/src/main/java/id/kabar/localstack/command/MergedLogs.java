package id.kabar.localstack.command;

import static java.util.Comparator.comparing;

import id.kabar.localstack.InstanceName;
import id.kabar.localstack.Service;
import id.kabar.localstack.StackFolder;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Merges the services' logs by time, including those of instances that have ended or start later.
 */
final class MergedLogs {

  private static final List<Service> SERVICES =
      List.of(Service.ORDER_SERVICE, Service.OUTBOX_RELAY, Service.NOTIFICATION_SERVICE);

  /** Spring Boot's columns between the level and the message would fill a terminal's width. */
  private static final Pattern COLUMNS = Pattern.compile("^(\\S+ +[A-Z]+) \\d+ --- \\[.*? : ");

  private record Source(InstanceName name, LogReader reader) {}

  private record Line(Source source, Instant time, String text) {}

  private final List<Source> sources = new ArrayList<>();
  private final Consumer<String> output;

  MergedLogs(StackFolder folder, Consumer<String> output) {
    this.output = output;
    for (Service service : SERVICES) {
      for (int number = 1; number <= (service.scalable() ? InstanceName.MOST : 1); number++) {
        InstanceName name = service.number(number);
        sources.add(new Source(name, new LogReader(folder.log(name))));
      }
    }
  }

  boolean isEmpty() {
    return sources.stream().noneMatch(source -> source.reader().exists());
  }

  /** Prints this many lines in total. Call it once, before {@link #printNew}. */
  void printLast(int lines) throws IOException {
    long found = 0;
    for (Source source : sources) {
      found += source.reader().seekToLast(lines);
    }
    printAfter(found - lines);
  }

  void printNew() throws IOException {
    for (Source source : sources) {
      source.reader().refresh();
    }
    printAfter(0);
  }

  private void printAfter(long skipped) throws IOException {
    Queue<Line> heads =
        new PriorityQueue<>(comparing(Line::time).thenComparing(line -> line.source().name()));
    for (Source source : sources) {
      addNext(source, heads);
    }
    for (long index = 0; !heads.isEmpty(); index++) {
      Line line = heads.remove();
      if (index >= skipped) {
        String text = COLUMNS.matcher(line.text()).replaceFirst("$1 ");
        output.accept("%-22s | %s".formatted(line.source().name(), text));
      }
      addNext(line.source(), heads);
    }
  }

  private static void addNext(Source source, Queue<Line> heads) throws IOException {
    String text = source.reader().nextLine();
    if (text != null) {
      heads.add(new Line(source, source.reader().time(), text));
    }
  }
}
