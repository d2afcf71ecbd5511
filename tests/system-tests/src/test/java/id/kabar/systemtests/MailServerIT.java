package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.Browser;
import id.kabar.testservers.OnlyInProof;
import id.kabar.testservers.Postfix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.openqa.selenium.Keys;

/** The whole stack sends through a real Postfix, with only server, login and sender set. */
@Tag("slow")
@TestMethodOrder(OrderAnnotation.class)
@OnlyInProof(
    name = "scenarios",
    coveredBy = {"PostfixIT", "PostfixRejectionsIT", "OrderPageIT"})
class MailServerIT {

  /** Seconds that Postfix takes per email. Set it to measure how well its connections are used. */
  private static final int DELAY = Integer.getInteger("kabar.postfix.delay", 0);

  /** saaa and michaB are where the first two arrive if characters are cut to one byte. */
  private static final List<String> CUSTOMERS =
      Stream.concat(
              Stream.of("saša", "michał", "saaa", "michaB", "kovač", "用户", "δοκιμή", "o'neil+shop")
                  .map(name -> name + "@" + Shop.CUSTOMERS),
              Stream.concat(
                  Stream.of("ani@bücher.example"),
                  IntStream.range(0, 291).mapToObj(i -> "customer" + i + "@" + Shop.CUSTOMERS)))
          .toList();

  private static final String CORRECTED = "siti.rahayu@" + Shop.CUSTOMERS;
  private static final String SUPPORT_PASSWORD = "support-test-password";

  @AutoClose private static Postfix postfix;
  @AutoClose private static Kabar kabar;

  @BeforeAll
  static void startStack() throws IOException {
    postfix =
        Postfix.start(
            Stream.concat(mailboxes().stream(), Stream.of(CORRECTED)).toList(),
            DELAY > 0 ? "smtpd_end_of_data_restrictions = sleep " + DELAY : "");
    kabar = start(postfix);
  }

  @Test
  @Order(1) // it counts everything that Postfix has delivered
  void everyMailboxGetsOneEmailAlthoughTheSenderIsDeniedForAWhile() throws IOException {
    postfix.allowSender(false);
    Map<String, String> orders = new LinkedHashMap<>();
    CUSTOMERS.forEach(customer -> orders.put(mailboxOf(customer), buy(kabar, customer)));

    ServiceClient service = kabar.management(NOTIFICATION);
    eventually().until(() -> service.get("/provider").path("waiting").asInt() == CUSTOMERS.size());
    eventually()
        .until(
            () -> service.call("GET", "/actuator/health", null).text(),
            health -> health.contains("553 5.7.1") && health.contains("email.from"));
    assertThat(delivered(postfix)).isZero();

    postfix.allowSender(true);
    awaitAllAndPrintRate(postfix);
    kabar.awaitConsumed();

    for (String mailbox : mailboxes()) {
      assertThat(postfix.emailsOf(mailbox))
          .as(mailbox)
          .singleElement()
          .asString()
          .contains("\nTo: " + mailbox + "\n", "\nFrom: =?UTF-8?B?Q2Fmw6kgTcO8bGxlcg==?= <")
          .contains("Message-ID: <" + kabar.databases().eventOf(orders.get(mailbox)).orElseThrow());
    }
    assertThat(service.get("/dead-letters").required("letters")).isEmpty();
    assertThat(new Logs(kabar.stack().home()).linesWith(Shop.CUSTOMERS)).isEmpty();
  }

  @Test
  void supportCorrectsAnAddressOnceAndAllEmailsOfTheOrderArriveThere() throws IOException {
    String mistyped = "siti.rahyu@" + Shop.CUSTOMERS;
    report("/payments", Map.of("customerEmail", mistyped, "totalAmount", 5_000));
    report("/shipments", Map.of("reference", "P-1", "trackingNumber", "FIRST-PARCEL"));
    try (Browser browser = Browser.start()) {
      browser.open(kabar.stack().management(NOTIFICATION) + "/", "helpdesk", SUPPORT_PASSWORD);
      browser.click("#tab-attention");
      browser.find("#rows tr:nth-child(2):last-child");
      browser.shows("#rows tr", "<b>1042");
      browser.click("#rows a");
      browser.shows("#emails > :nth-child(1)", "This address does not exist");
      browser.shows("#emails > :nth-child(2)", "This address does not exist");

      browser.click("#emails .main");
      browser.find("#act-to").sendKeys(CORRECTED, Keys.ENTER);
      eventually().until(() -> postfix.emailsOf(CORRECTED).size() >= 2);
      report("/shipments", Map.of("reference", "P-2", "trackingNumber", "NEXT-PARCEL"));

      eventually().until(() -> browser.all("#emails > [data-tone=good]").size() == 3);
      assertThat(browser.isVisible("#emails .main")).isFalse();
      browser.assertAccessible("corrected-order");
      browser.click("#back");
      browser.shows("#empty", "No email needs attention.");
      assertThat(browser.errors()).isEmpty();
    }
    kabar.awaitConsumed();
    assertThat(eventually().until(() -> postfix.emailsOf(CORRECTED), all -> all.size() >= 3))
        .satisfiesExactlyInAnyOrder(
            receipt -> assertThat(receipt).containsPattern("\nSubject: .*(?i:receipt|payment)"),
            first -> assertThat(first).contains("FIRST-PARCEL"),
            next -> assertThat(next).contains("NEXT-PARCEL"));
    assertThat(new Logs(kabar.stack().home()).linesWith(Shop.CUSTOMERS)).isEmpty();
  }

  /** The order number contains markup, which the page must show as text. */
  private static void report(String path, Map<String, Object> fields) {
    Map<String, Object> body = new LinkedHashMap<>(fields);
    body.put("orderNumber", "<b>1042");
    kabar.shop().orders().call("POST", path, body).expect(201);
  }

  private static List<String> mailboxes() {
    return CUSTOMERS.stream().map(MailServerIT::mailboxOf).toList();
  }

  /** The values are quoted, padded and blank as in an env file. */
  private static Kabar start(Postfix postfix) throws IOException {
    Path home = Path.of("target", "stack-postfix").toAbsolutePath();
    Path sender =
        Files.writeString(
            Files.createDirectories(home.getParent()).resolve("sender.properties"),
            "email.from='Café Müller <" + Postfix.SENDER + ">'\r\n");
    LocalStack stack =
        LocalStack.onFreePorts(home)
            .withOneRelay()
            .withEach(
                Service.NOTIFICATION_SERVICE,
                _ ->
                    Map.of(
                        "SPRING_CONFIG_IMPORT",
                        "file:" + sender,
                        "EMAIL_PROVIDER",
                        "smtp",
                        "EMAIL_SMTP_KEY_HEADER",
                        "",
                        "SPRING_MAIL_HOST",
                        "localhost ",
                        "SPRING_MAIL_PORT",
                        postfix.port() + "  # submission",
                        "SPRING_MAIL_USERNAME",
                        Postfix.USERNAME,
                        "SPRING_MAIL_PASSWORD",
                        '"' + Postfix.PASSWORD + '"',
                        "OPERATOR_USERS_HELPDESK_PASSWORD",
                        SUPPORT_PASSWORD,
                        "OPERATOR_USERS_HELPDESK_ROLE",
                        "support"));
    try {
      stack.wipe();
      stack.start();
      return new Kabar(stack);
    } catch (RuntimeException e) {
      stack.close();
      throw e;
    }
  }

  private static String buy(Kabar kabar, String customer) {
    var placed =
        kabar
            .shop()
            .orders()
            .call("POST", "/orders", Map.of("customerEmail", customer, "totalAmount", 100));
    String order = placed.expect(201).json().required("id").asString();
    kabar.shop().pay(new Shop.Purchase(order, customer, 100));
    return order;
  }

  private static void awaitAllAndPrintRate(Postfix postfix) {
    long before = eventually().until(() -> delivered(postfix), count -> count > 0);
    long started = System.nanoTime();
    long after = eventually().until(() -> delivered(postfix), count -> count >= CUSTOMERS.size());
    System.out.printf(
        Locale.ROOT,
        "Postfix delivered %d emails in %.1f s%n",
        after - before,
        (System.nanoTime() - started) / 1e9);
  }

  private static long delivered(Postfix postfix) throws IOException {
    return postfix.log().lines().filter(line -> line.contains("status=sent")).count();
  }

  private static String mailboxOf(String customer) {
    return customer.replace("bücher", "xn--bcher-kva");
  }

  private static ConditionFactory eventually() {
    return await().atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofMillis(250));
  }
}
