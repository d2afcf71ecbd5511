package id.kabar.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.springframework.transaction.support.TransactionSynchronizationManager.registerSynchronization;
import static org.springframework.util.StringUtils.hasText;

import jakarta.mail.Address;
import jakarta.mail.MessagingException;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.mail.MailSendException;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSenderImpl;

/**
 * Writes emails to the outbox. It keeps the settings of the sender that it replaces, whose mail
 * server takes an email that is too large, and all emails in direct mode. It is not final, so that
 * Spring can proxy it.
 */
class KabarMailSender extends JavaMailSenderImpl {

  private interface Conversion<T> {
    OutgoingEmail apply(T message) throws MessagingException;
  }

  private static final Log log = LogFactory.getLog(KabarMailSender.class);
  private static final int MAX_BYTES = 7 * 1024 * 1024;
  private static final int MAX_BYTES_WITH_CRLF = 8 * 1024 * 1024;
  private static final int MAX_HEADER_BYTES = 256 * 1024;
  private static final String TOO_LARGE =
      "Kabar cannot take this email: it exceeds 7 MiB, or its headers 256 KiB.";
  private static final String DIRECT_WITHOUT_SERVER =
      "kabar.mail.direct needs a mail server. Set spring.mail.host.";
  private static final Pattern BINARY_PART =
      Pattern.compile("(?im)^Content-Transfer-Encoding\\s*:\\s*\"?binary");

  // Beans are resolved on use, so that a sender does not come to depend on the database's beans.
  private final BeanFactory beans;
  private final boolean direct;
  private final ThrottledWarning sendFailures = new ThrottledWarning();

  KabarMailSender(JavaMailSenderImpl replaced, BeanFactory beans, boolean direct) {
    this.beans = beans;
    this.direct = direct;
    BeanUtils.copyProperties(replaced, this, "session");
    setSession(replaced.getSession()); // last, because setting the properties discards the session
  }

  @Override
  public void send(SimpleMailMessage... messages) {
    sendEach(messages, simple -> OutgoingEmail.of(simple, createMimeMessage()));
  }

  @Override
  public void send(MimeMessage... messages) {
    sendEach(messages, OutgoingEmail::of);
  }

  private <T> void sendEach(T[] messages, Conversion<T> conversion) {
    boolean inTransaction = direct ? phases().isOpen() : outbox().joinsTransaction();
    if (!inTransaction && messages.length > 0) {
      beans.getBean(UnprotectedSends.class).report();
    }
    Map<Object, Exception> failures = new LinkedHashMap<>();
    for (T message : messages) {
      try {
        sendOne(conversion.apply(message));
      } catch (MessagingException | IOException | SQLException | RuntimeException failure) {
        // An @Async method's future may never be read.
        sendFailures.report(failure, () -> log.warn("Failed to send an email: " + failure));
        failures.put(message, failure);
      }
    }
    if (!failures.isEmpty()) {
      throw new MailSendException(failures);
    }
  }

  private void sendOne(OutgoingEmail email) throws MessagingException, IOException, SQLException {
    if (email.recipients().isEmpty()) {
      throw new MessagingException("The email has no recipient.");
    }
    byte[] mime = email.toBytes();
    if (direct) {
      requireMailServer(DIRECT_WITHOUT_SERVER);
    } else if (fits(mime)) {
      outbox().add(beans.getBean(Payloads.class).of(email, mime));
      return;
    } else {
      requireMailServer(TOO_LARGE + " Set spring.mail.host as a fallback.");
      log.warn(TOO_LARGE + " Using the fallback mail server.");
    }
    if (BINARY_PART.matcher(new String(mime, ISO_8859_1)).find()) {
      log.warn("SMTP's line ends can damage a part in the transfer encoding binary. Use Base64.");
    }
    if (phases().isCommitPending()) {
      registerSynchronization(new DeferredSend(() -> sendDirectly(mime, email.recipients())));
    } else {
      sendDirectly(mime, email.recipients());
    }
  }

  /** Applies order-service's limits, because it would reject the row after the commit. */
  private static boolean fits(byte[] mime) {
    if (mime.length > MAX_BYTES) {
      return false;
    }
    String withCrlf = new String(mime, ISO_8859_1).replaceAll("\r\n?|\n", "\r\n");
    return withCrlf.length() + 2 <= MAX_BYTES_WITH_CRLF
        && withCrlf.indexOf("\r\n\r\n") + 2 <= MAX_HEADER_BYTES;
  }

  private Outbox outbox() {
    return beans.getBean(Outbox.class);
  }

  private TransactionPhases phases() {
    return beans.getBean(TransactionPhases.class);
  }

  private void requireMailServer(String message) throws MessagingException {
    if (!hasText(getHost())
        && Stream.of("mail.host", "mail.smtp.host", "mail.smtps.host")
            .noneMatch(name -> hasText(getSession().getProperty(name)))) {
      throw new MessagingException(message);
    }
  }

  private void sendDirectly(byte[] mime, List<String> recipients) throws MessagingException {
    Set<Address> envelope = new LinkedHashSet<>();
    for (String recipient : recipients) {
      if (OutgoingEmail.isWellFormed(recipient)) {
        envelope.add(new InternetAddress(recipient));
      } else {
        log.warn("Omitting a recipient whose address is malformed.");
      }
    }
    try (Transport transport = connectTransport()) {
      transport.sendMessage(
          createMimeMessage(new ByteArrayInputStream(mime)), envelope.toArray(Address[]::new));
    }
  }

  /** Checks the table instead of the mail server, for Actuator and spring.mail.test-connection. */
  @Override
  public void testConnection() throws MessagingException {
    if (direct) {
      requireMailServer(DIRECT_WITHOUT_SERVER);
      super.testConnection();
      return;
    }
    try {
      outbox().checkTable();
    } catch (DataAccessException failure) {
      throw new MessagingException("Failed to read the table kabar_outbox", failure);
    }
  }
}
