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

/** Detects settings that make notification-service send through something other than email-stub. */
public final class ExternalProvider {

  /** The stub's host name in Compose and kind. */
  private static final Pattern STUB = Pattern.compile("(http://)?email-stub(:\\d+)?/?");

  /** Matches generously: a false match only means that no test order is placed. */
  private static final Pattern PROVIDER_SETTING =
      Pattern.compile("(?is)\\be?mail\\b.*\\b(provider|url|host)\\b|\\bimport\\b");

  private ExternalProvider() {}

  /** The variable or file that selects a provider for a process started in that folder. */
  public static Optional<String> find(Map<String, String> environment, Path folder) {
    return inVariables(environment).or(() -> inConfiguration(environment, folder));
  }

  /** The environment variable that selects a provider. */
  public static Optional<String> inVariables(Map<String, String> environment) {
    boolean smtpStub = STUB.matcher(environment.getOrDefault("SPRING_MAIL_HOST", "")).matches();
    return first(
        environment,
        (name, value) ->
            switch (name) {
              case "EMAILURL", "SPRINGMAILHOST" -> !STUB.matcher(value).matches();
              case "EMAILPROVIDER", "EMAILFALLBACKPROVIDER" ->
                  !value.equalsIgnoreCase("http") && !(smtpStub && value.equalsIgnoreCase("smtp"));
              default -> false;
            });
  }

  /** Whether the user may have set {@code email.url}, which the stack then must not override. */
  static boolean maySetUrl(Map<String, String> environment, Path folder) {
    return first(environment, (name, _) -> name.equals("EMAILURL"))
        .or(() -> inConfiguration(environment, folder))
        .isPresent();
  }

  private static Optional<String> inConfiguration(Map<String, String> environment, Path folder) {
    return first(
            environment,
            (name, value) ->
                switch (name) {
                  case "SPRINGAPPLICATIONJSON", "JAVATOOLOPTIONS", "JDKJAVAOPTIONS" ->
                      PROVIDER_SETTING.matcher(value.replace("-D", " ")).find();
                  default ->
                      name.startsWith("SPRINGCONFIG")
                          && maySelectProvider(
                              folder.resolve(value.replaceFirst("^(optional:)?(file:)?", "")));
                })
        .or(
            () ->
                Stream.of(folder, folder.resolve("config"))
                    .flatMap(
                        place ->
                            Stream.of("yaml", "yml", "properties")
                                .map(type -> place.resolve("application." + type)))
                    .filter(Files::exists)
                    .filter(ExternalProvider::maySelectProvider)
                    .map(Path::toString)
                    .findFirst());
  }

  private static boolean maySelectProvider(Path file) {
    try {
      return PROVIDER_SETTING.matcher(Files.readString(file)).find();
    } catch (IOException e) {
      return true; // a folder or a list of locations, whose content is unknown
    }
  }

  /** Names are compared as Spring Boot does: without case and separators. */
  private static Optional<String> first(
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
