package id.kabar.operatorcli.deployment;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What the root command provides to its subcommands for selecting a deployment. */
public interface GlobalOptions {

  TargetOptions target();

  /** The environment variables that are not blank. */
  Map<String, String> environment();

  /** A blank variable counts as unset. */
  static Map<String, String> withoutBlanks(Map<String, String> environment) {
    Map<String, String> variables = new HashMap<>(environment);
    variables.values().removeIf(String::isBlank);
    return variables;
  }

  /**
   * The deployment on this machine.
   *
   * @param platform null for the only one that is running
   * @throws NotRunning if it is not running
   */
  Deployment localDeployment(@Nullable Platform platform);

  /** The server folder that the command runs in or names. */
  default Optional<Path> serverFolder() {
    return Optional.empty();
  }

  /** The absolute path of the template folder that the local stack watches, or else the default. */
  Path templateFolder();

  /**
   * Whether the local stack watches that folder, or will. It chooses none if the user's Spring
   * configuration may name one.
   */
  boolean watchesTemplateFolder();
}
