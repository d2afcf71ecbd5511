package id.kabar.emailstub;

import jakarta.mail.BodyPart;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.subethamail.smtp.DropConnectionException;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.server.SMTPServer;

/**
 * The same inbox and the same faults for emails that come over SMTP, with STARTTLS and any log-in.
 * As a mail server does, it delivers each email that comes; its key is what its Message-ID begins
 * with.
 */
final class SmtpEndpoint implements AutoCloseable {

  private static final int MAX_MESSAGE_BYTES = 5 * 1024 * 1024;
  private static final List<Integer> TEMPORARY = List.of(408, 425, 429);

  private final SMTPServer server;
  private final Inbox inbox;
  private final Faults faults;

  private SmtpEndpoint(int port, String address, Inbox inbox, Faults faults) throws IOException {
    this.inbox = inbox;
    this.faults = faults;
    this.server =
        SMTPServer.port(port)
            .bindAddress(InetAddress.getByName(address))
            .startTlsSocketFactory(Certificate.selfSigned())
            .requireTLS()
            .authenticationHandlerFactory(
                new EasyAuthenticationHandlerFactory((user, password, context) -> {}))
            .maxMessageSize(MAX_MESSAGE_BYTES)
            .messageHandler((context, from, to, data) -> receive(to, data))
            .build();
  }

  static SmtpEndpoint open(int port, String address, Inbox inbox, Faults faults) {
    try {
      SmtpEndpoint endpoint = new SmtpEndpoint(port, address, inbox, faults);
      endpoint.server.start();
      return endpoint;
    } catch (IOException | RuntimeException e) { // the server wraps its socket's error
      throw new EmailStub.CannotStart(
          "cannot listen for SMTP on port %s: %s".formatted(port, e.getMessage()), e);
    }
  }

  private void receive(String to, byte[] data) throws RejectException {
    Optional<Fault> fault = faults.striking(to);
    if (fault.isPresent() && fault.get().preventsDelivery()) {
      reject(fault.get());
    }
    try {
      MimeMessage message =
          new MimeMessage(Session.getInstance(new Properties()), new ByteArrayInputStream(data));
      Email email =
          new Email(
              message.getHeader("From", null),
              to,
              message.getSubject(),
              text(message, "text/plain"),
              text(message, "text/html"),
              null);
      Duration processing = fault.map(Fault::processing).orElse(Duration.ZERO);
      inbox.deliver(key(message), email, Sha256.of(data), processing);
    } catch (MessagingException | IOException e) {
      throw new RejectException(554, "Malformed message");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DropConnectionException(421, "Shutting down");
    }
    if (fault.isPresent() && !fault.get().mode().isOnlySlow()) {
      reject(fault.get());
    }
  }

  private void reject(Fault fault) throws RejectException {
    inbox.countRejection();
    Integer status = fault.status();
    if (fault.mode() != Fault.Mode.STATUS || status == null) {
      throw new DropConnectionException(421, "Injected fault");
    }
    boolean forGood = status >= 400 && status < 500 && !TEMPORARY.contains(status);
    throw new RejectException(forGood ? 554 : 451, fault.description());
  }

  private static @Nullable String key(MimeMessage message) throws MessagingException {
    String id = message.getMessageID();
    return id == null ? null : id.replaceFirst("^<", "").replaceFirst("@.*$", "");
  }

  private static @Nullable String text(Part part, String type)
      throws MessagingException, IOException {
    if (part.isMimeType(type)) {
      return String.valueOf(part.getContent());
    }
    if (part.getContent() instanceof Multipart parts) {
      for (int i = 0; i < parts.getCount(); i++) {
        BodyPart each = parts.getBodyPart(i);
        String found = text(each, type);
        if (found != null) {
          return found;
        }
      }
    }
    return null;
  }

  @Override
  public void close() {
    server.stop();
  }
}
