package id.kabar.systemtests;

import id.kabar.serviceclient.Programs;
import java.nio.file.Path;
import java.util.List;

/**
 * What the processes of a stack have written.
 *
 * @param home the stack's folder
 */
record Logs(Path home) {

  /** Lines that contain a text, after the names of their logs; a few of each. */
  String linesWith(String text) {
    return Programs.run(home.resolve("logs"), List.of("grep", "-m", "5", "-raF", text, ".")).text();
  }

  /** The last lines of each log. */
  String tails() {
    return Programs.run(home.resolve("logs"), List.of("sh", "-c", "tail -n 40 *")).text();
  }
}
