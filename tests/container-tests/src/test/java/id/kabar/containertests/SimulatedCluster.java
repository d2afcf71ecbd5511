package id.kabar.containertests;

import static java.util.stream.Collectors.joining;

import id.kabar.serviceclient.Programs;
import id.kabar.testservers.ExternalProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A kind cluster without processes, for scripts: {@code simulated-cluster.sh} keeps the state of
 * the kind overlay's workloads in files, so a test checks what a script achieves and not what it
 * types.
 */
final class SimulatedCluster {

  static final Path PROGRAM = Path.of("src/test/resources/simulated-cluster.sh").toAbsolutePath();

  private static final List<String> SHELL_TOOLS =
      List.of(
          "bash",
          "sh",
          "basename",
          "cat",
          "cp",
          "date",
          "dirname",
          "grep",
          "head",
          "mkdir",
          "rm",
          "sed",
          "sort",
          "touch");

  /**
   * A Deployment or StatefulSet.
   *
   * @param build the sources from which its image was built; null if no pod runs
   * @param ready whether a script has waited for its current pods
   * @param frozen how many of its containers are suspended
   * @param ends what has ended its containers: SIGKILL, SIGTERM, a failed liveness probe or an exit
   */
  record State(
      int replicas, @Nullable String build, boolean ready, long frozen, List<String> ends) {}

  private final Manifests manifests = Manifests.rendered(Manifests.KIND);
  private final Path folder;
  private final Path checkedCommands;

  /**
   * @param shared a folder in which all simulations list the commands that kubectl has accepted
   */
  SimulatedCluster(Path folder, Path shared) throws IOException {
    this.checkedCommands = shared.resolve("checked-commands");
    this.folder = folder;
    Path bin = Files.createDirectory(folder.resolve("bin"));
    for (String tool : SHELL_TOOLS) {
      Files.createSymbolicLink(bin.resolve(tool), ExternalProgram.require(tool));
    }
    install(bin, "docker", "kind", "kubectl", "kubelet");
    install(Files.createDirectory(folder.resolve("node-bin")), "crictl", "ctr");
    write("nodes", "control-plane");
    write("sources", "first");
    write("overlay", "k8s");
    write("namespace", Manifests.nameOf(manifests.ofKind("Namespace").getFirst()));
    write(
        "compose-images",
        ComposeFile.services().stream().map(ComposeFile::image).collect(joining("\n")));
    for (Workload workload : manifests.workloads()) {
      String path = "manifests/" + path(workload);
      write(path + "/image", workload.image());
      write(path + "/replicas", Integer.toString(workload.object().at("/spec/replicas").asInt(1)));
      write(
          path + "/labels",
          workload.labels().entrySet().stream().map(Object::toString).collect(joining("\n")));
    }
  }

  private static void install(Path bin, String... tools) throws IOException {
    for (String tool : tools) {
      Files.setPosixFilePermissions(
          Files.copy(PROGRAM, bin.resolve(tool)), PosixFilePermissions.fromString("rwx------"));
    }
  }

  /** Runs a shell command in the checkout. No real Docker or cluster is on its PATH. */
  Programs.Result run(String command) {
    List<String> line = new ArrayList<>(shell().line(command));
    line.add("chaos/experiment");
    return Programs.run(Checkout.ROOT, line);
  }

  Shell shell() {
    return new Shell(
        List.of(
            "PATH=" + folder.resolve("bin"),
            "SIMULATION=" + folder,
            "CHECKED_COMMANDS=" + checkedCommands,
            "REAL_KUBECTL=" + ExternalProgram.require("kubectl")));
  }

  void changeSources(String version) {
    write("sources", version);
  }

  void removePortMappings() {
    write("cluster/config", "");
  }

  void stopDocker() {
    write("no-engine", "");
  }

  /** Schedules new pods on workers instead of the control plane. */
  void addWorkers() {
    write("nodes", "worker2 worker");
  }

  /** Makes a process exit just before it would receive a signal. */
  void exitBeforeSignal() {
    write("ends-first", "");
  }

  /** Lets the kubelet end and restart each frozen container. */
  void failLivenessProbes() {
    Programs.Result result = run("kubelet");
    if (result.code() != 0) {
      throw new AssertionError(result.text());
    }
  }

  void exhaustNode() {
    write("unschedulable", "");
  }

  void uninstall(String program) throws IOException {
    Files.delete(folder.resolve("bin").resolve(program));
  }

  boolean exists() {
    return Files.exists(folder.resolve("cluster"));
  }

  List<Workload> workloads() {
    return manifests.workloads();
  }

  State stateOf(String name) {
    Path files = folder.resolve("cluster/workloads").resolve(path(manifests.workload(name)));
    Path running = files.resolve("running");
    Path ends = files.resolve("ends");
    try (Stream<Path> onNodes = Files.walk(folder.resolve("cluster/nodes"))) {
      long frozen = 0;
      for (Path marker : onNodes.filter(file -> file.endsWith("frozen")).toList()) {
        frozen +=
            Files.readString(marker.resolveSibling("workload")).strip().endsWith(name) ? 1 : 0;
      }
      return new State(
          Integer.parseInt(Files.readString(files.resolve("replicas")).strip()),
          Files.exists(running) ? Files.readString(running).strip() : null,
          Files.exists(files.resolve("ready")),
          frozen,
          Files.exists(ends) ? Files.readAllLines(ends) : List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String path(Workload workload) {
    return workload.object().required("kind").asString().toLowerCase(Locale.ROOT)
        + "/"
        + workload.name();
  }

  private void write(String name, String text) {
    try {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.writeString(folder.resolve(name), text + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
