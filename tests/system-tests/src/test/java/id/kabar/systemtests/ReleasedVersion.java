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

  /** It takes some three minutes, and longer where Maven has to download. */
  private static final int BUILD_SECONDS = 1_800;

  private ReleasedVersion() {}

  static Path checkout() throws IOException {
    String given = System.getProperty("kabar.released");
    if (given != null) {
      return Path.of(given);
    }
    Script.Run found = run(".ci/released-commit");
    if (found.code() != 0) {
      System.out.println("SKIPPED: " + found.output()); // for the table of ./kabar prove
    }
    assumeThat(found.code()).as(found.output()).isZero();
    String commit = found.output().strip();
    return Folders.filled(
        Script.CHECKOUT.resolve("target/released-" + commit), folder -> build(commit, folder));
  }

  private static void build(String commit, Path folder) throws IOException {
    Script.Run built =
        run(
            """
            set -eu
            git archive %1$s | tar -x -C '%2$s'
            cd '%2$s'
            ./mvnw -B -ntp -pl order-service,outbox-relay,notification-service -am -Dmaven.test.skip=true package
            """
                .formatted(commit, folder));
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
