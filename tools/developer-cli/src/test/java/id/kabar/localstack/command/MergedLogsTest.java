package id.kabar.localstack.command;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.StackFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MergedLogsTest {

  private final List<String> printed = new ArrayList<>();
  private final Path files;
  private final MergedLogs logs;

  MergedLogsTest(@TempDir Path home) throws IOException {
    files = Files.createDirectory(home.resolve("logs"));
    logs = new MergedLogs(new StackFolder(home), printed::add);
  }

  @Test
  void mergesTheLastLinesByTimeAcrossZonesAndFormats() throws IOException {
    append(
        "order-service",
        "2027-01-02T10:00:00Z old\n2027-01-02T10:00:03.000Z  WARN 7 --- [order-service] [ main] i.k.Orders   : 100% a : b\n");
    append("outbox-relay-2", "2027-01-02T17:00:01+07:00 failed\n\tat Relay\n");
    append("notification-service-1", "{\"@timestamp\":\"2027-01-02T10:00:02Z\"}\n");

    logs.printLast(4);

    assertThat(printed)
        .containsExactly(
            "outbox-relay#2         | 2027-01-02T17:00:01+07:00 failed",
            "outbox-relay#2         | \tat Relay",
            "notification-service#1 | {\"@timestamp\":\"2027-01-02T10:00:02Z\"}",
            "order-service          | 2027-01-02T10:00:03.000Z  WARN 100% a : b");
  }

  @Test
  void endOfAStackTraceInALargeLogHasTheTimeOfItsMessage() throws IOException {
    String frame = "é".repeat(100);
    append(
        "order-service",
        "old\n".repeat(50_000) + "2027-01-02T10:00:02Z failed\n" + (frame + "\n").repeat(900));
    append("outbox-relay-1", "2027-01-02T10:00:01Z earlier\n");

    logs.printLast(800);

    assertThat(printed).hasSize(800).containsOnly("order-service          | " + frame);
  }

  @Test
  void followsWholeLinesNewInstancesAndEmptiedLogs() throws IOException {
    append("order-service", "old\nhalf a");
    logs.printLast(0);
    append("order-service", " line\n");
    append("outbox-relay-3", "started\n");
    logs.printNew();
    Files.writeString(files.resolve("order-service.log"), "new\n");
    Files.delete(files.resolve("outbox-relay-3.log"));
    logs.printNew();

    assertThat(printed)
        .containsExactly(
            "order-service          | half a line",
            "outbox-relay#3         | started",
            "order-service          | new");
  }

  private void append(String instance, String text) throws IOException {
    Files.writeString(files.resolve(instance + ".log"), text, CREATE, APPEND);
  }
}
