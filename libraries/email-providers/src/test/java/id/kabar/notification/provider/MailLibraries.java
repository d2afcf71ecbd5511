package id.kabar.notification.provider;

import id.kabar.notification.settings.Mailbox;
import id.kabar.serviceclient.Programs;
import id.kabar.testservers.ExternalProgram;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Emails that Django and Symfony Mailer write. Only for the slow tier. */
public final class MailLibraries {

  private MailLibraries() {}

  public static RawEmail django(String name) {
    return email(run("python-django", "python/django_emails.py").required(name));
  }

  /**
   * An email with tags, metadata and two reply addresses, and the request of Symfony's transport.
   */
  public record Symfony(RawEmail email, JsonNode request) {}

  public static Symfony symfony(String provider) {
    JsonNode sent = run("php-trixie", "php/symfony_requests.php").required(provider);
    return new Symfony(email(sent.required("mime")), sent.required("request"));
  }

  private static JsonNode run(String program, String script) {
    return JsonMapper.shared()
        .readTree(
            Programs.output(ExternalProgram.require(program).toString(), "src/test/" + script));
  }

  private static RawEmail email(JsonNode mime) {
    return new RawEmail(
        GivenMime.message(mime.asString()),
        Mailbox.parse("no-reply@toko.example"),
        "ani@example.com",
        false,
        false);
  }
}
