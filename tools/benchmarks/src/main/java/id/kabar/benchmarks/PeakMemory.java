package id.kabar.benchmarks;

import id.kabar.localstack.servers.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The peak resident memory of a running server, from Linux's process table. */
public final class PeakMemory {

  private PeakMemory() {}

  /** In MiB, including direct buffers and the mapped files that a container could reclaim. */
  public static double of(ServerProcess server) throws IOException {
    long pid = server.process().orElseThrow().pid();
    String line =
        Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")).stream()
            .filter(each -> each.startsWith("VmHWM:"))
            .findFirst()
            .orElseThrow();
    return Long.parseLong(line.replaceAll("\\D", "")) / 1024.0;
  }
}
