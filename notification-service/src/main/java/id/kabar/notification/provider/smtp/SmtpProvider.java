package id.kabar.notification.provider.smtp;

import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailNotSent.Failure;
import id.kabar.notification.provider.EmailNotSent.Failure.Kind;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.settings.EmailSettings;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.time.Clock;
import java.time.Duration;
import java.util.Date;
import java.util.Deque;
import java.util.Objects;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.annotation.Lazy;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.stereotype.Component;

/**
 * Any SMTP server, by the settings {@code spring.mail}. A connection serves many emails. A server
 * knows no keys, as a rule: what counts is whether it may have got an email's last byte.
 */
@Component("smtp")
@Lazy
final class SmtpProvider implements EmailProvider, DisposableBean {

  /** The server's reply when it closes the connection, whatever it was asked. */
  private static final int CLOSING = 421;

  private static final String SETTINGS =
      "spring.mail.host, spring.mail.username, spring.mail.password and email.from";

  private final JavaMailSenderImpl server;
  private final Session session;
  private final EmailSettings settings;
  private final Clock clock;
  private final Deque<SmtpConnection> idle = new ConcurrentLinkedDeque<>();

  SmtpProvider(ObjectProvider<JavaMailSenderImpl> server, EmailSettings settings, Clock clock) {
    JavaMailSenderImpl configured = server.getIfAvailable();
    if (configured == null) {
      throw new InvalidConfigurationPropertyValueException(
          "spring.mail.host", "", "With email.provider=smtp it says which server takes emails.");
    }
    this.server = configured;
    this.settings = settings;
    this.clock = clock;
    limitWaits(configured.getJavaMailProperties());
    this.session = configured.getSession();
  }

  private String protocol() {
    return Objects.requireNonNullElse(server.getProtocol(), JavaMailSenderImpl.DEFAULT_PROTOCOL);
  }

  /**
   * By default Jakarta Mail waits for ever. Whatever the shop sets, a call ends at its deadline.
   */
  private void limitWaits(Properties properties) {
    String protocol = "mail." + protocol() + ".";
    String deadline = Long.toString(settings.deadline().toMillis());
    properties.putIfAbsent(
        protocol + "connectiontimeout", Long.toString(settings.connectTimeout().toMillis()));
    properties.putIfAbsent(protocol + "timeout", deadline);
    properties.putIfAbsent(protocol + "writetimeout", deadline);
    properties.setProperty(protocol + "quitwait", "false");
  }

  @Override
  public String send(UUID key, Email email) {
    MimeMessage message = message(key, email);
    SmtpConnection connection = idle.pollFirst();
    if (connection == null || !connection.isConnected()) {
      connection = connect();
    }
    try {
      connection.sendMessage(message, message.getAllRecipients());
      keep(connection);
      return message.getMessageID();
    } catch (MessagingException e) {
      Failure failure = failure(e, connection.mayHaveIt());
      if (failure.status() == null) {
        connection.abandon();
      } else {
        keep(connection);
      }
      throw new EmailNotSent(failure);
    }
  }

  /** Those that were not needed for a while are closed. */
  private void keep(SmtpConnection connection) {
    connection.used();
    idle.addFirst(connection);
    SmtpConnection last = idle.peekLast();
    if (last != null && last.isOld() && idle.remove(last)) {
      last.abandon();
    }
  }

  private SmtpConnection connect() {
    SmtpConnection connection = new SmtpConnection(session, protocol());
    try {
      connection.connect(
          server.getHost(), server.getPort(), server.getUsername(), server.getPassword());
      return connection;
    } catch (AuthenticationFailedException e) {
      connection.abandon();
      throw new EmailNotSent(
          Failure.answered(Kind.CREDENTIALS_REFUSED, 535, null).toMendBy(SETTINGS));
    } catch (MessagingException e) {
      connection.abandon();
      throw new EmailNotSent(Failure.noAnswer("cannot be connected to (" + cause(e) + ")", false));
    }
  }

  private Failure failure(MessagingException thrown, boolean mayHaveIt) {
    for (Exception e = thrown; e instanceof MessagingException next; e = next.getNextException()) {
      if (e instanceof SMTPAddressFailedException customer) {
        return replied(customer.getReturnCode(), false);
      }
      if (e instanceof SMTPSendFailedException refused && refused.getReturnCode() > 0) {
        boolean sender = String.valueOf(refused.getCommand()).startsWith("MAIL");
        return replied(refused.getReturnCode(), sender);
      }
    }
    return Failure.noAnswer("connection lost (" + cause(thrown) + ")", mayHaveIt);
  }

  /**
   * The server's last word on an email; some of them are on all emails.
   *
   * @param sender whether it is about the sender
   */
  private static Failure replied(int status, boolean sender) {
    boolean login = status == 530 || status == 534 || status == 535 || status == 538;
    if (login || (sender && status >= 500)) {
      return Failure.answered(Kind.CREDENTIALS_REFUSED, status, null).toMendBy(SETTINGS);
    }
    if (status == CLOSING) {
      return Failure.answered(Kind.UNAVAILABLE, status, null);
    }
    return Failure.answered(status >= 500 ? Kind.REJECTED : Kind.DEFERRED, status, null);
  }

  private static String cause(MessagingException e) {
    Exception cause = e.getNextException();
    return (cause == null ? e : cause).getClass().getSimpleName();
  }

  private MimeMessage message(UUID key, Email email) {
    try {
      MimeMessage message = new Keyed(session, key, domain(email.from()));
      message.setFrom(new InternetAddress(email.from(), true));
      message.setRecipient(RecipientType.TO, new InternetAddress(email.to(), false));
      message.setSubject(email.subject(), "UTF-8");
      message.setSentDate(Date.from(clock.instant()));
      String header = settings.smtp().keyHeader();
      if (header != null) {
        message.setHeader(header, key.toString());
      }
      MimeMultipart parts = new MimeMultipart("alternative", part(email.text(), "plain"));
      parts.addBodyPart(part(email.html(), "html"));
      message.setContent(parts);
      message.saveChanges();
      return message;
    } catch (MessagingException e) {
      throw new EmailNotSent(
          new Failure(Kind.REJECTED, "no email can be made of it", null, false, Duration.ZERO));
    }
  }

  private static MimeBodyPart part(String text, String subtype) throws MessagingException {
    MimeBodyPart part = new MimeBodyPart();
    part.setText(text, "UTF-8", subtype);
    return part;
  }

  private static String domain(String address) {
    return address.substring(address.lastIndexOf('@') + 1).replaceAll("[>\\s]", "");
  }

  @Override
  public void destroy() {
    for (SmtpConnection each = idle.poll(); each != null; each = idle.poll()) {
      each.abandon();
    }
  }

  /** Has the same Message-ID at each attempt, so that at least people can tell a second one. */
  private static final class Keyed extends MimeMessage {

    private final String id;

    Keyed(Session session, UUID key, String domain) {
      super(session);
      this.id = "<" + key + "@" + domain + ">";
    }

    @Override
    protected void updateMessageID() throws MessagingException {
      setHeader("Message-ID", id);
    }
  }
}
