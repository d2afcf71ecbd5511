package id.kabar.notification.provider.smtp;

import static id.kabar.notification.provider.smtp.GivenSmtp.failureOf;
import static id.kabar.notification.provider.smtp.GivenSmtp.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;

import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import id.kabar.testservers.ScriptedSmtp;
import jakarta.mail.internet.InternetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The envelope names the customer's mailbox, or nothing is sent. */
class SmtpAddressesTest {

  private static final String OFFERS_UTF8 = "250-hello\r\n250 SMTPUTF8";

  /** The characters that order-service rejects before the @; it accepts all others. */
  private static final Pattern REJECTED_BY_API =
      Pattern.compile("[\\p{Z}\\p{C}@,;:<>()\\[\\]\\\\\"]");

  @RegisterExtension final GivenSmtp given = new GivenSmtp();
  @AutoClose final ScriptedSmtp server = new ScriptedSmtp();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void everyAddressReachesItsMailboxOrNone(boolean offersUtf8) {
    server.to("EHLO", offersUtf8 ? OFFERS_UTF8 : "250 hello");
    EmailProvider provider = given.provider(server.port());
    var random = new Random(6531);
    List<String> expected = new ArrayList<>();

    for (int i = 0; i < 400; i++) {
      String address = localPart(random) + "@example.com";
      boolean ascii = address.matches("\\p{ASCII}+");
      if (ascii || offersUtf8) {
        send(provider, address);
        expected.add("MAIL FROM:<no-reply@toko.example>" + (ascii ? "" : " SMTPUTF8"));
        expected.add("RCPT TO:<" + address + ">");
        expected.add("To: " + address);
      } else {
        FailureReport report = failureOf(provider, address);
        assertThat(report.stage()).isEqualTo(Stage.PREPARE);
        assertThat(report.text()).contains("does not support SMTPUTF8");
      }
    }

    assertThat(server.lines())
        .filteredOn(line -> line.matches("(MAIL|RCPT|To:) .*"))
        .isNotEmpty()
        .containsExactlyElementsOf(expected);
  }

  @Test
  void serverWithoutUtf8CausesNoLogLine() {
    Logger library = Logger.getLogger(SmtpConnection.class.getPackageName());
    Handler handler = mock();
    Level level = library.getLevel();
    library.setLevel(Level.INFO);
    library.addHandler(handler);
    try {
      send(given.provider(server.to("EHLO", "250 hello").port()), "ani@example.com");
    } finally {
      library.removeHandler(handler);
      library.setLevel(level);
    }

    verifyNoInteractions(handler);
  }

  @ParameterizedTest
  @CsvSource({
    "kovač@example.com, kovač@example.com",
    "ani@bücher.example, ani@xn--bcher-kva.example",
    "ani@straße.example, ani@straße.example",
    "ani.@example.com, \"ani.\"@example.com",
    "=?utf-8?q?budi?=@example.com, =?utf-8?q?budi?=@example.com"
  })
  void spellsTheAddressForTheEnvelope(String address, String envelope) {
    send(given.provider(server.to("EHLO", OFFERS_UTF8).port()), address);

    assertThat(server.lines()).contains("RCPT TO:<" + envelope + ">");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a@example.com,b@example.com",
        "a@example.com>\r\nRSET",
        "a(b)@example.com",
        "budi"
      })
  void sendsNothingToAMalformedAddress(String address) {
    assertThat(failureOf(given.provider(server.port()), address).stage()).isEqualTo(Stage.PREPARE);
    assertThat(server.connections()).isZero();
  }

  @Test
  void anInternationalSenderWithoutSmtpUtf8ConcernsTheAccount() {
    EmailProvider provider = given.provider(server.port());
    var email = new Email("café@toko.example", "budi@example.com", "Paid", "text", "html");

    var thrown =
        catchThrowableOfType(EmailNotSent.class, () -> provider.send(UUID.randomUUID(), email));

    assertThat(thrown.report().hint()).isEqualTo(FailureKind.ACCOUNT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Café Müller", "Toko Sari, Inc.", "Sari's \"Best\" (ID)", "東京, 店"})
  void encodesDisplayNames(String name) throws Exception {
    String mailbox = name + " <a@toko.example>";
    var email =
        new Email(
            mailbox,
            "budi@example.com",
            "Paid\r\nBcc: b",
            "✓",
            "✓",
            mailbox,
            Map.of("Auto-Submitted", "auto-generated"));

    given.provider(server.port()).send(UUID.randomUUID(), email);

    assertThat(server.lines())
        .allMatch(line -> line.matches("\\p{ASCII}*"))
        .contains("Auto-Submitted: auto-generated", "Subject: Paid Bcc: b");
    for (String header : List.of("From: ", "Reply-To: ")) {
      String line =
          server.lines().stream().filter(each -> each.startsWith(header)).findFirst().orElseThrow();
      assertThat(new InternetAddress(line.substring(header.length()), true).getPersonal())
          .isEqualTo(name);
    }
  }

  private static String localPart(Random random) {
    int bound = List.of(0x80, 0x250, 0x3000, 0x20000).get(random.nextInt(4));
    int length = random.nextInt(1, 15);
    String name =
        random
            .ints(0, bound)
            .mapToObj(Character::toString)
            .filter(REJECTED_BY_API.asPredicate().negate())
            .limit(length)
            .collect(Collectors.joining());
    boolean quoted =
        name.startsWith(".")
            || name.endsWith(".")
            || name.contains("..")
            || random.nextInt(10) == 0;
    return quoted ? '"' + name + '"' : name;
  }
}
