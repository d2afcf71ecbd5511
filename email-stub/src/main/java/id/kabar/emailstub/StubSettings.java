package id.kabar.emailstub;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Command-line options; each overrides its environment variable. */
@Command(
    name = "java -jar email-stub.jar",
    description =
        "An email provider for tests. Accepts emails at POST /v1/messages and sends none.",
    sortOptions = false,
    usageHelpAutoWidth = true)
final class StubSettings {

  private static final int MOST_KEYS = 1_000_000;

  /** Measured with a UUID as key; a test holds the inbox to it. */
  static final int BYTES_PER_KEY = 260;

  @Option(
      names = "--port",
      defaultValue = "${env:EMAIL_STUB_PORT:-8089}",
      description = "HTTP port; 0 selects a free port (EMAIL_STUB_PORT, 8089).")
  int port;

  @Option(
      names = "--address",
      defaultValue = "${env:EMAIL_STUB_ADDRESS:-127.0.0.1}",
      description = "Bind address; 0.0.0.0 for all interfaces (EMAIL_STUB_ADDRESS, 127.0.0.1).")
  String address = "";

  @Option(
      names = "--smtp-port",
      defaultValue = "${env:EMAIL_STUB_SMTP_PORT}",
      description = "Also accept SMTP on this port (EMAIL_STUB_SMTP_PORT).")
  @Nullable Integer smtpPort;

  @Option(
      names = "--key-window",
      defaultValue = "${env:EMAIL_STUB_KEY_WINDOW:-PT24H}",
      description = "Lifetime of an idempotency key (EMAIL_STUB_KEY_WINDOW, PT24H).")
  Duration keyWindow = Duration.ZERO;

  @Option(
      names = "--ignore-keys",
      arity = "1",
      defaultValue = "${env:EMAIL_STUB_IGNORE_KEYS:-false}",
      description = "Disable idempotency keys (EMAIL_STUB_IGNORE_KEYS, false).")
  boolean ignoreKeys;

  @Option(
      names = "--journal",
      defaultValue = "${env:EMAIL_STUB_JOURNAL}",
      description = "File that keeps accepted keys across restarts (EMAIL_STUB_JOURNAL).")
  @Nullable Path journal;

  @Option(
      names = "--webhook-url",
      defaultValue = "${env:EMAIL_STUB_WEBHOOK_URL}",
      description = "URL for delivery reports (EMAIL_STUB_WEBHOOK_URL).")
  @Nullable URI webhookUrl;

  @Option(
      names = "--webhook-secret",
      defaultValue = "${env:EMAIL_STUB_WEBHOOK_SECRET:-whsec_a2FiYXIgZW1haWwtc3R1Yg==}",
      description = "Signing secret of the delivery reports (EMAIL_STUB_WEBHOOK_SECRET).")
  String webhookSecret = "";

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Show this help.")
  boolean help;

  /**
   * @throws ParameterException if it cannot follow them; the message says what would be right
   */
  static StubSettings of(String... arguments) {
    StubSettings settings = new StubSettings();
    CommandLine command = new CommandLine(settings);
    command.parseArgs(arguments);
    Integer smtp = settings.smtpPort;
    if (settings.port < 0
        || settings.port > 65_535
        || (smtp != null && (smtp < 0 || smtp > 65_535))) {
      throw new ParameterException(command, "--port and --smtp-port must be from 0 to 65535.");
    }
    if (!settings.keyWindow.isPositive()) {
      throw new ParameterException(
          command, "--key-window must be a positive duration such as PT24H.");
    }
    if (settings.webhookUrl != null && settings.webhookUrl.getHost() == null) {
      if (!settings.webhookUrl.toString().isEmpty()) { // compose sets it to nothing
        throw new ParameterException(command, "--webhook-url must start with http:// or https://.");
      }
      settings.webhookUrl = null;
    }
    try {
      Webhooks.signer(settings.webhookSecret);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command, "--webhook-secret must be whsec_ followed by Base64.");
    }
    return settings;
  }

  /** Half of the heap may be spent on keys, so that no number of emails exhausts it. */
  static int keysThatFit() {
    return (int) Math.min(MOST_KEYS, Runtime.getRuntime().maxMemory() / 2 / BYTES_PER_KEY);
  }

  /** The host by which this machine reaches the stub. */
  String hostForUrl() {
    return switch (address) {
      case "0.0.0.0", "::" -> "localhost";
      default -> address.contains(":") ? "[" + address + "]" : address;
    };
  }
}
