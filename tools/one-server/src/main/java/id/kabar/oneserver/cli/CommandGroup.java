package id.kabar.oneserver.cli;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;

/** The sections of {@code kabar --help}. Only {@link #OPERATE} can target a remote deployment. */
public enum CommandGroup {
  RUN(
      "Run on this machine",
      "up down status demo pay start stop scale logs token psql topic where"),
  SERVER("Run in production on one server", "init backup restore upgrade"),
  OPERATE(
      "Operate (local or remote)",
      "doctor emails order notifications dead-letters outbox reconcile rejected shop-outbox email export erase context key"),
  INJECT_FAULTS("Inject faults (local only)", "kill freeze thaw stub inject chaos"),
  MEASURE("Measure and verify (local only)", "check bench soak prove");

  private final String heading;
  private final String names;

  CommandGroup(String heading, String names) {
    this.heading = heading;
    this.names = names;
  }

  public String heading() {
    return heading;
  }

  public static boolean isCommand(String name) {
    return Stream.of(values())
        .anyMatch(group -> List.of(group.names.split(" ", -1)).contains(name));
  }

  /** Those of its commands that this entry point has. */
  public List<CommandLine> commands(CommandLine root) {
    return Stream.of(names.split(" ", -1))
        .map(root.getSubcommands()::get)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Whether the command or one of its parents is in this group. */
  boolean contains(CommandLine command) {
    CommandLine parent = command.getParent();
    return parent != null
        && (parent.getParent() == null ? commands(parent).contains(command) : contains(parent));
  }
}
