package id.kabar.notification.content.brands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.compose.GivenContent;
import id.kabar.notification.provider.Email;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** A shop's own templates, as people write and save them. */
class TemplatesTest {

  @TempDir Path folder;

  @BeforeEach
  void indonesianReceipt() throws IOException {
    writeEmail("id", "Lunas {{orderNumber}}");
  }

  @Test
  void builtInTemplatesServeOtherLanguagesAndKinds() {
    GivenContent content = GivenContent.in(folder);
    assertThat(receipt(content, "id-ID").subject()).isEqualTo("Lunas INV/2026/0042");
    assertThat(receipt(content, "en-US").subject()).startsWith("Payment received");
    assertThat(receipt(content, "fr").subject()).startsWith("Payment received");
    assertThat(content.email("refund", "{'customerLocale': 'id'}").subject())
        .startsWith("Pengembalian");
  }

  @ParameterizedTest
  @CsvSource({
    "56b6b35, has shipped",
    "5c86e2f, has shipped (package SH-0031)",
    "20ffe7b, has shipped (package SH-0031)",
    // The later folders have only the files that have changed.
    "33e5667, has shipped (package SH-0031)",
    "665fdd1, has shipped (package SH-0031)"
  })
  void exportedFolderRendersAsBefore(String release, String shipped) {
    var content =
        new GivenContent("templates", "src/test/resources/released/" + release + "-templates");

    assertThat(content.email("receipt", "{}").text())
        .contains(
            """
            Gayo coffee, 250 g (GAYO-250)
              2 x Rp 52.500 = Rp 105.000
            Ceramic mug
              1 x Rp 40.000 = Rp 40.000

            Subtotal: Rp 145.000
            Discount: -Rp 10.000
            Shipping: Rp 15.000
            Total: Rp 150.000 (Includes tax of Rp 14.865)

            Delivery address:
              Jl. Contoh No. 12
              Bandung 40115
            """);
    assertThat(content.email("refund", "{}").html()).contains("Rp 40.000", "RF-0007");
    assertThat(content.email("shipment", "{}").subject())
        .isEqualTo("Your order INV/2026/0042 " + shipped);
    assertThat(content.email("cancellation", "{}").text()).contains("No payment is due.");
  }

  @Test
  void kindsThat5c86e2fAddedRenderAsBefore() {
    var content = new GivenContent("templates", "src/test/resources/released/5c86e2f-templates");

    assertThat(content.email("confirmation", "{}").text())
        .contains("INV/2026/0042", "Total: Rp 150.000");
    assertThat(content.email("tracking", "{}").subject())
        .isEqualTo("Tracking details for order INV/2026/0042 (package SH-0031)");
  }

  @Test
  void releasedFolderRendersAsBefore() {
    var content = new GivenContent("templates", "src/test/resources/released/48e5e04-templates");
    assertThat(content.email("receipt", "{}").text())
        .isEqualTo(
            """
            Dear Sari,

            Thank you for your payment.

            Order:   01939c5a-7a3e-7c11-8a52-3f1d2b6c9e02
            Amount:  Rp 150.000
            Paid at: 30 November 2026, 10:15 UTC

            You need not do anything. This message was sent because the order above was paid.
            """);
    assertThat(receipt(content, "id").html()).contains("lang=\"id\"", "<p>Halo Sari,</p>");
  }

  @ParameterizedTest
  @CsvSource({
    "pt, pt_BR",
    "pt-PT, pt_BR",
    "en, en_US",
    "fr, en_US",
    "de-CH, de",
    "de-AT, de-at",
    "zh-HK, zh_TW",
    "zh-SG, zh_CN"
  })
  void prefersAnotherRegionOfTheShopToBuiltInTemplates(String locale, String expected)
      throws IOException {
    for (String language : List.of("pt_BR", "en_US", "de", "de-at", "zh_CN", "zh_TW")) {
      writeEmail(language, language);
    }
    assertThat(receipt(load(), locale).subject()).isEqualTo(expected);
  }

  @Test
  void folderNamedAfterAPosixLocaleIsALanguage() throws IOException {
    writeEmail("de_DE.UTF-8", "Bezahlt");
    assertThat(receipt(load(), "de").subject()).isEqualTo("Bezahlt");
  }

  @Test
  void ignoresOtherFiles() throws IOException {
    for (String file :
        List.of(
            "logo.png",
            "id/logo.png",
            "id/Thumbs.db",
            "id/._body.txt",
            "id/body.txt~",
            "my images/a.png",
            "..data/id/body.txt",
            "partials/notes.txt")) {
      write(file, new byte[] {(byte) 0x89, 0, (byte) 0xff});
    }
    assertThat(receipt(load(), "id").text()).isEqualTo("Halo");
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
  void readsFilesSavedOnWindows(Charset charset, boolean byteOrderMark) throws IOException {
    String text = "{{#customerName}}\r\nCafé – 5 €\r\n{{/customerName}}\r\n";
    Files.delete(folder.resolve("id/body.txt"));
    write("id/Body.TXT", ((byteOrderMark ? "\ufeff" : "") + text).getBytes(charset));
    assertThat(receipt(load(), "id").text()).isEqualTo("Café – 5 €\n");
  }

  @ParameterizedTest
  @CsvSource({
    "id/body.txt, windows-1252, Café",
    "id/body.txt, windows-1250, Zapłacono",
    "id/body.txt, UTF-16LE, Halo",
    "id/body.txt, UTF-32LE, \ufeffHalo",
    "id/body.txt, ISO-8859-1, ÿþH", // a byte order mark and half a character
    "partials/footer.txt, windows-1252, Café",
    "de/labels.properties, windows-1252, receipt.subject=Grüße"
  })
  void rejectsAFileInAnotherEncoding(String file, Charset charset, String text) throws IOException {
    write(file, text.getBytes(charset));
    assertThatThrownBy(this::load).hasMessageContainingAll(file + ": ", "save the file as UTF-8");
  }

  @Test
  void newLabelsInAnotherEncodingHoldBackOnlyTheirLanguage() throws IOException {
    GivenContent content = load();
    write("de/labels.properties", "receipt.subject=Grüße".getBytes(ISO_8859_1));
    content.templates.reload();

    assertThatThrownBy(() -> receipt(content, "de-AT"))
        .hasMessageContainingAll("Waiting", "de/labels.properties");
    assertThat(receipt(content, "en").subject()).startsWith("Payment received");

    write("de/labels.properties", "receipt.subject=Grüße");
    content.templates.reload();
    assertThat(receipt(content, "de-AT").subject()).isEqualTo("Grüße");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {{ordreId}}                                     | unknown variable ordreId; use orderId
          {{^customerName}}{{amonut}}{{/customerName}}    | use amount
          {{#copy}}{{#nothing}}{{/nothing}}{{/copy}}      | unknown variable nothing
          {{#items}}{{price}}{{/items}}                   | unitAmount
          {{#data.gift}}{{custmerName}}{{/data.gift}}     | this.custmerName
          {{sku}}                                         | unknown variable sku
          {{trackingUrl}}                                 | unknown variable trackingUrl
          {{shop.logo}}                                   | logoUrl
          {{orderId                                       | unclosed tag
          {{orderId} and {{amount}}                       | unclosed tag
          {{{orderId}}                                    | unclosed tag
          {orderId}}                                      | must start with {{
          {{}}                                            | no name
          {{#items}}                                      | add {{/items}}
          {{/items}}                                      | no opening tag
          {{#items}}{{/item}}                             | expected {{/items}}
          {{>foter}}                                      | unknown partial foter
          {{<layout}}{{$contnet}}x{{/contnet}}{{/layout}} | unknown block contnet
          """)
  void rejectsAMistakeWithItsFileAndLine(String mistake, String message) throws IOException {
    write("id/body.html", "Halo\r\n" + mistake + "\r\nSalam");
    assertThatThrownBy(this::load).hasMessageContainingAll("id/body.html, line 2: ", message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \r\n", "\ufeff", "{{! later }}"})
  void rejectsAnEmptyTemplate(String text) throws IOException {
    write("id/body.txt", text);
    assertThatThrownBy(this::load).hasMessageContainingAll("id/body.txt", "is empty");
  }

  @Test
  void takesMissingFilesFromTheBuiltInTemplatesOfTheLanguage() throws IOException {
    Files.delete(folder.resolve("id/body.txt"));
    write("en_US/receipt/subject.txt", "Thanks");
    var builtIn = new GivenContent();

    assertThat(receipt(load(), "id").text()).isEqualTo(receipt(builtIn, "id").text());
    assertThat(receipt(load(), "id").html()).isEqualTo("<p>Halo</p>");
    assertThat(receipt(load(), "en-US").subject()).isEqualTo("Thanks");
    assertThat(receipt(load(), "en-US").text()).isEqualTo(receipt(builtIn, "en-US").text());
  }

  @Test
  void languageWithoutBuiltInTemplatesNeverPairsItsTextWithEnglishHtml() throws IOException {
    write("de/receipt/body.txt", "Danke");
    GivenContent content = load();

    assertThat(receipt(content, "de").html()).contains("Danke").doesNotContain("Thank you");
    assertThat(receipt(content, "de").subject()).startsWith("Payment received");
    assertThat(content.diagnostic.run().toString()).contains("de/receipt/ has no subject.txt");
  }

  @Test
  void acceptsAnEmptyFolderButNotAMissingOne(@TempDir Path empty) {
    assertThat(receipt(new GivenContent("templates", empty.toString()), "id"))
        .isEqualTo(receipt(new GivenContent(), "id"));
    assertThatThrownBy(() -> new GivenContent("templates", empty.resolve("none").toString()))
        .hasMessageContaining("does not exist");
  }

  @Test
  void rejectsAPartialThatIncludesItself() throws IOException {
    write("partials/footer.txt", "\n\n{{#copy}}{{>footer}}{{/copy}}");
    assertThatThrownBy(this::load)
        .hasMessageContainingAll("partials/footer.txt, line 3", "includes itself");
  }

  @Test
  void neverRendersAnEmptyEmail() throws IOException {
    write("id/body.txt", "{{data.message}}");
    GivenContent content = load();
    assertThatThrownBy(() -> receipt(content, "id"))
        .isInstanceOf(RenderFailed.class)
        .hasMessageContaining("body.txt");
    assertThat(content.diagnostic.run().toString()).contains("id/receipt is empty");
  }

  @Test
  void offersListsNestedDataAndPartials() throws IOException {
    write("id/partials/line.txt", "{{-index}}. {{name}};");
    write(
        "id/body.txt",
        "{{#items}}{{>line}}{{/items}} {{#data.to}}{{city}} {{kg}}{{/data.to}}{{data.no.such}}{{=<% %>=}} <%data.tags%> {{");
    String fields =
        "{'customerLocale': 'id', 'data': {'to': {'city': 'Solo', 'kg': 1.50}, 'tags': ['a', 100]}}";
    assertThat(load().email("receipt", fields).text())
        .isEqualTo("1. Gayo coffee, 250 g;2. Ceramic mug; Solo 1.50 a, 100 {{");
  }

  @Test
  void partialsAndLabelsOfTheShopApplyToBuiltInTemplates() throws IOException {
    write("partials/footer.html", "Registered in Bandung");
    write("en/labels.properties", "greeting = \"Hi\" ");
    assertThat(GivenContent.in(folder).email("refund", "{}").html())
        .contains("Registered in Bandung", "Hi Sari");
  }

  @Test
  void escapesVariablesInLinks() throws IOException {
    write(
        "id/body.html",
        "{{#data}}<a href=\"{{link}}\">{{/data}}<a href='https://a.example/?n={{orderNumber}}'>{{orderNumber}}");
    write("id/body.txt", "https://a.example/{{orderNumber}} {{orderNumber}}");
    Email email =
        load()
            .email(
                "receipt",
                "{'customerLocale': 'id', 'orderNumber': 'A/1&b #', 'data': {'link': 'javascript:x', '-url': true}}");
    assertThat(email.html())
        .isEqualTo("<a href=\"\"><a href='https://a.example/?n=A%2F1%26b%20%23'>A/1&amp;b #");
    assertThat(email.text()).isEqualTo("https://a.example/A%2F1%26b%20%23 A/1&b #");
  }

  @Test
  void eitherBranchMayStartALink() throws IOException {
    write(
        "id/body.html",
        "<a href='{{#data.a}}{{data.a}}{{/data.a}}{{^data.a}}{{invoiceUrl}}{{/data.a}}'>");
    assertThat(receipt(load(), "id").html())
        .isEqualTo("<a href='https://shop.example/invoices/0042'>");
  }

  @Test
  void readsTheCopyAddressFromTheEnvironment() {
    var environment =
        new SystemEnvironmentPropertySource(
            "systemEnvironment", Map.of("EMAIL_KINDS_REFUND_COPY_TO", "books@example.com"));
    ContentSettings settings =
        new Binder(ConfigurationPropertySources.from(environment))
            .bindOrCreate("email", ContentSettings.class);
    assertThat(settings.kinds())
        .isEqualTo(Map.of("refund", new ContentSettings.Kind("books@example.com")));
  }

  @Test
  void reloadsValidChangesAndKeepsThePreviousTemplatesOtherwise() throws IOException {
    GivenContent content = GivenContent.in(folder);

    write("id/subject.txt", "{{#orderId}} Lunas");
    content.templates.reload();
    assertThat(receipt(content, "id").subject()).isEqualTo("Lunas INV/2026/0042");
    assertThat(content.diagnostic.run().toString()).contains("ERROR", "id/subject.txt, line 1");

    write("id/subject.txt", "Sudah lunas");
    writeEmail("id/refunds", "Misspelled kind");
    content.templates.reload();
    assertThat(receipt(content, "id").subject()).isEqualTo("Sudah lunas");
    assertThat(content.diagnostic.run().toString())
        .doesNotContain("ERROR")
        .contains("folder kinds: refunds");
  }

  @Test
  void exportedTemplatesYieldTheBuiltInEmails(@TempDir Path exported) throws IOException {
    var builtIn = new GivenContent();
    folder = exported;
    for (var file : builtIn.templates.builtInSources().entrySet()) {
      write(file.getKey(), file.getValue());
    }
    assertThat(receipt(GivenContent.in(folder), "id")).isEqualTo(receipt(builtIn, "id"));
  }

  private GivenContent load() {
    return GivenContent.withReceiptIn(folder);
  }

  private static Email receipt(GivenContent content, String locale) {
    return content.email("receipt", "{'customerLocale': '" + locale + "'}");
  }

  private void writeEmail(String directory, String subject) throws IOException {
    write(directory + "/subject.txt", subject);
    write(directory + "/body.txt", "Halo");
    write(directory + "/body.html", "<p>Halo</p>");
  }

  private void write(String file, String text) throws IOException {
    write(file, text.getBytes(UTF_8));
  }

  private void write(String file, byte[] content) throws IOException {
    Path path = folder.resolve(file);
    Files.createDirectories(path.getParent());
    Files.write(path, content);
  }
}
