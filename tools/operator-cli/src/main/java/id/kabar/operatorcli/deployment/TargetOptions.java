package id.kabar.operatorcli.deployment;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that select a remote deployment, combined with the environment and a context. */
public final class TargetOptions {

  private final Map<TargetSetting, String> given = new EnumMap<>(TargetSetting.class);

  @Option(
      names = "--context",
      scope = ScopeType.INHERIT,
      paramLabel = "NAME",
      description = "Use a saved deployment (KABAR_CONTEXT).")
  private @Nullable String context;

  @Option(
      names = "--orders-url",
      scope = ScopeType.INHERIT,
      paramLabel = "URL",
      description = "Base URL of order-service (KABAR_ORDERS_URL).")
  void ordersUrl(String url) {
    given.put(TargetSetting.ORDERS_URL, url);
  }

  @Option(
      names = "--relay-url",
      scope = ScopeType.INHERIT,
      paramLabel = "URL",
      description = "Base URL of outbox-relay (KABAR_RELAY_URL).")
  void relayUrl(String url) {
    given.put(TargetSetting.RELAY_URL, url);
  }

  @Option(
      names = "--notifications-url",
      scope = ScopeType.INHERIT,
      paramLabel = "URL",
      description = "Base URL of notification-service (KABAR_NOTIFICATIONS_URL).")
  void notificationsUrl(String url) {
    given.put(TargetSetting.NOTIFICATIONS_URL, url);
  }

  @Option(
      names = "--user",
      scope = ScopeType.INHERIT,
      paramLabel = "NAME",
      description = "Operator account (KABAR_USER; default: operator).")
  void user(String name) {
    given.put(TargetSetting.USER, name);
  }

  @Option(
      names = "--password-file",
      scope = ScopeType.INHERIT,
      paramLabel = "FILE",
      description =
          "File with the password, or - for standard input (KABAR_PASSWORD_FILE). Default: KABAR_PASSWORD, then a prompt.")
  void passwordFile(String file) {
    given.put(TargetSetting.PASSWORD_FILE, file);
  }

  @Option(
      names = "--ca-file",
      scope = ScopeType.INHERIT,
      paramLabel = "FILE",
      description = "PEM certificates to trust instead of the JVM's (KABAR_CA_FILE).")
  void caFile(String file) {
    given.put(TargetSetting.CA_FILE, file);
  }

  /** The settings on the command line. */
  Map<TargetSetting, String> given() {
    return Map.copyOf(given);
  }

  /** Whether the command line selects a remote deployment. */
  public boolean isExplicit() {
    return context != null || !given.isEmpty();
  }

  /** The option or variable that selects a remote deployment; empty if none does. */
  public Optional<String> selectedBy(Map<String, String> environment) {
    if (context != null) {
      return Optional.of("--context");
    }
    Stream<String> variables =
        Stream.concat(
            Stream.of("KABAR_CONTEXT"),
            Stream.of(TargetSetting.values())
                .filter(TargetSetting::isUrl)
                .map(TargetSetting::variable));
    return Stream.concat(
            given.keySet().stream().map(TargetSetting::option),
            variables.filter(environment::containsKey))
        .findFirst();
  }

  /**
   * Options override the environment, which overrides KABAR_CONTEXT. With --context, URLs in the
   * environment are ignored, so that one command never mixes two deployments.
   */
  RemoteDeployment resolve(Map<String, String> environment) {
    Contexts contexts = Contexts.of(environment);
    Map<TargetSetting, String> settings = new EnumMap<>(TargetSetting.class);
    String defaultContext = environment.get("KABAR_CONTEXT");
    if (context == null && defaultContext != null) {
      settings.putAll(contexts.read(defaultContext));
    }
    String password = environment.get("KABAR_PASSWORD");
    if (password != null) {
      settings.remove(TargetSetting.PASSWORD_FILE);
    }
    for (TargetSetting setting : TargetSetting.values()) {
      String value = environment.get(setting.variable());
      if (value != null && (context == null || !setting.isUrl())) {
        if (setting.isUrl() && defaultContext != null) {
          throw new IllegalArgumentException(
              "Both KABAR_CONTEXT and %s are set. Unset one of them."
                  .formatted(setting.variable()));
        }
        settings.put(setting, value);
      }
    }
    if (context != null) {
      settings.putAll(contexts.read(context));
    }
    settings.putAll(given);
    settings.replaceAll(TargetSetting::normalize);
    return new RemoteDeployment(settings, password);
  }
}
