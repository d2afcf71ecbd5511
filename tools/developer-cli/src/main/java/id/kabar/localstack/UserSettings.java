package id.kabar.localstack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds settings that the services inherit from the user's environment and working directory. */
final class UserSettings {

  private static final Pattern SHOP_OUTBOX_URL =
      Pattern.compile("(?is)\\bshop-?outbox\\b.*\\burl\\b|\\bimport\\b");

  private static final Pattern STORY_LEVEL = Pattern.compile("\\bkabar\\W+story\\b");

  private UserSettings() {}

  /** Whether the user may have set {@code orders.shop-outbox.url}. */
  static boolean maySetShopOutboxUrl(Map<String, String> environment, Path folder) {
    return first(environment, (name, _) -> name.equals("ORDERSSHOPOUTBOXURL"))
        .or(() -> inConfiguration(environment, folder, SHOP_OUTBOX_URL))
        .isPresent();
  }

  /** Whether the user may have set {@code logging.level.kabar.story}. */
  static boolean maySetStoryLevel(Map<String, String> environment, Path folder) {
    return first(environment, (name, _) -> name.equals("LOGGINGLEVELKABARSTORY"))
        .or(() -> inConfiguration(environment, folder, STORY_LEVEL))
        .isPresent();
  }

  /** The variable or file, other than the setting's own variable, whose text may contain it. */
  static Optional<String> inConfiguration(
      Map<String, String> environment, Path folder, Pattern setting) {
    return first(
            environment,
            (name, value) ->
                switch (name) {
                  case "SPRINGAPPLICATIONJSON", "JAVATOOLOPTIONS", "JDKJAVAOPTIONS" ->
                      setting.matcher(value.replace("-D", " ")).find();
                  default ->
                      name.startsWith("SPRINGCONFIG")
                          && mayContain(
                              folder.resolve(value.replaceFirst("^(optional:)?(file:)?", "")),
                              setting);
                })
        .or(
            () ->
                Stream.of(folder, folder.resolve("config"))
                    .flatMap(
                        place ->
                            Stream.of("yaml", "yml", "properties")
                                .map(type -> place.resolve("application." + type)))
                    .filter(Files::exists)
                    .filter(file -> mayContain(file, setting))
                    .map(Path::toString)
                    .findFirst());
  }

  private static boolean mayContain(Path file, Pattern setting) {
    try {
      return setting.matcher(Files.readString(file)).find();
    } catch (IOException e) {
      return true; // a folder or a list of locations, whose content is unknown
    }
  }

  /** Names are compared as Spring Boot does: without case and separators. */
  static Optional<String> first(
      Map<String, String> environment, BiPredicate<String, String> selects) {
    return environment.entrySet().stream()
        .filter(variable -> !variable.getValue().isBlank())
        .filter(
            variable ->
                selects.test(
                    variable.getKey().toUpperCase(Locale.ROOT).replaceAll("[_.-]", ""),
                    variable.getValue().strip()))
        .map(Map.Entry::getKey)
        .sorted()
        .findFirst();
  }
}
