package id.kabar.operatorcli.keys;

import id.kabar.operatorcli.deployment.GlobalOptions;
import id.kabar.operatorcli.output.Terminal;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "key", description = "Create API keys for the orders API.")
public final class Key {

  @Spec private CommandSpec command = CommandSpec.create();

  /** The output of {@code --json}. */
  record Created(
      String name, String key, String hash, List<String> scopes, Map<String, String> settings) {}

  @Command(
      description = {
        "Print a new API key and the settings with which order-service accepts it.",
        "Works offline and saves nothing. To rotate a key, create another with the same name and scopes."
      })
  void create(
      @Parameters(
              paramLabel = "NAME",
              description = "Name of the caller, such as shop: lower-case letters and digits.")
          String name,
      @Option(
              names = "--scopes",
              split = "[,\\s]+",
              splitSynopsisLabel = ",",
              paramLabel = "SCOPE",
              defaultValue = ApiKey.SHOP_SCOPES,
              description =
                  "What the key may do. Default: "
                      + ApiKey.SHOP_SCOPES
                      + ". notification-service needs "
                      + ApiKey.NOTIFICATION_SERVICE_SCOPES
                      + ".")
          List<String> scopes,
      @Option(names = "--json", description = "Print the key and its settings as JSON.")
          boolean json) {
    ApiKey key = ApiKey.generate(name, scopes, new SecureRandom());
    if (json) {
      var created = new Created(name, key.secret(), key.hash(), scopes, key.settings());
      Terminal.json(created);
      return;
    }
    Terminal.title("API key for %s. Store it now; it cannot be shown again:", name);
    Terminal.info("%n%s%n", key.secret());
    Optional<Path> server = ((GlobalOptions) command.root().userObject()).serverFolder();
    Terminal.title(
        "%s",
        server
            .map(folder -> folder.resolve("order-service.env"))
            .map(
                "Put these into %s, and run `docker compose up -d --wait` in that folder:"
                    ::formatted)
            .orElse("Set these on order-service and restart it:"));
    Terminal.info("");
    key.settings().forEach((variable, value) -> Terminal.info("%s=%s", variable, value));
    Terminal.info("");
    Terminal.info("The caller sends the header `Authorization: Bearer KEY`.");
    Terminal.info("To rotate a key, append the new hash to the old one after a comma.");
    Terminal.info(
        server.isPresent()
            ? "notification-service reads its own key from secrets/orders-key; see docs/guides/one-server.md."
            : "notification-service also needs a key or a token; see docs/guides/authentication.md.");
  }
}
