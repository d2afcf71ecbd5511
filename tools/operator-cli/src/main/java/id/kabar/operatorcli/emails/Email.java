package id.kabar.operatorcli.emails;

import static id.kabar.operatorcli.output.Table.text;

import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Command(name = "email", description = "Preview emails, send a test email or export the templates.")
public final class Email {

  /** Selects the example to render. */
  static final class Example {

    @Parameters(
        arity = "0..2",
        paramLabel = "KIND|FILE",
        description = "Short for --kind and, if it ends in .json, --file.")
    private List<String> arguments = new ArrayList<>();

    @Option(
        names = "--kind",
        description = "receipt (default), refund, shipment, cancellation or a custom kind.")
    private @Nullable String kind;

    @Option(
        names = "--file",
        description = "JSON file with the fields of an order or event, as sent to order-service.")
    private @Nullable Path file;

    @Option(names = "--locale", description = "The customer's locale, such as id or en-GB.")
    private @Nullable String locale;

    ExampleRequest request() {
      for (String argument : arguments) {
        if (kind != null || argument.toLowerCase(Locale.ROOT).endsWith(".json")) {
          file = Path.of(argument);
        } else {
          kind = argument;
        }
      }
      var request = new ExampleRequest();
      request.kind = kind;
      request.locale = locale;
      request.fields = file == null ? null : read(file);
      return request;
    }
  }

  static final class ExampleRequest extends OperatorCall.Request {
    @Nullable String kind;
    @Nullable String locale;
    @Nullable String to;
    @Nullable JsonNode fields;
  }

  @Command(description = "Render an example with the current templates.")
  void preview(
      @Mixin OperatorCall call,
      @Mixin Example example,
      @Option(names = "--html", description = "Write the HTML part to this file.")
          @Nullable Path html) {
    ExampleRequest request = example.request();
    if (request.fields == null) { // read-only accounts cannot POST
      call.get("/email/preview" + request.query(), email -> show(email, html));
    } else {
      call.post("/email/preview", request, email -> show(email, html));
    }
  }

  private static void show(JsonNode email, @Nullable Path html) {
    if (email.hasNonNull("templateError")) {
      throw new ServerFailed(
          text(email, "templateError")
              + "\nEmails use the previous templates until this is fixed.");
    }
    Terminal.title("%s", text(email, "subject"));
    Terminal.info("%s", email.path("text").asString(""));
    if (html != null) {
      write(html, email.path("html").asString(""));
      Terminal.info("Open %s", html.toAbsolutePath().toUri());
    }
  }

  @Command(description = "Send an example through the provider and print its response.")
  void test(
      @Mixin OperatorCall call,
      @Mixin Example example,
      @Option(names = "--to", required = true, description = "The recipient.") String to) {
    ExampleRequest request = example.request();
    request.to = to;
    call.post(
        "/email/test",
        request,
        result -> {
          String response = result.path("answer").asString("");
          if (!result.path("accepted").asBoolean()) {
            String settings = result.path("settings").stringValue("");
            throw new ServerFailed(
                "The test email failed: "
                    + response
                    + (settings.isEmpty() ? "" : "\nRelated settings: " + settings));
          }
          Terminal.good(
              "The provider accepted the email%s", response.isEmpty() ? "." : ": " + response);
        });
  }

  @Command(description = "Copy the built-in templates into a folder, keeping existing files.")
  void export(
      @Mixin OperatorCall call,
      @Parameters(paramLabel = "FOLDER", description = "Created if necessary.") Path folder) {
    Path root = folder.toAbsolutePath().normalize();
    call.get(
        "/email/templates",
        templates -> {
          templates.forEachEntry((name, content) -> exportFile(root, name, content.asString()));
          Terminal.good("Exported the templates. To use them, set EMAIL_TEMPLATES=%s", root);
        });
  }

  private static void exportFile(Path root, String name, String content) {
    Path file = root.resolve(name).normalize();
    if (!file.startsWith(root)) {
      throw new ServerFailed("notification-service returned an invalid file name: " + name);
    }
    // A receipt may also be directly in its language folder.
    if (Files.exists(file) || Files.exists(root.resolve(name.replace("/receipt/", "/")))) {
      Terminal.info("Skipped %s: it already exists", name);
    } else {
      write(file, content);
    }
  }

  static JsonNode read(Path file) {
    try {
      JsonNode json =
          JsonMapper.shared()
              .reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
              .readTree(Files.readAllBytes(file));
      if (!json.isObject()) {
        throw new ServerFailed(file + " must contain one JSON object.");
      }
      return json;
    } catch (JacksonException e) {
      String line = e.getLocation() == null ? "" : ", line " + e.getLocation().getLineNr();
      throw new ServerFailed(
          "%s%s: invalid JSON: %s".formatted(file, line, e.getOriginalMessage()), e);
    } catch (IOException e) {
      throw new ServerFailed("Failed to read %s: %s".formatted(file, e), e);
    }
  }

  private static void write(Path file, String text) {
    try {
      Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new ServerFailed("Failed to write %s: %s".formatted(file, e), e);
    }
  }
}
