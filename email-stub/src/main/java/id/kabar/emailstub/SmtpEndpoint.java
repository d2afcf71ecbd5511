package id.kabar.emailstub;

import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.util.SharedByteArrayInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.subethamail.smtp.DropConnectionException;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.server.SMTPServer;

/**
 * The same inbox and the same faults for emails that come over SMTP, with STARTTLS and any log-in.
 * As a mail server does, it delivers each email that comes; its key is its X-Kabar-Event-Id, or
 * else what its Message-ID begins with.
 */
final class SmtpEndpoint implements AutoCloseable {

  private static final List<Integer> TEMPORARY = List.of(408, 425, 429);
  private static final int MAX_DEPTH = 20;

  private final SMTPServer server;
  private final Inbox inbox;
  private final Faults faults;
  private final LargeEmails large;

  private SmtpEndpoint(int port, String address, Inbox inbox, Faults faults, LargeEmails large)
      throws IOException {
    this.inbox = inbox;
    this.faults = faults;
    this.large = large;
    this.server =
        SMTPServer.port(port)
            .bindAddress(InetAddress.getByName(address))
            .startTlsSocketFactory(Certificate.selfSigned())
            .requireTLS()
            .authenticationHandlerFactory(
                new EasyAuthenticationHandlerFactory((user, password, context) -> {}))
            .maxMessageSize(LargeEmails.MAX_BYTES)
            .messageHandlerFactory(
                context -> new Transaction(((org.subethamail.smtp.server.Session) context)::quit))
            .build();
  }

  static SmtpEndpoint open(
      int port, String address, Inbox inbox, Faults faults, LargeEmails large) {
    try {
      SmtpEndpoint endpoint = new SmtpEndpoint(port, address, inbox, faults, large);
      endpoint.server.start();
      return endpoint;
    } catch (IOException | RuntimeException e) { // the server wraps its socket's error
      throw new EmailStub.CannotStart(
          "cannot listen for SMTP on port %s: %s".formatted(port, e.getMessage()), e);
    }
  }

  private void receive(String to, byte[] data, Runnable hangUp) throws RejectException {
    Optional<Fault> fault = faults.striking(to);
    if (fault.isPresent() && fault.get().preventsDelivery()) {
      reject(fault.get());
    }
    try {
      MimeMessage message =
          new MimeMessage(
              Session.getInstance(new Properties()), new SharedByteArrayInputStream(data));
      Duration processing = fault.map(Fault::processing).orElse(Duration.ZERO);
      inbox.deliver(key(message), read(message, to), Sha256.of(data), processing);
    } catch (MessagingException e) {
      throw new RejectException(554, "Malformed message");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DropConnectionException(421, "Shutting down");
    }
    if (fault.isPresent() && !fault.get().mode().isOnlySlow()) {
      if (fault.get().mode() != Fault.Mode.STATUS) {
        hangUp.run(); // a 421 would state that the email was not accepted
      }
      reject(fault.get());
    }
  }

  /** A mail server also delivers a body that it cannot decode. */
  private Email read(MimeMessage message, String to) throws MessagingException {
    String from = message.getHeader("From", null);
    String subject = message.getSubject();
    try {
      List<Part> parts = leaves(message, MAX_DEPTH);
      return new Email(
          from,
          to,
          subject,
          text(parts, "text/plain"),
          text(parts, "text/html"),
          attachments(parts),
          null);
    } catch (MessagingException | IOException e) {
      return new Email(
          from, to, subject, "(the stub cannot decode this body)", null, List.of(), null);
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
    String event = message.getHeader("X-Kabar-Event-Id", null);
    if (event != null && !event.isBlank()) {
      return event.strip();
    }
    String id = message.getMessageID();
    return id == null ? null : id.replaceFirst("^<", "").replaceFirst("@.*$", "");
  }

  /** The parts that have content of their own, in order. */
  private static List<Part> leaves(Part part, int depth) throws MessagingException, IOException {
    if (depth == 0
        || isAttachment(part)
        || !part.isMimeType("multipart/*")
        || !(part.getContent() instanceof Multipart parts)) {
      return List.of(part);
    }
    List<Part> leaves = new ArrayList<>();
    for (int i = 0; i < parts.getCount(); i++) {
      leaves.addAll(leaves(parts.getBodyPart(i), depth - 1));
    }
    return leaves;
  }

  private static boolean isAttachment(Part part) throws MessagingException {
    return Part.ATTACHMENT.equalsIgnoreCase(part.getDisposition())
        || (Part.INLINE.equalsIgnoreCase(part.getDisposition()) && contentId(part) != null);
  }

  private static @Nullable String contentId(Part part) throws MessagingException {
    String[] ids = part.getHeader("Content-ID");
    return ids == null ? null : ids[0].replaceAll("[<>]", "");
  }

  private static @Nullable String text(List<Part> parts, String type)
      throws MessagingException, IOException {
    for (Part part : parts) {
      if (!isAttachment(part) && part.isMimeType(type)) {
        return String.valueOf(part.getContent());
      }
    }
    return null;
  }

  private List<Attachments.Summary> attachments(List<Part> parts)
      throws MessagingException, IOException {
    List<Attachments.Summary> files = new ArrayList<>();
    for (Part part : parts) {
      if (isAttachment(part)) {
        ContentType type = new ContentType(part.getContentType());
        if (type.getParameter("name") != null) {
          type.getParameterList().remove("name");
        }
        String name = Objects.toString(part.getFileName(), "");
        try (InputStream content = part.getInputStream()) {
          files.add(
              inbox
                  .attachments()
                  .add(name, type.toString(), content.readAllBytes(), contentId(part)));
        }
      }
    }
    return files;
  }

  /** One SMTP transaction. A message's size is unknown in advance, so large ones take turns. */
  private final class Transaction implements MessageHandler {

    private final Runnable hangUp;
    private String to = "";

    Transaction(Runnable hangUp) {
      this.hangUp = hangUp;
    }

    @Override
    public void from(String sender) {}

    @Override
    public void recipient(String recipient) {
      to = recipient;
    }

    @Override
    public @Nullable String data(InputStream data) throws RejectException, IOException {
      byte[] start = data.readNBytes(LargeEmails.SMALL_BYTES + 1);
      int size = start.length > LargeEmails.SMALL_BYTES ? LargeEmails.MAX_BYTES : start.length;
      try (LargeEmails.Permit _ = large.admit(size)) {
        byte[] message =
            new SequenceInputStream(new ByteArrayInputStream(start), data).readNBytes(size);
        if (data.transferTo(OutputStream.nullOutputStream()) > 0) {
          throw new RejectException(552, "5.3.4 An email must not exceed 16 MiB");
        }
        receive(to, message, hangUp);
      }
      return null;
    }

    @Override
    public void done() {}
  }

  @Override
  public void close() {
    server.stop();
  }
}
