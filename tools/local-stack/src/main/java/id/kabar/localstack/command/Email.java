package id.kabar.localstack.command;

import static id.kabar.localstack.command.Table.text;

import id.kabar.localstack.servers.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "email", description = "What customers get, and whether the provider takes it.")
final class Email {

  static class Language extends OperatorCall.Request {
    @Option(names = "--locale", description = "The customer's language, such as id or en-GB.")
    @Nullable String locale;
  }

  static final class Addressee extends Language {
    @Option(names = "--to", required = true, description = "Who gets it.")
    String to = "";
  }

  @Command(description = "Shows an example, as the templates make it now.")
  void preview(
      @Mixin OperatorCall call,
      @Mixin Language language,
      @Option(names = "--html", description = "Writes the HTML to a file.") @Nullable Path html) {
    call.get(
        "/email/preview" + language.query(),
        email -> {
          Terminal.title("%s", text(email, "subject"));
          Terminal.say("%s", text(email, "text"));
          if (html != null) {
            write(html, text(email, "html"));
            Terminal.say("Open %s", html.toAbsolutePath().toUri());
          }
        });
  }

  @Command(description = "Sends an example through the configured provider, and prints its answer.")
  void test(@Mixin OperatorCall call, @Mixin Addressee addressee) {
    call.post(
        "/email/test",
        addressee,
        answer -> {
          if (!answer.path("accepted").asBoolean()) {
            throw new ServerFailed("the provider did not accept it: " + text(answer, "answer"));
          }
          Terminal.good("The provider accepted it: %s", text(answer, "answer"));
        });
  }

  private static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new ServerFailed("%s cannot be written: %s".formatted(file, e), e);
    }
  }
}
