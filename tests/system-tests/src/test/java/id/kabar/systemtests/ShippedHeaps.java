package id.kabar.systemtests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.Java;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Gives the services of a stack the heaps of their containers, and reads how full those get. */
final class ShippedHeaps {

  /** The shares of 512 MiB that docker/java.options and docker/train.sh set. */
  static final Map<Service, Integer> MEBIBYTES =
      new EnumMap<>(
          Map.of(
              Service.ORDER_SERVICE,
              195,
              Service.OUTBOX_RELAY,
              230,
              Service.NOTIFICATION_SERVICE,
              230));

  private static final Pattern AFTER_COLLECTION = Pattern.compile("->(\\d+)M\\(");

  private final LocalStack stack;
  private final Map<Service, Integer> starts = new EnumMap<>(Service.class);

  /** Unlike JAVA_TOOL_OPTIONS, this variable overrides the stack's command line. */
  ShippedHeaps(LocalStack stack) {
    this.stack = stack;
    MEBIBYTES.forEach(
        (service, heap) ->
            stack.with(
                service,
                "_JAVA_OPTIONS",
                "-Xmx" + heap + "m -XX:+UseCompactObjectHeaders -Xlog:gc"));
  }

  /** Collects the garbage of earlier inputs, and starts a new measurement. */
  void reset() throws IOException {
    for (Service service : MEBIBYTES.keySet()) {
      long pid = stack.instance(service.label()).process().orElseThrow().handle().pid();
      var collection =
          Programs.run(List.of(Java.program("jcmd").toString(), Long.toString(pid), "GC.run"));
      assertThat(collection.code()).as(collection.text()).isZero();
      starts.put(service, log(service).lastIndexOf("Pause Full"));
    }
  }

  /** An upper bound in MiB, because a young collection leaves the old generation's garbage. */
  int peakAfterCollection(Service service) throws IOException {
    return AFTER_COLLECTION
        .matcher(logSinceReset(service))
        .results()
        .mapToInt(match -> Integer.parseInt(match.group(1)))
        .max()
        .orElseThrow();
  }

  String logSinceReset(Service service) throws IOException {
    return log(service).substring(starts.get(service));
  }

  private String log(Service service) throws IOException {
    Path log = stack.instance(service.label()).log();
    return Files.readString(log, ISO_8859_1);
  }
}
