package id.kabar.notification.provider.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.GivenMime;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.RawEmailProvider;
import id.kabar.support.mime.RawMessage;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** What an SMTP server receives for a MIME message. */
class RawSmtpTest {

  private static final String SHARED = "To: budi@example.com\nCc: Ani <ani@example.com>\n\nHalo";

  @RegisterExtension final GivenSmtp given = new GivenSmtp();
  @AutoClose final ScriptedSmtp server = new ScriptedSmtp();
  private final UUID key = UUID.randomUUID();

  @Test
  void sendsTheBytesInTheConfiguredEnvelope() {
    server.to("EHLO", "250-hello\r\n250-SMTPUTF8\r\n250 8BITMIME");

    RawMessage sent =
        send(GivenMime.email("to:<ani@example.com>\nContent-Length: 1\n\ncafé \n.\n"));

    assertThat(server.lines())
        .containsSequence(
            "MAIL FROM:<no-reply@toko.example> BODY=8BITMIME", "RCPT TO:<ani@example.com>", "DATA");
    assertThat(GivenMime.text(sent))
        .isEqualTo(GivenMime.HEAD + "to:<ani@example.com>\nContent-Length: 1\n\ncafé \n..\n");
  }

  @ParameterizedTest
  @CsvSource({
    "vendor=none, false",
    "vendor=mailgun, false",
    "vendor=ses, true",
    "vendor=postmark, true",
    "vendor=sendgrid, true",
    "envelope-only=true, true"
  })
  void showsOtherRecipientsOnlyWhereTheServerIgnoresThem(String setting, boolean shown) {
    RawMessage sent = send(GivenMime.email(SHARED), "email.smtp." + setting);

    assertThat(sent.value("To")).isEqualTo(shown ? "budi@example.com" : "Ani <ani@example.com>");
    assertThat(sent.values("Cc")).hasSize(shown ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      vendor=ses       | X-SES-MESSAGE-TAGS  | a=1, kabar_event_id=x           | a=1, kabar_event_id=KEY
      vendor=mailgun   | X-Mailgun-Variables | {"a": 1, "kabar_event_id": "x"} | { "a" : 1, "kabar_event_id" : "KEY" }
      vendor=postmark  | X-PM-TrackLinks     | HtmlAndText                     | None
      vendor=postmark  | X-PM-KeepID         | false                           | true
      key-header=X-Key | x-key               | x                               | KEY
      """)
  void mergesItsValuesIntoTheMessagesHeader(
      String setting, String header, String written, String expected) {
    RawMessage sent =
        send(
            GivenMime.email(header + ": " + written + "\n" + SHARED, true, false),
            "email.smtp." + setting);

    assertThat(sent.values(header)).containsExactly(expected.replace("KEY", key.toString()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void bypassesSendGridsListsUnlessItIsBulk(boolean bulk) {
    String own =
        "X-SMTPAPI: {\"category\": \"café\", \"unique_args\": {\"a\": \"1\"}, \"filters\": {\"clicktrack\": {\"settings\": {\"enable\": 1}}}}\n";

    var options =
        JsonMapper.shared()
            .readTree(
                send(GivenMime.email(own + SHARED, true, bulk), "email.smtp.vendor=sendgrid")
                    .value("X-SMTPAPI"));

    assertThat(options.path("filters").has("bypass_list_management")).isEqualTo(!bulk);
    assertThat(options.at("/filters/clicktrack/settings/enable").intValue()).isZero();
    assertThat(options.path("unique_args").propertyNames()).containsExactly("a", "kabar_event_id");
    assertThat(options.path("category").asString()).isEqualTo("café");
  }

  private RawMessage send(RawEmail email, String... settings) {
    ((RawEmailProvider) given.provider(server.port(), settings)).sendRaw(key, email, Handover.NONE);
    List<String> lines = server.lines();
    return GivenMime.message(
        String.join("\n", lines.subList(lines.indexOf("DATA") + 1, lines.lastIndexOf("."))));
  }
}
