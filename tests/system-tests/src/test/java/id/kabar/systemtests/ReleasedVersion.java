package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import id.kabar.localstack.servers.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The services of the last released version: those in the checkout that {@code kabar.released}
 * names, else built once from the history of this one.
 */
final class ReleasedVersion {

  private static final String COMMIT = "5c86e2f";

  /** It takes some three minutes, and longer where Maven has to download. */
  private static final int BUILD_SECONDS = 1_800;

  private ReleasedVersion() {}

  static Path checkout() throws IOException {
    String given = System.getProperty("kabar.released");
    if (given != null) {
      return Path.of(given);
    }
    boolean known = run("test -e .git && git cat-file -e " + COMMIT + "^{commit}").code() == 0;
    String why =
        "needs the released commit %s: run `git fetch --unshallow` in a shallow clone, or use `git clone` instead of a source archive"
            .formatted(COMMIT);
    if (!known) {
      System.out.println("SKIPPED: " + why); // for the table of ./kabar prove
    }
    assumeThat(known).as(why).isTrue();
    return Folders.filled(
        Script.CHECKOUT.resolve("target/released-" + COMMIT), ReleasedVersion::build);
  }

  private static void build(Path folder) throws IOException {
    Script.Run built =
        run(
            """
            set -eu
            git archive %1$s | tar -x -C '%2$s'
            cd '%2$s'
            ./mvnw -B -ntp -pl order-service,outbox-relay,notification-service -am -Dmaven.test.skip=true package
            """
                .formatted(COMMIT, folder));
    assertThat(built.code()).as(built.output()).isZero();
  }

  private static Script.Run run(String script) throws IOException {
    try {
      return Script.run(Map.of(), List.of("sh", "-c", script), BUILD_SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }
}
