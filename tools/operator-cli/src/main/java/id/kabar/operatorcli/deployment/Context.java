package id.kabar.operatorcli.deployment;

import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import java.util.EnumMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "context",
    description = "Save remote deployments under a name, for use with --context.")
public final class Context {

  @SuppressWarnings("NullAway.Init") // picocli injects it
  @ParentCommand
  private GlobalOptions kabar;

  @Command(
      description = {
        "Create or update a context from the remote deployment options.",
        "An empty value removes a setting. The password itself is never saved."
      })
  void set(@Parameters(paramLabel = "NAME", description = "Name of the context.") String name) {
    Map<TargetSetting, String> settings = new EnumMap<>(TargetSetting.class);
    if (contexts().names().contains(name)) {
      settings.putAll(contexts().read(name));
    }
    settings.putAll(kabar.target().given());
    settings.values().removeIf(String::isBlank);
    if (settings.keySet().stream().noneMatch(TargetSetting::isUrl)) {
      throw new IllegalArgumentException(
          "Specify at least one of --orders-url, --relay-url and --notifications-url.");
    }
    Terminal.good(
        "Saved %s. Test it with `./kabar doctor --context %s`.",
        contexts().write(name, settings), name);
  }

  @Command(description = "List the saved contexts and their settings.")
  void list() {
    Table table = new Table("CONTEXT", "SETTING", "VALUE");
    for (String name : contexts().names()) {
      contexts().read(name).forEach((setting, value) -> table.row(name, setting.key(), value));
    }
    table.print();
  }

  @Command(description = "Delete a context.")
  void delete(@Parameters(paramLabel = "NAME", description = "Name of the context.") String name) {
    contexts().delete(name);
    Terminal.good("Deleted context %s.", name);
  }

  private Contexts contexts() {
    return Contexts.of(kabar.environment());
  }
}
