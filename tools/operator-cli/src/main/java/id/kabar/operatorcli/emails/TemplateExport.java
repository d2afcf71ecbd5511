package id.kabar.operatorcli.emails;

import static java.util.Objects.requireNonNullElse;

import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.NotRunning;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

@Command(
    name = "export",
    description = {
      "Copy the built-in templates into a folder, keeping existing files.",
      "Takes them from the selected or running deployment, or else from this command's own version."
    })
final class TemplateExport implements Runnable {

  @Mixin private OperatorCall call = new OperatorCall();

  @Parameters(
      arity = "0..1",
      paramLabel = "FOLDER",
      description =
          "Created if necessary. Default: the server folder's templates, or else the folder that the local stack watches.")
  private @Nullable Path folder;

  @Option(names = "--kind", description = "Only this kind, such as receipt, or partials.")
  private @Nullable String kind;

  @Option(names = "--language", description = "Only this language, such as en or id.")
  private @Nullable String language;

  @Option(
      names = "--file",
      paramLabel = "PATH",
      description = "Only this file, such as en/receipt/subject.txt.")
  private @Nullable String file;

  @Override
  public void run() {
    call.print(select(builtIn()), this::export);
  }

  /** A deployment may have another version, and the templates of its plugins. */
  private JsonNode builtIn() {
    try (Deployment deployment = call.deployment()) {
      return deployment.operator(OperatorApi.NOTIFICATION_SERVICE).get("/email/templates");
    } catch (NotRunning | ServerFailed e) {
      if (call.isSelected()) {
        throw e;
      }
      // An exported language is in use, so any other than the default ones must be named.
      String named = requireNonNullElse(language, requireNonNullElse(file, "")).split("/", 2)[0];
      return BundledTemplates.read(List.of("en", "id", named.strip().toLowerCase(Locale.ROOT)));
    }
  }

  private JsonNode select(JsonNode all) {
    ObjectNode selected = JsonNodeFactory.instance.objectNode();
    all.propertyStream()
        .filter(template -> isSelected(template.getKey()))
        .forEach(template -> selected.set(template.getKey(), template.getValue()));
    if (selected.isEmpty() && !all.isEmpty()) {
      throw new IllegalArgumentException(
          "No built-in template matches these options; a deployment has only the languages in its EMAIL_LANGUAGES. The templates are:\n  "
              + String.join("\n  ", all.propertyNames()));
    }
    return selected;
  }

  private boolean isSelected(String name) {
    String path = "/" + name.toLowerCase(Locale.ROOT);
    return (file == null || name.equals(file))
        && (language == null || path.startsWith(asFolder(language)))
        && (kind == null || path.contains(asFolder(kind)));
  }

  private static String asFolder(String name) {
    return "/" + name.strip().toLowerCase(Locale.ROOT) + "/";
  }

  private void export(JsonNode templates) {
    Path standard = call.kabar().templateFolder();
    Path root = folder == null ? standard : folder.toAbsolutePath().normalize();
    int exported = 0;
    for (String name : templates.propertyNames()) {
      if (exportFile(root, name, templates.path(name).asString())) {
        exported++;
      }
    }
    Terminal.good("Exported %s of %s files to %s", exported, templates.size(), root);
    Terminal.info("The sentences are in LANGUAGE/labels.properties.");
    Terminal.info("Keep only the files that you change; the others then follow Kabar's updates.");
    if (!call.kabar().watchesTemplateFolder()) {
      Terminal.info("To use them, start notification-service with EMAIL_TEMPLATES=%s", root);
    } else if (isSameFolder(root, standard)) {
      Terminal.info(
          call.kabar().serverFolder().isPresent()
              ? "notification-service watches this folder. Let it read new files with `chmod -R a+rX templates`."
              : "A stack from `./kabar up` watches this folder; changes need no restart.");
    } else {
      Terminal.info(
          "To use them, move them to %s, or start notification-service with EMAIL_TEMPLATES=%s",
          standard, root);
    }
  }

  private static boolean isSameFolder(Path one, Path other) {
    try {
      return Files.exists(other) && Files.isSameFile(one, other);
    } catch (IOException e) {
      throw new ServerFailed("Failed to read %s: %s".formatted(one, e), e);
    }
  }

  private static boolean exportFile(Path root, String name, String content) {
    Path target = root.resolve(name).normalize();
    if (!target.startsWith(root)) {
      throw new ServerFailed("notification-service returned an invalid file name: " + name);
    }
    // A receipt may also be directly in its language folder.
    if (Files.exists(target) || Files.exists(root.resolve(name.replace("/receipt/", "/")))) {
      Terminal.info("Skipped %s: it already exists", name);
      return false;
    }
    Email.write(target, content);
    return true;
  }
}
