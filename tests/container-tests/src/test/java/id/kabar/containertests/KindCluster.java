package id.kabar.containertests;

import static org.assertj.core.api.Assertions.assertThat;

/** The demo's cluster for one test run. It is removed when it is closed or the JVM ends. */
final class KindCluster implements AutoCloseable {

  private final Shell shell;
  private final Thread cleanUp = new Thread(this::remove);

  /** Fails if the cluster exists, because the scripts know only one name for it. */
  KindCluster(Shell shell) {
    this.shell = shell;
    if (exists()) {
      throw new IllegalStateException(
          "A kind cluster named kabar exists, and this proof does not touch it. Delete it and its data with k8s/kind/down.sh, then repeat the proof.");
    }
    Runtime.getRuntime().addShutdownHook(cleanUp);
  }

  String kubectl(String arguments) {
    return shell.run("kubectl --context kind-kabar --namespace kabar-demo " + arguments);
  }

  void awaitRollouts() {
    kubectl("rollout status statefulset,deployment --timeout 600s");
  }

  @Override
  public void close() {
    remove();
    Runtime.getRuntime().removeShutdownHook(cleanUp);
    assertThat(exists()).as("the cluster exists after down.sh").isFalse();
  }

  private boolean exists() {
    return shell.run("kind get clusters").lines().anyMatch("kabar"::equals);
  }

  private void remove() {
    shell.run("k8s/kind/down.sh");
  }
}
