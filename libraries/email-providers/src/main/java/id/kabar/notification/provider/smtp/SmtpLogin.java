package id.kabar.notification.provider.smtp;

import id.kabar.notification.oauth.ClientCredentials;
import id.kabar.notification.oauth.TokenUnavailable;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The credentials for SMTP AUTH. */
public sealed interface SmtpLogin {

  /** Null if Kabar does not log in. */
  @Nullable String username();

  /** The password or token for a new connection, or throws {@link EmailNotSent}. */
  @Nullable String secret();

  /** The settings to check if the server rejects the login. */
  String settings();

  /** The same, with the way out if the server never accepts an account's own password. */
  default String settingsAfter(FailureReport rejection) {
    return settings();
  }

  /** Call it after a server has rejected the secret. */
  default void onRejected() {}

  record Password(@Nullable String username, @Nullable String secret) implements SmtpLogin {

    @Override
    public String settings() {
      return "spring.mail.username and spring.mail.password";
    }

    @Override
    public String settingsAfter(FailureReport rejection) {
      if (SmtpAdvice.disablesPasswords(rejection)) {
        return "email.smtp.oauth2.*, because Microsoft 365 needs OAuth 2.0, not another password";
      }
      return rejection
              .text()
              .matches(".*(gsmtp|google\\.com|Application-specific|Username and Password not).*")
          ? settings() + ", which must be an app password at Google"
          : settings();
    }

    /** Omits the password, because this text may be logged. */
    @Override
    public String toString() {
      return "Password[username=" + username + "]";
    }
  }

  /** XOAUTH2 with an access token. */
  record Token(String username, ClientCredentials tokens, Duration timeout) implements SmtpLogin {

    @Override
    public String secret() {
      try {
        return tokens.token(timeout);
      } catch (TokenUnavailable e) {
        throw new EmailNotSent(
            FailureReport.noResponse(Stage.LOGIN, "No OAuth 2.0 token: " + e.getMessage())
                .withHint(e.isPermanent() ? FailureKind.ACCOUNT : FailureKind.UNAVAILABLE)
                .withSettings("email.smtp.oauth2.*"));
      }
    }

    @Override
    public void onRejected() {
      tokens.invalidate(); // a permission granted since then needs a new token
    }

    @Override
    public String settings() {
      return "spring.mail.username and email.smtp.oauth2.*";
    }
  }
}
