package id.kabar.containertests;

import static java.util.stream.Collectors.joining;

import id.kabar.localstack.servers.Programs;
import id.kabar.testservers.ExternalProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A kind cluster without pods, for scripts: {@code simulated-cluster.sh} keeps the state of the
 * kind overlay's workloads in files, so a test checks what a script achieves and not what it types.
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
   * @param killed whether a pod was deleted without a grace period
   */
  record State(
      int replicas, @Nullable String build, boolean ready, boolean frozen, boolean killed) {}

  private final Manifests manifests = Manifests.rendered(Manifests.KIND);
  private final Path folder;

  SimulatedCluster(Path folder) throws IOException {
    this.folder = folder;
    Path bin = Files.createDirectory(folder.resolve("bin"));
    for (String tool : SHELL_TOOLS) {
      Files.createSymbolicLink(bin.resolve(tool), ExternalProgram.require(tool));
    }
    for (String tool : List.of("docker", "kind", "kubectl")) {
      Files.setPosixFilePermissions(
          Files.copy(PROGRAM, bin.resolve(tool)), PosixFilePermissions.fromString("rwx------"));
    }
    write("sources", "first");
    write("overlay", Manifests.KIND);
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

  /** Runs a shell command in the checkout. No real Docker or cluster is on its PATH. */
  Programs.Result run(String command) {
    return Programs.run(
        Checkout.ROOT,
        List.of(
            "env",
            "PATH=" + folder.resolve("bin"),
            "SIMULATION=" + folder,
            "REAL_KUBECTL=" + ExternalProgram.require("kubectl"),
            "sh",
            "-c",
            command,
            "chaos/experiment"));
  }

  void changeSources(String version) {
    write("sources", version);
  }

  void stopDocker() {
    write("no-engine", "");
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
    try {
      return new State(
          Integer.parseInt(Files.readString(files.resolve("replicas")).strip()),
          Files.exists(running) ? Files.readString(running).strip() : null,
          Files.exists(files.resolve("ready")),
          Files.exists(files.resolve("frozen")),
          Files.exists(files.resolve("killed")));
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
