package id.kabar.notification.provider.smtp;

import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Meaning;
import id.kabar.notification.provider.Reply;
import id.kabar.notification.provider.Stage;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Names the settings that can fix a failed SMTP session. It never changes what Kabar does. */
record SmtpAdvice(
    SmtpLogin login, Greeting greeting, boolean requiresTls, boolean hasEnvelopeSender) {

  /** The state of the server's first positive reply. */
  enum Greeting {
    NONE,
    AWAITED_WITHOUT_TLS,
    RECEIVED
  }

  /**
   * Postfix and Exim may reject the name only after MAIL or RCPT. No part of an address matches.
   */
  private static final Pattern ABOUT_EHLO =
      Pattern.compile("(?i)(?<![\\w@.-])(helo|ehlo)(?![\\w@=-]|\\.\\w)");

  EmailNotSent addTo(FailureReport report) {
    Integer status = report.status();
    return new EmailNotSent(
        report.withSettings(settings(report)),
        status == null ? withoutReply(report) : afterReply(report, status));
  }

  /** These become part of a stored refusal, which the previous release also writes and reads. */
  private String settings(FailureReport report) {
    return switch (report.stage()) {
      case CONNECT -> "spring.mail.host and spring.mail.port";
      case TLS ->
          "spring.mail.host, spring.mail.port, spring.mail.ssl.bundle and spring.mail.properties.mail.smtp.starttls.required";
      case LOGIN -> login.settingsAfter(report);
      default -> {
        if (disablesPasswords(report)) {
          yield login.settingsAfter(report);
        }
        String envelope = hasEnvelopeSender ? "spring.mail.properties.mail.smtp.from, " : "";
        yield concernsDnsRecords(report)
            ? "the SPF, DKIM and DMARC records of the sender's domain"
            : envelope + "email.from, " + login.settings();
      }
    };
  }

  private @Nullable String withoutReply(FailureReport report) {
    if (greeting == Greeting.AWAITED_WITHOUT_TLS) {
      return "spring.mail.port and spring.mail.protocol: the port is open but sent no greeting. If it expects TLS at once, set spring.mail.protocol=smtps";
    }
    boolean implicitTlsFailed = greeting == Greeting.NONE && report.stage() == Stage.TLS;
    return implicitTlsFailed
        ? "spring.mail.host and spring.mail.ssl.bundle for a certificate error, otherwise spring.mail.port and spring.mail.protocol, which must be smtp for STARTTLS"
        : null;
  }

  private @Nullable String afterReply(FailureReport report, int status) {
    if (report.stage() == Stage.TLS && status == 454) {
      String server =
          "the mail server's TLS configuration, because it offers STARTTLS and then rejects it";
      return login.username() == null && !requiresTls
          ? server
              + ". Until that is fixed, spring.mail.properties.mail.smtp.starttls.enable=false sends the emails unencrypted"
          : server;
    }
    boolean rejectsEhlo =
        greeting == Greeting.RECEIVED && report.stage() == Stage.CONNECT && status >= 500;
    return rejectsEhlo || (ABOUT_EHLO.matcher(report.text()).find() && !concernsDnsRecords(report))
        ? "spring.mail.properties.mail.smtp.localhost, the name in EHLO. It defaults to the domain of email.from; set it to the full host name of Kabar's machine"
        : null;
  }

  static boolean disablesPasswords(FailureReport report) {
    return new Reply(report.describe()).names(Meaning.PASSWORDS_DISABLED);
  }

  private static boolean concernsDnsRecords(FailureReport report) {
    return new Reply(report.describe()).meaning() == Meaning.DOMAIN_AUTHENTICATION;
  }
}
