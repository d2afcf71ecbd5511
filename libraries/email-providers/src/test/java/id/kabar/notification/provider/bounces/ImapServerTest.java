package id.kabar.notification.provider.bounces;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import id.kabar.notification.provider.smtp.SmtpLogin;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImapServerTest {

  private static final SmtpLogin SMTP = new SmtpLogin.Password("toko", "secret");

  @ParameterizedTest
  @CsvSource({
    "imaps://imap.example.com, INBOX",
    "imaps://imap.example.com/, INBOX",
    "imap://mail_server:1143/INBOX/Returned mail, INBOX/Returned mail",
    "imaps://[::1]:993/Bounces, Bounces"
  })
  void takesTheFolderFromTheUrl(String url, String folder) {
    assertThat(server(url, SMTP).folder()).isEqualTo(folder);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"imap.example.com", "pop3s://example.com", "imaps://toko:secret@example.com"})
  void rejectsAnotherUrlWithoutQuotingIt(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> server(url, SMTP))
        .withMessageContaining("email.bounces.url")
        .withMessageNotContaining("secret");
  }

  @ParameterizedTest
  @CsvSource({",", "toko,", ",secret"})
  void needsItsOwnLoginIfSmtpHasNone(String username, String password) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> server("imaps://example.com", new SmtpLogin.Password(username, password)))
        .withMessageContaining("email.bounces.username");
  }

  private static ImapServer server(String url, SmtpLogin smtp) {
    return new ImapServer(new BounceSettings(url, "", "", null), smtp, null);
  }
}
