package id.kabar.localstack;

import static id.kabar.localstack.UserSettings.first;
import static id.kabar.localstack.UserSettings.inConfiguration;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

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
    return inVariables(environment)
        .or(() -> inConfiguration(environment, folder, PROVIDER_SETTING));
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
        .or(() -> inConfiguration(environment, folder, PROVIDER_SETTING))
        .isPresent();
  }
}
