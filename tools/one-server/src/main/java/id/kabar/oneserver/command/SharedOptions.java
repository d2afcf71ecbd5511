package id.kabar.oneserver.command;

import id.kabar.operatorcli.deployment.GlobalOptions;
import id.kabar.operatorcli.deployment.TargetOptions;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The environment, and the options that every command accepts from either entry point. */
public final class SharedOptions {

  /** The name of this mixin in the root command. */
  public static final String NAME = "shared";

  @Mixin private TargetOptions target = new TargetOptions();

  @Option(
      names = "--data",
      scope = ScopeType.INHERIT,
      description =
          "Data folder of the local stack (KABAR_DATA); if set, Compose and kind are not used. Default: .kabar in a checkout, ~/.kabar/stack for a release.",
      paramLabel = "FOLDER")
  private @Nullable Path data;

  @Option(
      names = "--port-offset",
      scope = ScopeType.INHERIT,
      defaultValue = "${env:KABAR_PORT_OFFSET:-0}",
      description = "Number added to every port, to run a second stack (KABAR_PORT_OFFSET).",
      paramLabel = "N")
  private int portOffset;

  @Mixin private FolderOption folder = new FolderOption();

  private final Map<String, String> environment;

  public SharedOptions(Map<String, String> environment) {
    this.environment = GlobalOptions.withoutBlanks(environment);
  }

  public static SharedOptions of(CommandSpec command) {
    return (SharedOptions) Objects.requireNonNull(command.root().mixins().get(NAME)).userObject();
  }

  public Map<String, String> environment() {
    return environment;
  }

  public TargetOptions target() {
    return target;
  }

  public FolderOption folder() {
    return folder;
  }

  /** The folder that --data or KABAR_DATA names. */
  public Optional<Path> data() {
    return Optional.ofNullable(data)
        .or(() -> Optional.ofNullable(environment().get("KABAR_DATA")).map(Path::of));
  }

  public int portOffset() {
    return portOffset;
  }
}
