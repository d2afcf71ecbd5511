package id.kabar.notification.content.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.notification.content.kinds.ReceiptEmail;
import id.kabar.notification.provider.Email;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The built-in translations, and a shop's own sentences. */
class LanguagesTest {

  private static final Path BUILT_IN = Path.of("src/main/resources/email/languages");

  @TempDir Path folder;

  static List<String> languages() throws IOException {
    try (Stream<Path> files = Files.list(BUILT_IN)) {
      return files.map(file -> file.getFileName().toString().replace(".properties", "")).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("languages")
  void translationHasTheKeysAndPlaceholdersOfEnglish(String language) throws IOException {
    Map<String, List<String>> expected = new HashMap<>(placeholders("en"));
    if (language.equals("pl")) { // a name would need the vocative
      expected.put("customer.greeting", List.of());
    }

    assertThat(placeholders(language)).isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("languages")
  void quantityAndAmountAreDifferentWords(String language) throws IOException {
    assertThat(Files.readAllLines(BUILT_IN.resolve(language + ".properties")))
        .filteredOn(line -> line.matches("(quantity|amount)=.*"))
        .map(line -> line.split("=", 2)[1])
        .hasSize(2)
        .doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          es-MX | es    | $1,234.00    | 1 de diciembre de 2026, 11:05 p.m. UTC
          es-MX | es-ES | 1.234,00 MXN | 1 de diciembre de 2026, 23:05 UTC
          en-GB | en    | MX$1,234.00  | 1 December 2026, 23:05 UTC
          de    | en    | MX$1,234.00  | December 1, 2026, 23:05 UTC
          de    | id    | MX$1.234,00  | 1 Desember 2026, 23:05 UTC
          de    | ja    | MX$1,234.00  | 2026年12月1日 23:05 UTC
          de    | ar    | 1,234.00 MX$ | 1 ديسمبر 2026، 11:05 م UTC
          de    | fr    | 1 234,00 $MX | 1 décembre 2026 23:05 UTC
          de    | de    | 1.234,00 MX$ | 1. Dezember 2026, 23:05 UTC
          """)
  void formatsFollowTheLanguageAndElseTheShopsRegion(
      String shop, String customer, String amount, String time) {
    String order =
        "{'customerLocale': '%s', 'totalAmount': 123400, 'currency': 'MXN', 'paidAt': '2026-12-01T23:05:00Z'}"
            .formatted(customer);

    Email email = load("language", shop, "languages", customer).email("receipt", order);

    assertThat(email.text()).contains(amount, time + "\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"de fr", "de; fr", "it,de_AT  fr"})
  void languagesMayBeSeparatedAsPeopleTypeThem(String languages) {
    GivenContent content = load("languages", languages);

    assertThat(subject(content, "de")).startsWith("Zahlung");
    assertThat(subject(content, "fr")).startsWith("Paiement");
  }

  @Test
  void shopsOwnSentenceIgnoresWhatIsLeftToRefund() throws IOException {
    write("en/labels.properties", "paidCancellation.message=A refund follows.");
    write("en/cancellation/body.txt", "{{label.paidCancellation.preheader}}");
    GivenContent content = loadAllKinds();

    assertThat(content.email("paid-cancellation", "{'refundableAmount': 0}").text())
        .contains("A refund follows.");
    assertThat(content.email("cancellation", "{}").text()).startsWith("Any refund");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          We will ship it soon.                              | has no =
          shipping follows soon.                             | has no =
          Note: we ship soon.                                | Note, which no template uses
          shiping=Postage                                    | shiping, which no template uses
          total=Sum                                          | total is repeated
          receipt.title=See <a href="https://s.example">this | HTML
          tax=VAT&nbsp;19                                    | HTML
          receipt.title={n, plural, one {# item} other {#}}  | placeholder
          receipt.title=Order %s                             | placeholder
          tax=VAT {{taxAmount}}                              | only a key with a dot
          tax=VAT # since 2026                               | comment
          receipt.title=Sorry :-{                            | ends in {
          """)
  void mistakeThatStillLoadsIsReportedWithItsFileAndLine(String line, String warning)
      throws IOException {
    write("en/labels.properties", "total=All \\\r\n  in all\r\n# a \\\r\n" + line + "\r\n");
    GivenContent content = load();

    assertThat(content.diagnostic.run())
        .filteredOn(it -> it.toString().contains("WARN"))
        .singleElement()
        .asString()
        .containsSubsequence("en/labels.properties, line 4: ", warning);
    assertThat(content.templates.select(null, new ReceiptEmail(), null).template().warnings())
        .as("for the preview")
        .singleElement()
        .asString()
        .contains("line 4: ", warning);
  }

  @Test
  void termMayHaveHtmlIfATemplateDoesNotEscapeIt() throws IOException {
    write("en/labels.properties", "legal=<b>Terms</b>\nhint=<b>Hint</b>");
    write("en/receipt/body.html", "{{{label.legal}}} {{label.hint}}");

    assertThat(load().diagnostic.run().toString())
        .contains("line 2: HTML")
        .doesNotContain("line 1: HTML");
  }

  @Test
  void sentenceThatEndsInABraceIsMailedAsTyped() throws IOException {
    write("en/labels.properties", "receipt.message=Sorry :-{\nreceipt.subject=Oh {");

    Email email = load().email("receipt", "{}");

    assertThat(email.subject()).isEqualTo("Oh {");
    assertThat(email.text()).contains("Sorry :-{\n\nOrder: INV");
    assertThat(email.html()).contains("Sorry :-{</p>");
  }

  @Test
  void correctSentencesHaveNoWarning() throws IOException {
    for (String language : languages()) {
      write(
          language + "/labels.properties",
          Files.readString(BUILT_IN.resolve(language + ".properties")));
    }
    write(
        "en_GB/labels.properties",
        """
        own : Order #1, 5 % off, 100%sure, R&D <help@s.example>
        receipt.message=Order #{{orderNumber}} \\
          {{label.own}}
        """);

    assertThat(loadAllKinds().diagnostic.run()).hasSize(1);
  }

  @Test
  void everyKindHasASubjectOfItsOwnInEveryLanguage() throws IOException {
    List<String> languages = languages();
    GivenContent content = loadAllKinds("languages", String.join(",", languages));

    for (String kind : content.kinds.names()) {
      assertThat(languages.stream().map(each -> content.email(kind, in(each))))
          .hasSize(12)
          .allSatisfy(
              email -> assertThat(email.text() + email.html()).doesNotContain("{{", "label."))
          .extracting(Email::subject)
          .doesNotHaveDuplicates();
    }
  }

  @Test
  void usesOnlyTheListedLanguagesTheDefaultOneAndEnglish() {
    GivenContent content = load("languages", "FR_ca, sv,", "language", "de-DE");

    assertThat(subject(content, "fr-FR")).startsWith("Paiement reçu");
    assertThat(subject(content, "en")).startsWith("Payment received");
    assertThat(List.of("id", "ja", "sv", ""))
        .allMatch(other -> subject(content, other).startsWith("Zahlung"));
    assertThat(content.diagnostic.run().toString()).contains("sv/labels.properties");
  }

  @Test
  void frenchHasASpaceBeforeEachColon() {
    GivenContent content = loadAllKinds("languages", "fr");

    for (String kind : content.kinds.names()) {
      assertThat(content.email(kind, in("fr")).text())
          .contains("Commande\u00a0: ")
          .doesNotContainPattern("[^\u00a0]:\\s");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "{{customerEmail}} got this, customer@example.com got this",
    "Sent to, Sent to customer@example.com"
  })
  void noteOfTheShopsCopyPlacesTheAddressOrEndsWithIt(String label, String note)
      throws IOException {
    write("en/labels.properties", "copyOf=" + label);

    assertThat(load().email("receipt", "{'copyOf': 'id', 'copyTo': 'shop@example.com'}").text())
        .startsWith(note + "\n");
  }

  @Test
  void arabicReceiptHasOneKindOfDigits() {
    assertThat(load("languages", "ar").email("receipt", in("ar-SA")).text())
        .contains("150,000")
        .doesNotContainPattern("[٠-٩]");
  }

  @Test
  void upgradeKeepsTheShopsEnglishReceiptForGermanCustomers() throws IOException {
    write("en/receipt/subject.txt", "Our own");
    write("de/labels.properties", "greeting=Hallo\ntotal=Summe");
    GivenContent content = loadAllKinds("language", "de");

    assertThat(subject(content, "de")).isEqualTo("Our own");
    assertThat(content.diagnostic.run().toString()).contains("EMAIL_LANGUAGES=de");
  }

  @Test
  void oneLineChangesOneSentenceInBothParts() throws IOException {
    write(
        "de_CH/labels.properties",
        "receipt.message=Merci <3\\n{{customerName}}: {{#money}}{{data.tip}} CHF{{/money}}");
    GivenContent content = load("languages", "de");

    Email email =
        content.email(
            "receipt",
            "{'customerLocale': 'de-CH', 'customerName': '<b>{{kind}}', 'data': {'tip': 150}}");

    assertThat(email.text()).contains("Merci <3\n<b>{{kind}}: CHF 1.50", "Zwischensumme");
    assertThat(email.html()).contains("Merci &lt;3<br>&lt;b&gt;{{kind}}: CHF 1.50");
    assertThat(content.email("receipt", in("de-DE")).text()).contains("Vielen Dank");
  }

  @Test
  void oneFileAddsALanguageWhichSurvivesABrokenEdit() throws IOException {
    GivenContent content = loadAllKinds();

    write(
        "sv_SE/labels.properties",
        "receipt.subject=Kvitto {{orderNumber}}\nreciept.title=Kvitto\nown.note=Hej");
    write("sv_SE/refund/subject.txt", "{{label.own.note}}");

    assertThat(content.diagnostic.run().toString())
        .contains(
            "stay in English: amount, button.invoice", "reciept.title, which no template uses")
        .doesNotContain("own.note", "has no body");
    assertThat(content.email("refund", in("sv")).subject()).isEqualTo("Hej");

    write("sv_SE/labels.properties", "\0");
    content.templates.reload();
    assertThat(subject(content, "sv")).isEqualTo("Kvitto INV/2026/0042");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {{ordreNumber}}         | use orderNumber
          {{refundAmount}}        | unknown variable refundAmount
          {{label.receipt.title}} | unknown variable label.receipt.title
          {orderNumber}           | as {{orderNumber}}
          {{#orderNumber}}        | unclosed section
          {{orderNumber           | unclosed tag
          ''                      | must not be empty
          """)
  void mistakeInASentenceNamesItsFileAndLine(String sentence, String error) throws IOException {
    write("en/labels.properties", "total=Sum\n\nreceipt.subject = " + sentence);

    assertThatThrownBy(this::load).hasMessageContainingAll("en/labels.properties, line 3: ", error);
  }

  private static Map<String, List<String>> placeholders(String language) throws IOException {
    Pattern tag = Pattern.compile("\\{+[^}]*}+");
    return Files.readAllLines(BUILT_IN.resolve(language + ".properties")).stream()
        .filter(line -> line.matches(".+=.+"))
        .collect(
            Collectors.toMap(
                line -> line.split("=", 2)[0],
                line -> tag.matcher(line).results().map(MatchResult::group).sorted().toList()));
  }

  private static String subject(GivenContent content, String locale) {
    return content.email("receipt", in(locale)).subject();
  }

  private static String in(String locale) {
    return "{'customerLocale': '" + locale + "'}";
  }

  private GivenContent load(String... settings) {
    return GivenContent.withReceiptIn(folder, settings);
  }

  private GivenContent loadAllKinds(String... settings) {
    return GivenContent.in(folder, settings);
  }

  private void write(String file, String text) throws IOException {
    GivenContent.write(folder.resolve(file), text);
  }
}
