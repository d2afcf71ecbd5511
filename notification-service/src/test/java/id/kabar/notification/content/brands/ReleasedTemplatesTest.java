package id.kabar.notification.content.brands;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.content.compose.GivenContent;
import id.kabar.notification.provider.Email;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that version 0.3.0 exported yield the same emails as the built-in templates. */
@Tag("slow")
class ReleasedTemplatesTest {

  private static final Path RELEASED = Path.of("src/test/resources/released/5c86e2f-templates");

  /** Together they take every branch of the templates. */
  private static final List<String> ORDERS =
      List.of(
          "'customerName': 'محمد & <Co>'",
          "'totalAmount': 4000000, 'reference': null, 'reason': null, 'carrier': null, 'trackingNumber': null, 'trackingUrl': null, 'details': {}",
          """
          'taxIncluded': false, 'roundingAmount': 1, 'refundedAmount': 5000000,
          'items': [{'name': 'Tea', 'description': 'Green', 'quantity': 0.5, 'unit': 'kg', 'unitAmount': 200}],
          'adjustments': [{'label': 'Fee', 'amount': 3}, {'label': 'מס', 'amount': 5, 'included': true}]
          """);

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        ".*",
        "partials/.*",
        "(en|id)/.*",
        ".*/labels.*",
        "partials/layout.html|en/refund/body.txt|id/tracking/subject.txt"
      })
  void exportedFilesChangeNoEmail(String files) throws IOException {
    List<String> builtIn = emails();

    export(files);

    assertThat(emails()).containsExactlyElementsOf(builtIn);
  }

  @ParameterizedTest
  @ValueSource(strings = {"greeting", "questions", "why", "atShop", "taxIncluded", "includes"})
  void changedFragmentHasTheSameEffectAsInTheReleasedPartials(String key) throws IOException {
    Files.writeString(
        Files.createDirectory(folder.resolve("en")).resolve("labels.properties"),
        key + "=it's {{own}}");
    List<String> builtIn = emails();

    export("partials/.*");

    assertThat(emails())
        .containsExactlyElementsOf(builtIn)
        .anyMatch(it -> it.contains("it's {{own}}"));
  }

  @Test
  void exportedPartialsAreTranslatedIntoANewLanguage() throws IOException {
    export(".*");
    var content =
        new GivenContent("templates", folder.toString(), "languages", "de,tr", "shop.name", "Toko");

    assertThat(content.email("receipt", "{'customerLocale': 'de'}").text())
        .contains("Guten Tag Sari,", "aufgrund Ihrer Bestellung bei Toko.");
    assertThat(content.email("receipt", "{'customerLocale': 'tr'}").text())
        .contains("Bu e-postayı sipariş verdiğiniz için alıyorsunuz – Toko.");
  }

  @ParameterizedTest
  @CsvSource({"'', en, Rundung", "difference=Rest, en, Rest", "'', de, Sonstiges"})
  void translatedFolderCallsALargeDifferenceRoundingUnlessItsLanguageHasAWord(
      String moreLabels, String listed, String label) throws IOException {
    export("en/.*");
    Path german = Files.move(folder.resolve("en"), folder.resolve("de"));
    Files.writeString(german.resolve("labels.properties"), "rounding=Rundung\n" + moreLabels);

    Email email =
        GivenContent.in(folder, "languages", listed)
            .email(
                "receipt",
                "{'customerLocale': 'de', 'totalAmount': 212, 'currency': 'EUR', 'roundingAmount': 12}");

    assertThat(email.text()).contains(label + ": 0,12");
    assertThat(email.html()).contains(">" + label + "<");
  }

  @ParameterizedTest
  @CsvSource({"en, Rundung, Rundung", "de, Ausgleich, Ausgleich", "en, Rounding, Other"})
  void shopsOwnTermForRoundingAlsoNamesALargeDifference(String language, String term, String label)
      throws IOException {
    GivenContent.write(folder.resolve(language + "/labels.properties"), "rounding=" + term);
    String order =
        "{'customerLocale': '%s', 'totalAmount': 212, 'roundingAmount': 12, 'currency': 'EUR'}"
            .formatted(language);

    Email email = GivenContent.in(folder, "languages", "de").email("receipt", order);

    assertThat(email.text()).contains(label + ": ");
  }

  @Test
  void everyReleasedPathCanBeExported() throws IOException {
    assertThat(new GivenContent().templates.builtInSources().keySet()).containsAll(released());
  }

  private List<String> emails() {
    var content =
        new GivenContent(
            "templates",
            folder.toString(),
            "shop.name",
            "A & B",
            "shop.support-email",
            "help@toko.example");
    List<String> parts = new ArrayList<>();
    for (String kind :
        List.of("confirmation", "receipt", "refund", "shipment", "tracking", "cancellation")) {
      for (String locale : List.of("en", "id", "de")) {
        for (String order : ORDERS) {
          Email email = content.email(kind, "{'customerLocale': '" + locale + "', " + order + "}");
          // The intended differences: the released discount has another minus sign than other
          // amounts, and its Indonesian has one word for quantity and amount.
          Stream.of(email.subject(), email.text(), email.html())
              .map(part -> part.replace("&minus;", "-").replace("Kuantitas:", "Jumlah:"))
              .forEach(parts::add);
        }
      }
    }
    return parts;
  }

  private void export(String pattern) throws IOException {
    for (String file : released()) {
      if (file.matches(pattern)) {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.copy(RELEASED.resolve(file), folder.resolve(file));
      }
    }
  }

  private static List<String> released() throws IOException {
    try (Stream<Path> files = Files.walk(RELEASED)) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> RELEASED.relativize(file).toString())
          .toList();
    }
  }
}
