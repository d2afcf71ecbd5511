package id.kabar.oneserver;

import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Pulls the images of Java, PostgreSQL and Kafka, whose tags move with their security patches.
 *
 * @param responseTimeout how long a registry may remain silent, as it does behind a firewall
 */
record BaseImages(String docker, Duration responseTimeout) {

  private static final Duration DOWNLOAD_TIMEOUT = Duration.ofMinutes(15);

  /** The stages of a Dockerfile have no tag. */
  private static final Pattern IMAGE =
      Pattern.compile("(?m)^(?:FROM(?: --\\S+)*| +image:) (\\S+:\\S+)");

  BaseImages() {
    this("docker", Duration.ofSeconds(10));
  }

  /** Warns and gives up at the first failure, because all come from one registry. */
  void pull(Release release) {
    List<String> images =
        IMAGE
            .matcher(release.read("compose.base.yaml") + "\n" + release.read("Dockerfile"))
            .results()
            .map(found -> found.group(1))
            .distinct()
            .toList();
    for (String image : images) {
      Terminal.info("Pulling %s", image);
      if (!pull(image)) {
        Terminal.error(
            "warning: cannot pull %s. Continuing with the images on this machine, which may lack security patches. Repeat the upgrade when the registry is reachable.",
            image);
        return;
      }
    }
  }

  /** Docker prints its first line when the registry has responded, and a few more per layer. */
  private boolean pull(String image) {
    try {
      Process pull =
          new ProcessBuilder(docker, "pull", image).redirectError(Redirect.INHERIT).start();
      try {
        boolean responded = pull.waitFor(responseTimeout) || pull.getInputStream().available() > 0;
        return responded && pull.waitFor(DOWNLOAD_TIMEOUT) && pull.exitValue() == 0;
      } finally {
        pull.destroyForcibly();
      }
    } catch (IOException e) {
      throw new ServerFailed("Cannot run docker: %s.".formatted(e.getMessage()), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ServerFailed("Interrupted while pulling %s.".formatted(image), e);
    }
  }
}
