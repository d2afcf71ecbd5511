package id.kabar.spring;

import jakarta.mail.Header;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.MimeMailMessage;

/** An email and its envelope. Invalid addresses are kept, so that Kabar reports their rows. */
record OutgoingEmail(MimeMessage message, List<String> recipients) {

  static OutgoingEmail of(MimeMessage message) throws MessagingException {
    return new OutgoingEmail(message, recipientsOf(message));
  }

  /** Converts as Spring does, except that a malformed address does not throw. */
  static OutgoingEmail of(SimpleMailMessage simple, MimeMessage message) throws MessagingException {
    List<String> malformed = new ArrayList<>();
    var valid = new SimpleMailMessage(simple);
    valid.setTo(wellFormed(simple.getTo(), malformed));
    valid.setCc(wellFormed(simple.getCc(), malformed));
    valid.setBcc(wellFormed(simple.getBcc(), malformed));
    valid.setFrom(wellFormedOrAsText("From", simple.getFrom(), message));
    valid.setReplyTo(wellFormedOrAsText("Reply-To", simple.getReplyTo(), message));
    valid.setText(Objects.toString(simple.getText(), ""));
    valid.copyTo(new MimeMailMessage(message));
    return new OutgoingEmail(
        message, Stream.concat(recipientsOf(message).stream(), malformed.stream()).toList());
  }

  private static String[] wellFormed(String @Nullable [] addresses, List<String> malformed) {
    List<String> valid = new ArrayList<>();
    for (String address : addresses == null ? new String[0] : addresses) {
      String text = Objects.toString(address, "");
      (isWellFormed(text) ? valid : malformed).add(text);
    }
    return valid.toArray(String[]::new);
  }

  /** Writes a malformed sender to its header, where Kabar repairs or replaces it. */
  private static @Nullable String wellFormedOrAsText(
      String header, @Nullable String address, MimeMessage message) throws MessagingException {
    if (address == null || isWellFormed(address)) {
      return address;
    }
    message.setHeader(header, address.replaceAll("[^ -~]", " "));
    return null;
  }

  static boolean isWellFormed(String address) {
    try {
      return InternetAddress.parse(address).length == 1;
    } catch (AddressException malformed) {
      return false;
    }
  }

  private static List<String> recipientsOf(MimeMessage message) throws MessagingException {
    List<String> recipients = new ArrayList<>();
    for (var header :
        Collections.list(message.getMatchingHeaders(new String[] {"To", "Cc", "Bcc"}))) {
      try {
        for (var entry : InternetAddress.parseHeader(header.getValue(), true)) {
          for (var address : entry.isGroup() ? List.of(entry.getGroup(true)) : List.of(entry)) {
            recipients.add(address.getAddress());
          }
        }
      } catch (AddressException malformed) {
        recipients.add(header.getValue());
      }
    }
    return recipients;
  }

  /** Returns what Spring would transmit, without Kabar's headers. The message keeps those. */
  byte[] toBytes() throws MessagingException, IOException {
    if (message.getSentDate() == null) {
      message.setSentDate(Date.from(Instant.now()));
    }
    String id = message.getMessageID();
    message.saveChanges();
    if (id != null) {
      message.setHeader("Message-ID", id);
    }
    String[] omitted =
        Collections.list(message.getAllHeaders()).stream()
            .map(Header::getName)
            .filter(name -> name.matches("(?i)Bcc|Resent-Bcc|Content-Length|X-Kabar-.*"))
            .toArray(String[]::new);
    var bytes = new ByteArrayOutputStream();
    message.writeTo(bytes, omitted);
    return bytes.toByteArray();
  }
}
