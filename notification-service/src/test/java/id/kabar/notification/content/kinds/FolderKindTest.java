package id.kabar.notification.content.kinds;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.compose.GivenContent;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.EventJson;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.store.FailureReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.json.JsonMapper;

/** Kinds that are only a folder, and fixed attachments. In the JSON, ' stands for ". */
class FolderKindTest {

  private static final String ORDER =
      "'orderId': '01939c5a-7a3e-7c11-8a52-3f1d2b6c9e02', 'orderNumber': 'A-1',"
          + " 'customerName': 'Sari', 'totalAmount': 2400, 'currency': 'EUR'";

  @TempDir Path folder;

  @Test
  void standaloneEmailShowsItsTextInTheLayoutWithoutAnOrder() throws IOException {
    writeKind(
        "en/low-stock",
        "Low: {{data.name}}",
        "{{>greeting}}{{kind}} {{key}}\n{{data.name}} {{data.link}}\n{{>items}}{{>totals}}{{>footer}}");
    String name = "<b>Tea</b>\\r\\nsee https://a.example";

    Email email =
        email(
            loadWithReceipt("shop.name", "Toko", "shop.support-email", "help@toko.example"),
            "low-stock",
            data("'name': '" + name + "', 'link': 'https://toko.example/?a=1&b=2'"));

    assertThat(email.subject()).isEqualTo("Low: <b>Tea</b> see https://a.example");
    assertThat(email.text()).startsWith("low-stock k-1\n<b>Tea").endsWith("example\nToko\n");
    assertThat(email.html())
        .contains("low-stock k-1<br>\n&lt;b&gt;Tea&lt;/b&gt;<br>\nsee https://a.example ")
        .contains("<a href=\"https://toko.example/?a=1&amp;b=2\"")
        .containsOnlyOnce("Questions?")
        .doesNotContain("<b>", "Total", "Dear", "placed an order");
  }

  @Test
  void greetsTheCustomerOnceAndNoOtherRecipient() throws IOException {
    writeKind("en/ready", "{{orderNumber}}", "{{>greeting}}{{>totals}}");
    GivenContent content = loadWithReceipt();

    assertThat(email(content, "ready", ORDER).html())
        .containsOnlyOnce("Dear Sari")
        .contains("Total: €24.00", "placed an order");
    assertThat(email(content, "ready", ORDER + ", 'otherRecipient': true").html())
        .doesNotContain("Dear", "placed an order");
  }

  @Test
  void linksOnlyTheTemplatesOwnUrlsAndFieldsThatAreNamedAsLinks() throws IOException {
    writeKind(
        "en/ready",
        "Ready",
        """
        {{>greeting}}{{data.note}} {{{data.note}}} {{#data.note}}{{.}}{{/data.note}}
        https://own.example/{{data.note}}
        {{data.payURL}}
        {{#data.map_link}}{{.}}{{/data.map_link}} {{data.badUrl}}
        """);
    String fields =
        data(
            """
            'note': 'https://note.example', 'payURL': 'https://pay.example',
            'map_link': 'https://map.example', 'badUrl': 'see https://bad.example'
            """);

    String html =
        email(
                loadWithReceipt(),
                "ready",
                ORDER.replace("Sari", "https://name.example") + ", " + fields)
            .html();

    assertThat(Pattern.compile("href=\"(.*?)\"").matcher(html).results().map(url -> url.group(1)))
        .containsExactly(
            "https://own.example/https%3A%2F%2Fnote.example",
            "https://pay.example", "https://map.example");
    assertThat(html).contains("pay.example</a><br>").doesNotContain("name.example");
  }

  @Test
  void resendToAnotherAddressKeepsTheWordingOfTheOriginal() throws IOException {
    writeKind("en/ready", "Ready", "{{toCustomer}}");
    GivenContent content = loadWithReceipt();
    Envelope toCustomer = resent(request(content, "ready", ORDER));
    Envelope toOther = request(content, "ready", ORDER + ", 'otherRecipient': true");

    assertThat(content.email(toCustomer).text()).isEqualTo("true");
    assertThat(content.email(resent(toCustomer)).text()).isEqualTo("true");
    assertThat(content.email(resent(toOther)).text()).isEqualTo("false");
  }

  @Test
  void formatNeverTakesAnElementsMissingValueFromOutsideIt() throws IOException {
    String money = "{{#money}}{{amount}}{{/money}}";
    writeKind("en/due", "Due", "{{#data.rows}}" + money + "{{/data.rows}}");
    writeKind(
        "en/optional",
        "{{#items}}" + money + "{{/items}}",
        "{{#data.rows}}{{#this.amount}}"
            + money
            + "{{/this.amount}}/{{#money}}{{data.fee}}{{/money}};{{/data.rows}}");
    GivenContent content = loadWithReceipt();
    String fields =
        ORDER
            + ", 'items': [{'quantity': 1, 'unitAmount': 1}], "
            + data("'fee': 5, 'rows': [{'amount': 100}, {'name': 'Tea'}]");

    assertThatExceptionOfType(RenderFailed.class)
        .isThrownBy(() -> email(content, "due", fields))
        .withMessageContaining("amount is missing");
    assertThat(email(content, "optional", fields).subject()).isEqualTo("€24.00");
    assertThat(email(content, "optional", fields).text()).isEqualTo("€1.00/€0.05;/€0.05;");
  }

  @ParameterizedTest
  @CsvSource({"shipment", "tracking", "refund"})
  void requestedParcelOrRefundShowsTheItemsOfItsData(String kind) throws IOException {
    String items = kind.equals("refund") ? "refundItems" : "shipmentItems";
    write("en/" + kind + "/body.txt", "Items: {{#" + items + "}}{{name}}{{/" + items + "}}");
    GivenContent content = load();
    String own = data("'amount': 1, 'items': [{'name': 'Mug', 'quantity': 1}]");

    assertThat(
            email(content, kind, ORDER + ", 'occurredAt': '2026-12-01T00:00:00Z', " + own).text())
        .isEqualTo("Items: Mug");
    assertThat(content.email(kind, "{" + own + "}").text()).doesNotContain("Mug");
  }

  @ParameterizedTest
  @CsvSource({
    "receipt, paidAt, 2026-12-26T10:15:00+00:00, 26",
    "shipment, shippedAt, 2026-12-26 10:15:00 UTC, 26",
    "cancellation, cancelledAt, 2026-12-26 17:15:00+07, 26",
    "cancellation, cancelledAt, last night, 27",
    "confirmation, orderedAt, 0001-01-01T00:00:00Z, 27"
  })
  void requestedEmailReadsItsTimeAsTheApiDoes(String kind, String field, String time, int day) {
    String fields =
        ORDER
            + ", 'occurredAt': '2026-12-27T10:15:00Z', "
            + data("'" + field + "': '" + time + "'");

    assertThat(email(load(), kind, fields).text()).contains(day + " December 2026, 10:15 UTC");
  }

  @Test
  void formatsValuesForTheRecipientAndTheShopsTimeZone() throws IOException {
    writeKind(
        "de/due",
        "{{#money}}{{data.due}}{{/money}}",
        """
        {{#money}}{{data.due}} JPY{{/money}}; {{#money}}{{data.fee.amount}}{{/money}}
        {{#money}}{{totalAmount}}{{/money}}; {{#number}}{{data.kg}}{{/number}}
        {{#date}}
          {{data.at}}
        {{/date}}; {{#time}}{{data.at}}{{/time}}
        {{#data.slots}}{{#dateTime}}{{date}}{{/dateTime}}; {{#date}}{{date}}{{/date}}
        {{/data.slots}}
        """);
    String fields =
        data(
            """
            'due': 125000, 'fee': {'amount': '50', 'currency': 'usd'}, 'kg': 1.5, '-format': true,
            'at': '2026-12-07T20:00:00Z',
            'slots': [{'date': '2026-12-08'}, {'date': '2026-12-09 09:30:00+08'}, {'date': '2026-12-10T08:00'}]
            """);

    Email email =
        email(
            loadWithReceipt("time-zone", "Asia/Jakarta"),
            "due",
            ORDER + ", 'customerLocale': 'de', " + fields);

    assertThat(email.subject()).isEqualTo("1.250,00 €");
    assertThat(email.text())
        .isEqualTo(
            """
            125.000 ¥; 0,50 $
            24,00 €; 1,5
            8. Dezember 2026; 03:00 WIB
            8. Dezember 2026; 8. Dezember 2026
            9. Dezember 2026, 08:30 WIB; 9. Dezember 2026
            10. Dezember 2026, 08:00 WIB; 10. Dezember 2026
            """);
  }

  @Test
  void valueThatCannotBeFormattedIsNamedButNotQuoted() throws IOException {
    writeKind("en/due", "{{#money}}{{data.due}}{{/money}}", "{{#date}}{{data.on}}{{/date}}");
    GivenContent content = loadWithReceipt();

    Map.of(
            "'due': 99.99, 'currency': 'EUR'", "data.due is not an integer in minor units",
            "'due': 99", "data.due has no currency",
            "'due': 99, 'currency': 'Euro'", "data.due has a currency that is not",
            "'currency': 'EUR'", "data.due is missing",
            "'due': 1, 'currency': 'EUR', 'on': '01/02/1999'", "data.on is not a date",
            "'due': 1, 'currency': 'EUR', 'on': '1999-02-30'", "data.on is not a date")
        .forEach(
            (fields, error) ->
                assertThatExceptionOfType(RenderFailed.class)
                    .isThrownBy(() -> email(content, "due", data(fields)))
                    .withMessageContaining(error)
                    .withMessageNotContaining("99")
                    .matches(RenderFailed::isPermanent));
  }

  @Test
  void sectionNamedLikeAFormatKeepsItsMeaningInABuiltInKind() throws IOException {
    write("en/receipt/body.txt", "At {{#data.slot}}{{#time}}{{time}}{{/time}}{{/data.slot}}");
    assertThat(loadWithReceipt().email("receipt", "{'data': {'slot': {'time': '10-12h'}}}").text())
        .isEqualTo("At 10-12h");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"amountDue": 1, "rows": [{"a": 1}, {"b": 1}], "more": null}                                   | line 4: unknown variable data.amountDeu; use amountDue
          {"kind": "due", "key": "k", "data": {"amountDue": 1, "rows": [{"a": 1, "b": 1}], "more": {}}}  | line 4: unknown variable data.amountDeu; use amountDue
          {"amountDue": 1,}                                                                              | example.json, line 1: invalid JSON
          """)
  void exampleRevealsAMisspelledField(String example, String error) throws IOException {
    writeKind(
        "en/due",
        "{{#data.rows}}{{a}}{{b}}{{/data.rows}}{{data.more.any}}",
        "{{#money}}\n{{data.amountDue}}\n{{/money}}\n{{data.amountDeu}}");
    write("id/due/example.json", example);
    GivenContent content = loadWithReceipt();

    assertThatThrownBy(() -> email(content, "due", ORDER)).hasMessageContaining(error);
  }

  @Test
  void sharedPartialMayUseDataThatTheExampleLacks() throws IOException {
    write("partials/footer.txt", "{{data.giftNote}}");
    writeKind("en/ready", "Ready", "{{data.store}} {{>footer}}");
    write("en/ready/example.json", "{\"store\": \"Solo\"}");

    assertThat(email(load(), "ready", data("'store': 'A', 'giftNote': 'B'")).text())
        .isEqualTo("A B");
  }

  @ParameterizedTest
  @CsvSource({"no-show, no-show", "Low_Stock, low_stock", "otp, otp", "FR/Ready, ready"})
  void kindInOneOrNoLanguageServesEveryLocale(String directory, String kind) throws IOException {
    writeKind(directory, "Hello", "Text");
    write(directory + "/.DS_Store", "\0");
    assertThat(email(loadWithReceipt(), kind, "'customerLocale': 'ja'").subject())
        .isEqualTo("Hello");
  }

  @Test
  void halfWrittenKindBlocksNeitherStartupNorOtherKinds() throws IOException {
    write("en/half/subject.txt", "Half");
    writeKind("en/Old receipt", "{{paidAt}}", "Text");
    writeKind("newsletter/en", "News", "Text");
    writeKind("en/ready", "Ready", "Text");
    GivenContent content = load();

    write("en/ready/subject.txt", "{{#broken");
    write("id/ready/subject.txt", "Siap");
    write("en/refund/subject.txt", "{{#broken");
    writeKind("en/new", "New", "Text");
    content.templates.reload();

    assertThat(email(content, "new", ORDER).subject()).isEqualTo("New");
    assertThat(email(content, "ready", "'customerLocale': 'id'").subject()).isEqualTo("Ready");
    assertThatThrownBy(() -> email(content, "half", ORDER))
        .hasMessage(
            "Waiting for the templates of half: " + folder + "/en/half/body.txt is missing");
    assertThat(content.templates.usableKinds(null)).contains("new").doesNotContain("half");
    assertThat(content.diagnostic.run().toString())
        .contains("Old receipt/ is not used", "newsletter/ is not used", "refund/subject.txt");
  }

  @ParameterizedTest
  @ValueSource(strings = {"de/ready/body.txt", "de/partials/note.txt"})
  void languageInAnotherEncodingWaitsInsteadOfUsingAnother(String file) throws IOException {
    writeKind("en/ready", "Ready", "Text");
    writeKind("de/ready", "Bereit", "${name} {{>note}}");
    write("de/partials/note.txt", "Text");
    Files.writeString(folder.resolve(file), "Grüße", ISO_8859_1);
    GivenContent content = loadWithReceipt();

    assertThatExceptionOfType(RenderFailed.class)
        .isThrownBy(() -> email(content, "ready", "'customerLocale': 'de-AT'"))
        .withMessageContainingAll(file, "save the file as UTF-8")
        .matches(failure -> failure.reason() == FailureReason.TEMPLATES_MISSING);
    assertThat(email(content, "ready", "'customerLocale': 'fr'").subject()).isEqualTo("Ready");
    assertThat(content.templates.usableKinds(null)).doesNotContain("ready");

    write(file, "Grüße");
    content.templates.reload();
    assertThat(email(content, "ready", "'customerLocale': 'de-AT'").text()).contains("Grüße");
    assertThat(content.templates.usableKinds(null)).contains("ready");
  }

  @Test
  void followsTheLinksOfAConfigMap() throws IOException {
    writeKind("..2026_12_01/en/ready", "Ready", "Text");
    write("..2026_12_01/en/ready/attachments/map.png", "map");
    Files.createSymbolicLink(folder.resolve("..data"), Path.of("..2026_12_01"));
    Files.createSymbolicLink(folder.resolve("en"), Path.of("..data/en"));

    assertThat(email(loadWithReceipt(), "ready", ORDER).attachments())
        .extracting(Attachment::name)
        .containsExactly("map.png");
  }

  @Test
  void requestedBuiltInKindTakesItsFieldsFromDataAndNeedsAnOrder() {
    GivenContent content = loadWithReceipt();
    String paid = data("'paidAt': '2026-11-30T10:15:30Z', 'totalAmount': 1");

    assertThat(email(content, "receipt", ORDER + ", " + paid).text())
        .contains("Paid: 30 November 2026", "Total: €24.00");
    assertThatExceptionOfType(UnreadableRecord.class)
        .isThrownBy(() -> email(content, "receipt", paid))
        .withMessageContaining("needs an order");
    assertThatExceptionOfType(UnreadableRecord.class)
        .isThrownBy(() -> email(content, "receipt", ORDER + ", 'dataExpired': true"))
        .withMessageContaining("has expired");
  }

  @Test
  void secondRecipientGetsTheCustomersReceiptWithoutThePersonalSentences() {
    GivenContent content = loadWithReceipt();
    String order =
        ORDER
            + ", 'paidAt': '2026-11-20T10:15:30Z', 'items': [{'name': 'Tea', 'quantity': 3, 'unitAmount': 800}]";
    Email receipt = content.email("receipt", "{" + order + "}");

    Email second = email(content, "receipt", order + ", 'otherRecipient': true");

    assertThat(second.subject()).isEqualTo(receipt.subject());
    assertThat(second.text())
        .contains("3 x €8.00")
        .isEqualTo(receipt.text().replaceAll("Dear Sari,\n\n|You are receiving.*", ""));
  }

  @Test
  void attachmentsFollowTheLanguageAndGoWithTheShopsCopy() throws IOException {
    write("en/receipt/attachments/Terms.PDF", "terms");
    write("de/receipt/Attachments/agb.pdf", "agb");
    for (String ignored : new String[] {".DS_Store", "Thumbs.db", "~$terms.docx", "a.pdf.part"}) {
      write("en/receipt/attachments/" + ignored, "x");
    }
    GivenContent content = load("kinds.receipt.copy-to", "books@example.com");
    Envelope german = content.event("receipt", "{'customerLocale': 'de-AT'}");

    assertThat(content.email(german).attachments())
        .extracting(Attachment::name)
        .containsExactly("agb.pdf");
    assertThat(content.email("receipt", "{'customerLocale': 'id'}").attachments())
        .singleElement()
        .satisfies(
            file -> {
              assertThat(file.name()).isEqualTo("Terms.PDF");
              assertThat(file.contentType()).isEqualTo("application/pdf");
              assertThat(file.content()).asString(UTF_8).isEqualTo("terms");
            });
    assertThat(content.email(content.kinds.shopCopies(german).getFirst()).attachments())
        .extracting(Attachment::name)
        .containsExactly("Terms.PDF");
    assertThat(content.email("refund", "{}").attachments()).isEmpty();
    assertThat(content.composer(mock(OrderService.class)).fixedAttachmentBytes())
        .isEqualTo(Map.of(EventTypes.RECEIPT, 5L, EventTypes.requestedType("receipt"), 5L));
  }

  @Test
  void fixedAttachmentGetsItsExtensionOrAWarning() throws IOException {
    write("en/receipt/attachments/Terms", "%PDF-1.7");
    write("en/receipt/attachments/Returns.pdf", "<html>");
    GivenContent content = loadWithReceipt();

    assertThat(content.email("receipt", "{}").attachments())
        .extracting(Attachment::name)
        .containsExactly("Returns.pdf", "Terms.pdf");
    assertThat(content.diagnostic.run().toString())
        .containsSubsequence("Returns.pdf", "not a valid PDF")
        .doesNotContain("Terms");
  }

  @Test
  void pointsOutMisspelledKindsAndFolders() throws IOException {
    writeKind("en/low-stock", "Low", "Reorder");
    write("en/low-stock/attachment/List.pdf", "x");
    GivenContent content = loadWithReceipt();

    assertThatThrownBy(() -> email(content, "low_stock", ORDER))
        .hasMessageEndingWith("body.txt, or request the existing kind low-stock instead");
    assertThat(content.diagnostic.run().toString())
        .contains("low-stock/attachment is not used: rename it to attachments");
  }

  @Test
  void neverSendsAnEmailWithoutAnAttachmentThatIsTooLarge() throws IOException {
    write("en/receipt/attachments/catalog.pdf", "x".repeat(5 * 1024 * 1024 + 1));
    GivenContent content = loadWithReceipt();

    assertThatThrownBy(() -> content.email("receipt", "{}"))
        .hasMessageContainingAll("Waiting for the templates of receipt: ", "limit of 5 MiB");
    assertThat(content.templates.usableKinds(null)).doesNotContain("receipt");
  }

  @Test
  void copiesAFolderKindWhoseNameHasSeveralWords() throws IOException {
    var environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                "systemEnvironment",
                Map.of(
                    "EMAIL_KINDS_LOW_STOCK_COPY_TO", "a@example.com",
                    "EMAIL_KINDS_NOSHOW_COPYTO", "b@example.com")));
    assertThat(new CopyRecipients(environment).of("low-stock"))
        .extracting(CopyRecipients.Recipient::address)
        .containsExactly("a@example.com");
    assertThat(new CopyRecipients(environment).of("no_show"))
        .extracting(CopyRecipients.Recipient::address)
        .containsExactly("b@example.com");

    GivenContent content = load("kinds.low-stock.copy-to", "a@example.com");
    assertThat(content.diagnostic.run().toString()).contains("low-stock.copy-to names no kind");
    writeKind("en/low-stock", "Low", "Text");
    content.templates.reload();
    Envelope copy = content.kinds.shopCopies(request(content, "low-stock", data(""))).getFirst();
    assertThat(content.email(copy).to()).isEqualTo("a@example.com");
  }

  @Test
  void secretIsFetchedForItsOwnEmailAndHasNoCopy() throws IOException {
    FileSystemUtils.copyRecursively(Path.of("../examples/templates"), folder);
    GivenContent content = loadWithReceipt("kinds.password-reset.copy-to", "a@example.com");
    Envelope secret = request(content, "password-reset", "'secret': true, 'dataExpired': true");
    String link = "https://shop.example/reset/c0de";
    var fields = JsonMapper.shared().createObjectNode().put("customerEmail", "ani@example.com");
    fields.putObject("details").putObject("data").put("resetUrl", link);
    OrderService orders = mock();
    when(orders.secretFields(secret.eventId())).thenReturn(fields);

    Email email = content.composer(orders).compose(secret).orElseThrow();

    assertThat(email.confidential()).isTrue();
    assertThat(email.headers()).containsEntry("X-Entity-Ref-ID", secret.eventId().toString());
    assertThat(email.to()).isEqualTo("ani@example.com");
    assertThat(email.text()).contains(link);
    assertThat(email.html()).contains("href=\"" + link);
    assertThat(content.kinds.shopCopies(secret)).isEmpty();
    assertThatThrownBy(() -> content.composer(orders).compose(resent(secret)))
        .hasMessageContaining("no resend");
  }

  @Test
  void withheldDataThatHasExpiredSinceIsNotSent() throws IOException {
    FileSystemUtils.copyRecursively(Path.of("../examples/templates"), folder);
    GivenContent content = loadWithReceipt();
    Envelope complete = request(content, "low-stock", data(""));
    var event = EventJson.parse(complete.data()).put("customerEmail", Recipient.WITHHELD);
    var withheld =
        new Envelope(
            complete.eventId(),
            complete.orderId(),
            complete.type(),
            JsonMapper.shared().writeValueAsBytes(event));
    var fields = JsonMapper.shared().createObjectNode().put("customerEmail", "ani@example.com");
    OrderService orders = mock();
    when(orders.personalFields(ParsedEvent.of(withheld)))
        .thenReturn(fields.put("dataExpired", true));

    assertThatThrownBy(() -> content.composer(orders).compose(withheld))
        .hasMessageContaining("has expired");
  }

  @ParameterizedTest
  @CsvSource({
    "expired@kabar.invalid,           ani@example.com",
    "ask-order-service@kabar.invalid, expired@kabar.invalid"
  })
  void emailAndCopyOfAnExpiredCustomerAreNotSent(String inEvent, String current) {
    var content = new GivenContent("kinds.receipt.copy-to", "a@example.com");
    Envelope receipt = content.event("receipt", "{'customerEmail': '" + inEvent + "'}");
    OrderService orders = mock();
    when(orders.personalFields(any()))
        .thenReturn(JsonMapper.shared().createObjectNode().put("customerEmail", current));

    for (Envelope email : List.of(receipt, content.kinds.shopCopies(receipt).getFirst())) {
      assertThatThrownBy(() -> content.composer(orders).compose(email))
          .isInstanceOf(UnreadableRecord.class)
          .hasMessageContaining("customer's data has expired");
    }
  }

  @Test
  void warnsIfOnlyTheExampleIsSecret() throws IOException {
    FileSystemUtils.copyRecursively(Path.of("../examples/templates"), folder);
    GivenContent content = loadWithReceipt();
    var warnings = new RenderWarnings();

    warnings.during(
        () -> email(content, "password-reset", data("'resetUrl': 'https://shop.example'")));

    assertThat(warnings.list()).singleElement().asString().contains("support can read");
  }

  private GivenContent load(String... settings) {
    return GivenContent.in(folder, settings);
  }

  private GivenContent loadWithReceipt(String... settings) {
    return GivenContent.withReceiptIn(folder, settings);
  }

  private static Envelope resent(Envelope original) {
    UUID id = UUID.randomUUID();
    return DerivedEvents.resend(original, id, id + "@example.com", Instant.EPOCH);
  }

  private static String data(String fields) {
    return "'details': {'data': {" + fields + "}}";
  }

  private static Email email(GivenContent content, String kind, String fields) {
    return content
        .composer(mock(OrderService.class))
        .compose(request(content, kind, fields))
        .orElseThrow();
  }

  private static Envelope request(GivenContent content, String kind, String fields) {
    String event =
        "{'eventId': '%s', 'emailId': '%s', 'kind': '%s', 'key': 'k-1', 'customerEmail': 'to@example.com', %s}"
            .formatted(UUID.randomUUID(), UUID.randomUUID(), kind, fields);
    return content.kinds.read(EventTypes.REQUESTED, event.replace('\'', '"').getBytes(UTF_8));
  }

  private void writeKind(String directory, String subject, String text) throws IOException {
    write(directory + "/subject.txt", subject);
    write(directory + "/body.txt", text);
  }

  private void write(String file, String text) throws IOException {
    GivenContent.write(folder.resolve(file), text);
  }
}
