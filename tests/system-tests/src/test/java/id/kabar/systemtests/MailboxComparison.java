package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.patiently;
import static id.kabar.systemtests.MailerPackages.run;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.ShopDatabase;
import id.kabar.testservers.ExternalProgram;
import id.kabar.testservers.Mailpit;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Django and Symfony send each of their emails directly and through Kabar. The two mailboxes may
 * differ only as docs/reference/mime.md says.
 *
 * @param mailbox the mail server of a stack that sends as shop@toko.example, with {@link #SETTINGS}
 */
record MailboxComparison(Kabar kabar, Mailpit mailbox, Path folder) {

  static final Map<String, String> SETTINGS =
      Map.of("EMAIL_ALLOWEDSENDERS", "billing@toko.example", "EMAIL_SMTP_ENVELOPEONLY", "true");

  private static final List<String> CASES =
      List.of("contact", "billing", "copies", "headers", "invitation", "plain", "signed");
  private static final String VISITOR = "Ani Wijaya <ani@visitor.example>";

  void verify() throws IOException, InterruptedException {
    ShopDatabase shop = ShopDatabase.of(kabar.stack());
    String url =
        shop.url().replace("jdbc:postgresql://", "postgresql://postgres:" + shop.password() + "@");
    Map<String, String> environment = MailerPackages.install(folder).environment(url, folder);
    run(
        Map.of(),
        openssl(),
        "req",
        "-x509",
        "-newkey=rsa:2048",
        "-nodes",
        "-subj=/CN=Toko Sari",
        "-keyout=" + folder.resolve("key.pem"),
        "-out=" + folder.resolve("certificate.pem"));

    try (Mailpit direct = new Mailpit(folder)) {
      String port = Integer.toString(direct.smtpPort());
      run(
          environment,
          MailingShop.python(),
          MailingShop.PYTHON.resolve("both_ways.py").toString(),
          port);
      run(
          environment,
          MailingShop.php(),
          MailingShop.PHP.resolve("both-ways.php").toString(),
          port);
      patiently("no row waits").until(() -> !shop.hasWaitingRows());
      for (String framework : List.of("django", "symfony")) {
        for (String name : CASES) {
          compare(direct, framework + "-" + name + "@" + Shop.CUSTOMERS);
        }
      }
    }
  }

  private void compare(Mailpit direct, String to) throws IOException, InterruptedException {
    JsonNode original = direct.messagesTo(to).getFirst();
    List<String> recipients =
        Stream.of("To", "Cc", "Bcc")
            .flatMap(it -> original.path(it).findValuesAsString("Address").stream())
            .toList();
    List<String> copies =
        patiently("each recipient has the email to " + to)
            .until(() -> mailbox.messagesTo(to), all -> all.size() >= recipients.size())
            .stream()
            .map(it -> source(mailbox, it))
            .toList();
    assertThat(copies)
        .map(copy -> copy.replaceFirst("(?s).*?\\sfor <(.*?)>.*", "$1"))
        .as("the envelope recipients")
        .containsExactlyInAnyOrderElementsOf(recipients);

    String expected = asSubmitted(source(direct, original));
    if (to.startsWith("symfony")) { // its SMTP client appends an empty line to the message
      expected = expected.replaceFirst("\r\n\\z", "");
    }
    if (to.contains("contact")) {
      expected =
          expected
              .replace("From: " + VISITOR, "From: Ani Wijaya <shop@toko.example>")
              .replaceFirst("\r\n\r\n", "\r\nReply-To: " + VISITOR + "$0");
    }
    for (String copy : copies) {
      assertThat(copy.lines().filter(line -> line.startsWith("X-Kabar-")))
          .map(line -> line.substring(0, line.indexOf(':')))
          .containsExactly("X-Kabar-Event-Id", "X-Kabar-Envelope-To");
      assertThat(asSubmitted(copy)).as(to).isEqualTo(expected);
    }
    if (to.contains("signed")) {
      Path file = Files.writeString(folder.resolve("signed.eml"), copies.getFirst(), ISO_8859_1);
      run(
          Map.of(),
          openssl(),
          "smime",
          "-verify",
          "-in=" + file,
          "-CAfile=" + folder.resolve("certificate.pem"));
    }
  }

  /** Removes the headers that Mailpit prepends, and the X-Kabar-* headers of either side. */
  private static String asSubmitted(String source) {
    return source
        .replaceFirst("\\A((Bcc:|Return-Path:|Received:|[ \t]).*\r\n)+", "")
        .replaceAll("(?m)^X-Kabar-.*\r\n", "");
  }

  /** Returns one character per byte. */
  private static String source(Mailpit server, JsonNode message) {
    String path = "/api/v1/message/" + message.required("ID").asString() + "/raw";
    try (InputStream bytes = server.api().service().resolve(path).toURL().openStream()) {
      return new String(bytes.readAllBytes(), ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String openssl() {
    return ExternalProgram.require("openssl").toString();
  }
}
