package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * up.sh and down.sh call kind, Docker and kubectl as they should; here these only write it down.
 */
class KindScriptsTest {

  private static final String BASH = Checkout.run("bash", "-c", "type -P bash");
  private static final List<String> TOOLS =
      List.of("bash", "dirname", "date", "grep", "sort", "cat");

  @TempDir private Path folder;

  @BeforeEach
  void useTheMachinesOwnTools() throws IOException {
    for (String tool : TOOLS) {
      program(tool, "exec %s \"$@\"".formatted(Checkout.run("bash", "-c", "type -P " + tool)));
    }
  }

  @Test
  void upMakesTheClusterLoadsEveryImageAndWaits() throws IOException {
    fake("docker", "case \"$*\" in *--images) printf '%s\\n' " + images() + ";; esac");
    fake("kind", "");
    fake(
        "kubectl",
        "case \"$*\" in *'get statefulset'*) echo statefulset/kafka;;"
            + " *'get deployment'*) echo deployment/order-service;; esac");

    assertThat(succeeded("up.sh")).contains("localhost:8080/orders", "k8s/kind/down.sh");
    String kubectl = "kubectl --context kind-kabar --namespace kabar ";
    assertThat(calls())
        .containsSubsequence(
            "kind create cluster --config k8s/kind/cluster.yaml --wait 120s --quiet",
            "docker compose build --quiet",
            "kind load docker-image --name kabar --quiet kabar/email-stub:0.2.0"
                + " kabar/notification-service:0.2.0 kabar/order-service:0.2.0"
                + " kabar/outbox-relay:0.2.0",
            kubectl + "apply -k k8s/overlays/kind",
            kubectl + "rollout restart deployment/order-service",
            kubectl + "rollout status statefulset/kafka --timeout 300s",
            kubectl + "rollout status deployment/order-service --timeout 300s");
  }

  @Test
  void upUsesTheClusterThatIsThere() throws IOException {
    fake("docker", "");
    fake("kind", "echo kabar");
    fake("kubectl", "");

    succeeded("up.sh");

    assertThat(calls()).noneMatch(call -> call.startsWith("kind create"));
  }

  @Test
  void upSaysWhatIsMissing() throws IOException {
    fake("docker", "exit 1");
    assertThat(failed("up.sh")).startsWith("up.sh: kind is not installed");

    fake("kind", "");
    fake("kubectl", "");
    assertThat(failed("up.sh")).startsWith("up.sh: cannot connect to Docker");
  }

  @Test
  void upShowsWhatTheClusterSaysOfAPodThatIsNotReady() throws IOException {
    fake("docker", "");
    fake("kind", "echo kabar");
    fake(
        "kubectl",
        "case \"$*\" in *'get deployment'*) echo deployment/order-service;;"
            + " *'rollout status'*) exit 1;;"
            + " *'get pods'*) echo order-service-1 Pending;;"
            + " *'get events'*) echo '0/1 nodes are available: 1 Insufficient cpu.';; esac");

    assertThat(failed("up.sh"))
        .contains("Pending", "Insufficient cpu", "up.sh: deployment/order-service is not ready");
  }

  @Test
  void downRemovesTheCluster() throws IOException {
    fake("kind", "");

    succeeded("down.sh");

    assertThat(calls()).containsExactly("kind delete cluster --name kabar");
  }

  /** A program that writes down how it was called. */
  private void fake(String name, String body) throws IOException {
    program(name, "echo \"%s $*\" >>%s%n%s".formatted(name, folder.resolve("calls"), body));
  }

  private void program(String name, String body) throws IOException {
    Path program = Files.writeString(folder.resolve(name), "#!%s%n%s%n".formatted(BASH, body));
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** What it prints. */
  private String succeeded(String script) {
    Programs.Result result = run(script);
    assertThat(result.code()).as(result.text()).isZero();
    return result.output();
  }

  /** What it complains of. */
  private String failed(String script) {
    Programs.Result result = run(script);
    assertThat(result.code()).as(result.text()).isEqualTo(1);
    return result.errors();
  }

  private Programs.Result run(String script) {
    return Programs.run(
        Checkout.ROOT, List.of("env", "PATH=" + folder, BASH, "k8s/kind/" + script));
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls"));
  }

  /** What compose would list. */
  private static String images() {
    return String.join(" ", ComposeFile.services().stream().map(ComposeFile::image).toList());
  }
}
