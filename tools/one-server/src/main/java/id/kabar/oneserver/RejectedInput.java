package id.kabar.oneserver;

import id.kabar.serviceclient.ServerFailed;
import id.kabar.support.configuration.SettingRules;
import id.kabar.support.configuration.TemplateRules;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the old setting names, and the variables and files that a service could not decode. */
final class RejectedInput {

  private static final Pattern IMPORTED = Pattern.compile("/[^,;]+\\.properties(?=\\s*([,;]|$))");

  /** As in brands/NAME/LANGUAGE/KIND/FILE. */
  private static final int MAX_DEPTH = 5;

  private final Map<String, String> successors = SettingRules.successors();
  private final List<String> fixes = new ArrayList<>();

  private RejectedInput() {}

  /** Returns a sentence for each thing that the owner must change. */
  static List<String> fixesFor(ServiceSettings settings) {
    var input = new RejectedInput();
    try {
      settings
          .variables()
          .forEach(it -> input.check(it.getKey(), it.getValue(), settings.service()));
      input.checkImports(settings);
      input.checkTemplates(settings);
    } catch (IOException | UncheckedIOException e) {
      throw new ServerFailed(
          "Cannot check the files of %s, and nothing was stopped: %s"
              .formatted(settings.service(), e),
          e);
    }
    return input.fixes;
  }

  private void check(String name, String value, String place) {
    successors.forEach(
        (old, successor) -> {
          if (SettingRules.isSameName(old, name)) {
            fixes.add(
                "Rename the setting %s of %s to %s (%s)."
                    .formatted(name, place, successor, SettingRules.variable(successor)));
          }
        });
    if (SettingRules.isOfKabar(name) && SettingRules.isGarbled(value)) {
      fixes.add(
          "Enter the value of %s of %s again, and save its file as UTF-8.".formatted(name, place));
    }
  }

  private void checkImports(ServiceSettings settings) throws IOException {
    List<Path> files =
        Stream.of("SPRING_CONFIG_IMPORT", "SPRING_CONFIG_ADDITIONAL_LOCATION")
            .flatMap(name -> IMPORTED.matcher(settings.get(name)).results())
            .flatMap(location -> settings.mounted(location.group()).stream())
            .toList();
    for (Path file : files) {
      var properties = new Properties();
      try {
        properties.load(new StringReader(Files.readString(file).replaceFirst("^\ufeff", "")));
      } catch (CharacterCodingException notUtf8) {
        fixes.add(saveAsUtf8(file));
      }
      properties.forEach(
          (name, value) -> check(name.toString(), value.toString(), file.toString()));
    }
  }

  private void checkTemplates(ServiceSettings settings) throws IOException {
    Path root = settings.mounted(settings.get("EMAIL_TEMPLATES")).orElse(null);
    if (root != null && Files.isDirectory(root)) {
      checkFolder(root, "");
    }
  }

  /** Skips what the service does not read. The service itself reports an unreadable folder. */
  private void checkFolder(Path folder, String prefix) throws IOException {
    if (!Files.isReadable(folder) || prefix.split("/", -1).length > MAX_DEPTH) {
      return;
    }
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.filter(TemplateRules::isVisible).sorted().toList()) {
        String path = prefix + String.valueOf(entry.getFileName()).toLowerCase(Locale.ROOT);
        if (Files.isDirectory(entry)) {
          checkFolder(entry, path + "/");
        } else if (Files.isRegularFile(entry)
            && isText(path)
            && TemplateRules.decode(Files.readAllBytes(entry)).isEmpty()) {
          fixes.add(saveAsUtf8(entry));
        }
      }
    }
  }

  private static boolean isText(String path) {
    String inBrand = path.replaceFirst("^brands/[^/]+/", "");
    return !("/" + path).contains("/attachments/")
        && (TemplateRules.isTemplate(inBrand) || inBrand.equals(TemplateRules.BRAND_SETTINGS));
  }

  private static String saveAsUtf8(Path file) {
    return "Save %s as UTF-8.".formatted(file);
  }
}
