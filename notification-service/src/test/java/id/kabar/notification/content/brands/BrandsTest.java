package id.kabar.notification.content.brands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.compose.GivenContent;
import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.store.FailureReason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.FileSystemUtils;

/** Brand folders beside the default brand of the settings. */
class BrandsTest {

  private static final String TEE = "{'brand': 'tee'}";
  private static final String SETTINGS = "brands/tee/brand.properties";
  private static final String FROM = "from=Teehaus <post@tee.example>\n";
  private static final String[] DEFAULT_BRAND = {
    "from", "Toko <no-reply@toko.example>",
    "shop.name", "Toko",
    "reply-to", "reply@toko.example",
    "shop.support-email", "help@toko.example",
    "shop.logo-url", "https://toko.example/logo.png",
    "shop.legal-footer", "PT Toko\\nBandung",
    "time-zone", "Asia/Jakarta",
    "kinds.receipt.copy-to", "books@example.com"
  };

  @TempDir Path folder;

  @Test
  void oneFileBrandsEveryKindItsCopyAndItsResend() throws IOException {
    write(
        SETTINGS,
        FROM
            + """
        EMAIL_SHOP_COLOR='#7c2d12'
        supportEmail=hilfe@tee.example
        logo-url=https://tee.example/logo.png
        language=de_DE
        time-zone=Europe/Berlin
        legal-footer=Müller & Co\\nHRB 1
        """);
    GivenContent content = loadAllKinds();

    assertThat(content.kinds.names())
        .map(kind -> content.email(kind, TEE))
        .isNotEmpty()
        .allSatisfy(
            email -> {
              assertThat(email.from()).isEqualTo("Teehaus <post@tee.example>");
              assertThat(email.replyTo()).isEqualTo("hilfe@tee.example");
              assertThat(email.text())
                  .contains(" MEZ")
                  .endsWith("bei Teehaus.\nMüller & Co\nHRB 1\n");
              assertThat(email.html())
                  .contains("#7c2d12", "tee.example/logo.png", "Müller &amp; Co<br>HRB 1");
            });
    Envelope receipt = content.event("receipt", TEE);
    assertThat(
            List.of(
                content.kinds.shopCopies(receipt).getFirst(),
                DerivedEvents.resend(receipt, UUID.randomUUID(), "new@example.com", Instant.EPOCH)))
        .allMatch(each -> content.email(each).from().startsWith("Teehaus"));
    assertThat(content.email("receipt", "{'customerLocale': 'de'}").text())
        .endsWith("with Toko.\nPT Toko\nBandung\n");
  }

  @Test
  void inheritsNothingThatNamesTheDefaultBrandAndFollowsTheLinksOfAConfigMap() throws IOException {
    write("..2026/brands/Tee/Brand.properties", "from=post@tee.example\nname=");
    Files.createSymbolicLink(folder.resolve("..data"), Path.of("..2026"));
    Files.createSymbolicLink(folder.resolve("brands"), Path.of("..data/brands"));

    Email email = load().email("receipt", TEE);

    assertThat(email.replyTo()).isNull();
    assertThat(email.from() + email.text() + email.html())
        .contains("17:15 WIB")
        .doesNotContainIgnoringCase("toko");
  }

  @Test
  void itsFilesWinEvenOverMoreSpecificOnesOfTheShop() throws IOException {
    write("en/labels.properties", "receipt.message=Shared\ntotal=Shop total");
    write("en/partials/footer.txt", "Shop footer");
    write("en_GB/receipt/subject.txt", "Shop subject");
    for (String kind : List.of("receipt", "refund", "shipment")) {
      write("en/" + kind + "/attachments/shop.pdf", "x");
    }
    write(SETTINGS, FROM + "legal-footer=HRB 1");
    write("brands/tee/en/labels.properties", "total=Tee total");
    write("brands/tee/partials/footer.txt", "Tee footer");
    write("brands/tee/en/receipt/subject.txt", "Tee subject");
    write("brands/tee/receipt/attachments/tee.pdf", "xyz");
    write("brands/tee/shipment/attachments/.keep", "");
    GivenContent content = loadAllKinds();

    assertThat(content.email("receipt", TEE).subject()).isEqualTo("Tee subject");
    assertThat(content.email("receipt", TEE).text()).contains("Shared", "Tee total", "Tee footer");
    assertThat(content.email("receipt", "{}").text()).doesNotContain("Tee");
    assertThat(List.of("receipt", "refund", "shipment"))
        .flatMap(kind -> content.email(kind, TEE).attachments())
        .map(Attachment::name)
        .containsExactly("tee.pdf", "shop.pdf");
    assertThat(content.templates.attachmentBytes()).containsEntry("receipt", 3L);

    write("en/labels.properties", "receipt.message=Changed");
    assertThat(content.diagnostic.run().toString())
        .contains("brands: tee", "post@tee.example> lacks its legal footer")
        .doesNotContain("not used");
    assertThat(content.email("receipt", TEE).text()).contains("Changed");
  }

  @Test
  void waitsWithoutAValidFolderAndKeepsItsSettingsDuringABrokenEdit() throws IOException {
    GivenContent content = load();
    assertWaits(content, "create " + folder.resolve(SETTINGS));
    for (var mistake :
        Map.of(
                "name=Tee",
                ": from is missing",
                "from=Tee",
                ", line 1: from is invalid",
                FROM + "colour=fff",
                ", line 2: unknown setting colour",
                FROM + "color=red",
                ", line 2: color is invalid",
                FROM + "language=German",
                ", line 2: language is invalid",
                FROM + "time-zone=Berlin",
                ", line 2: time-zone is invalid")
            .entrySet()) {
      write(SETTINGS, mistake.getKey());
      assertWaits(content, "brand.properties" + mistake.getValue());
    }
    assertThat(load().email("receipt", "{}").from()).startsWith("Toko");

    write(SETTINGS, FROM);
    content.templates.reload();
    write(SETTINGS, "");
    assertThat(content.diagnostic.run().toString()).contains("ERROR", "from is missing");
    assertThat(content.email("receipt", TEE).from()).startsWith("Teehaus");

    FileSystemUtils.deleteRecursively(folder.resolve("brands/tee"));
    assertWaits(content, "create ");
    assertThatThrownBy(() -> content.email("receipt", "{'brand': 7}"))
        .hasMessageContaining("the brand 7");
  }

  @ParameterizedTest
  @CsvSource({
    "name=Teehaus # main shop, comment",
    "logo-url=https://tee.example/logo.SVG?v=2, SVG",
    "from=tee@tee.example, from is repeated"
  })
  void mistakeThatStillLoadsIsReportedWithItsFileAndLine(String line, String warning)
      throws IOException {
    write(SETTINGS, FROM + "color = #7c2d12\nlegal-footer=Shop #1\n" + line);
    GivenContent content = load();

    assertThat(content.diagnostic.run())
        .hasSize(2)
        .last()
        .asString()
        .containsSubsequence("brand.properties, line 4: ", warning);
    assertThat(content.templates.usableKinds("tee")).contains("receipt");
  }

  @ParameterizedTest
  @CsvSource({"Tee GmbH // Amtsgericht Bremen", "Suite #B", "Share with #TeaTime", "\"Suite # B\""})
  void textThatResemblesACommentHasNoWarning(String footer) throws IOException {
    write(SETTINGS, FROM + "legal-footer=" + footer);

    assertThat(load().diagnostic.run()).hasSize(1);
  }

  @Test
  void termOfTheShopMayBeUsedOnlyByABrand() throws IOException {
    write("en/labels.properties", "slogan=Fresh");
    write(SETTINGS, FROM);
    write("brands/kopi/brand.properties", "from=kopi@kopi.example\nlanguage=de");
    GivenContent content = load();
    assertThat(content.diagnostic.run().toString()).contains("ignoring slogan");

    write("brands/tee/en/receipt/subject.txt", "{{label.slogan}}");

    assertThat(content.diagnostic.run()).hasSize(1);
  }

  @Test
  void regionCountsOnlyIfTheShopOrTheBrandHasSetItsLanguage() throws IOException {
    String order = "{'customerLocale': 'en', 'currency': 'USD', 'totalAmount': 1000, 'brand': %s}";
    write(SETTINGS, FROM + "language=en-GB");
    write("brands/kopi/brand.properties", "from=kopi@kopi.example");
    GivenContent unset = load();
    GivenContent british = GivenContent.withReceiptIn(folder, "language", "en-GB");

    assertThat(unset.email("receipt", order.formatted("null")).text()).contains(" $10.00");
    assertThat(unset.email("receipt", order.formatted("'kopi'")).text()).contains(" $10.00");
    assertThat(unset.email("receipt", order.formatted("'tee'")).text()).contains("US$10.00");
    assertThat(british.email("receipt", order.formatted("'kopi'")).text()).contains("US$10.00");
  }

  @Test
  void svgLogoOfTheDefaultBrandIsReported() {
    var content = new GivenContent("shop.logo-url", "https://toko.example/logo.svg");

    assertThat(content.diagnostic.run().toString()).contains("email.shop.logo-url: ", "SVG");
  }

  @Test
  void emailsWaitWhileItsFileIsNotUtf8() throws IOException {
    write(SETTINGS, "");
    Files.writeString(folder.resolve(SETTINGS), FROM + "name=Müller\nlanguage=de", ISO_8859_1);

    assertWaits(load(), "brand.properties: unknown character encoding");
  }

  @Test
  void emailsWaitWhileItsLabelsAreNotUtf8() throws IOException {
    write(SETTINGS, FROM);
    Path labels =
        Files.createDirectories(folder.resolve("brands/tee/sv")).resolve("labels.properties");
    Files.writeString(labels, "receipt.subject=Tack för köpet", ISO_8859_1);

    assertWaits(load(), "labels.properties: unknown character encoding");
  }

  @Test
  void invalidTemplateOfABrandHasNoFallback() throws IOException {
    write(SETTINGS, FROM);
    write("brands/tee/en/receipt/subject.txt", "{{#broken");
    write("brands/tee/labels.properties", "");
    write("brands/kopi.properties", FROM);
    GivenContent content = loadAllKinds();

    assertThatThrownBy(() -> content.email("receipt", TEE))
        .hasMessageContainingAll("Waiting", "tee/en/receipt/subject.txt");
    assertThat(content.templates.usableKinds("tee")).contains("refund").doesNotContain("receipt");
    assertThat(content.diagnostic.run().toString())
        .contains("kopi.properties is not used", "labels.properties is not used");
  }

  @Test
  void kindNamedBrandsAndAPluginsFieldKeepTheirMeaning() throws IOException {
    EmailKind custom = mock(EmailKind.class);
    when(custom.name()).thenReturn("card");
    when(custom.eventType()).thenReturn("com.example.Card.v1");
    when(custom.example()).thenReturn("{}");
    for (String file :
        List.of(
            "brands/subject.txt",
            "brands/body.txt",
            "brands/attachments/a.txt",
            "en/card/subject.txt",
            "en/card/body.txt")) {
      write(file, "Text");
    }
    var content = new GivenContent(List.of(custom), "templates", folder.toString());

    assertThat(content.templates.usableKinds(null)).contains("brands");
    assertThat(content.templates.brands().names()).isEmpty();
    assertThat(content.email("card", "{'brand': 'visa'}").from()).isEqualTo("no-reply@kabar.id");
  }

  private static void assertWaits(GivenContent content, String cause) {
    content.templates.reload();
    assertThatExceptionOfType(RenderFailed.class)
        .isThrownBy(() -> content.email("receipt", TEE))
        .withMessageContaining(cause)
        .matches(failure -> failure.reason() == FailureReason.TEMPLATES_MISSING);
    assertThat(content.templates.usableKinds("tee")).isEmpty();
  }

  private GivenContent load() {
    return GivenContent.withReceiptIn(folder, DEFAULT_BRAND);
  }

  private GivenContent loadAllKinds() {
    return GivenContent.in(folder, DEFAULT_BRAND);
  }

  private void write(String file, String text) throws IOException {
    GivenContent.write(folder.resolve(file), text);
  }
}
