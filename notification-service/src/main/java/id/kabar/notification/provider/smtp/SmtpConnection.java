package id.kabar.notification.provider.smtp;

import jakarta.mail.Address;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.URLName;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** A connection to an SMTP server that knows how far its latest email has come. */
final class SmtpConnection extends SMTPTransport {

  private static final Duration OLD = Duration.ofSeconds(30);

  private volatile boolean atItsEnd;
  private volatile long usedAt;

  SmtpConnection(Session session, String protocol) {
    super(session, new URLName(protocol, null, -1, null, null, null), protocol, isTls(protocol));
  }

  private static boolean isTls(String protocol) {
    return protocol.equals("smtps");
  }

  void used() {
    usedAt = System.nanoTime();
  }

  boolean isOld() {
    return System.nanoTime() - usedAt > OLD.toNanos();
  }

  /** Whether the server may have the latest email, should it not have said so. */
  boolean mayHaveIt() {
    return atItsEnd;
  }

  @Override
  public synchronized void sendMessage(Message message, Address[] to) throws MessagingException {
    atItsEnd = false;
    super.sendMessage(message, to);
  }

  @Override
  protected void finishData() throws IOException, MessagingException {
    atItsEnd = true;
    super.finishData();
  }

  /** In chunks the last one is the end. */
  @Override
  protected OutputStream bdat() throws MessagingException {
    atItsEnd = true;
    return super.bdat();
  }

  void abandon() {
    try {
      close();
    } catch (MessagingException e) {
      // it is gone, which is what was wanted
    }
  }
}
