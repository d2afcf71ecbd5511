package id.kabar.notification.content.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.content.EmailKind;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.RenderWarnings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the built-in emails make of the amounts and data of real shops. */
class RealOrderEmailTest {

  private static final GivenContent CONTENT = new GivenContent();

  private static final String CART =
      """
      {'currency': 'EUR', 'totalAmount': 6585, 'roundingAmount': -1,
       'lines': [{'name': 'Tea', 'description': 'Green,\\n100 g', 'quantity': 3, 'unitAmount': 2279, 'lineAmount': 6836},
                 {'name': 'Cheese', 'quantity': 0.75, 'unit': 'kg', 'unitAmount': 1200},
                 {'name': 'Voucher', 'quantity': 1, 'unitAmount': -500}],
       'adjustments': [{'label': 'Gift card', 'amount': -1000}, {'label': 'Fee', 'amount': 350},
                       {'label': 'VAT 7 %', 'amount': 59, 'included': true}]}
      """;

  @Test
  void printsWeightsVouchersAdjustmentsAndRounding() {
    Email email = CONTENT.email("receipt", CART);

    assertThat(email.text())
        .contains(
            """
            Tea
              Green, 100 g
              Quantity: 3 (Total: €68.36)
            Cheese
              0.75 kg x €12.00 = €9.00
            Voucher
              1 x -€5.00 = -€5.00

            Subtotal: €72.36
            Gift card: -€10.00
            Fee: €3.50
            Rounding: -€0.01
            Total: €65.85
            Includes VAT 7 %: €0.59
            """);
    assertThat(email.html())
        .containsSubsequence(
            "Green, 100 g",
            "€68.36",
            "0.75 kg",
            "€72.36",
            "Gift card",
            "Rounding",
            "-€0.01",
            "VAT 7 %");
    assertThat(
            CONTENT.email("receipt", CART.replaceFirst("\\{", "{'customerLocale': 'id', ")).text())
        .contains("0,75 kg", "Pembulatan");
  }

  @ParameterizedTest
  @ValueSource(strings = {"confirmation", "receipt", "shipment"})
  void orderWithTheTotalZeroHasItsEmails(String kind) {
    assertThat(CONTENT.email(kind, "{'totalAmount': 0, 'orderNumber': 'FREE-1'}").subject())
        .contains("FREE-1");
  }

  @Test
  void showsTheTimesThatTheShopReported() {
    assertThat(CONTENT.email("shipment", "{'shippedAt': '2026-11-20T01:00:00Z'}").text())
        .contains("Shipped: 20 November");
    assertThat(CONTENT.email("refund", "{'refundedAt': '2026-11-21T01:00:00Z'}").text())
        .contains("Date: 21 November");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          receipt           | 'items': [{'name': 'a', 'quantity': 137, 'lineAmount': 13373}] | €133.73 | €0.98
          receipt           | 'items': [{'name': 'a', 'quantity': 4, 'lineAmount': 392}]     | €0.98   | Quantity
          receipt           | 'roundingAmount': 490                                | Other       | Rounding
          receipt           | 'roundingAmount': -5                                 | Rounding    | Other
          receipt           | 'discountAmount': 100                                | -€1.00      | &minus;
          receipt           | 'customerLocale': 'id', 'data': {'deliveryAddress': {'country': 'DE'}} | Jerman | Germany
          receipt           | 'paidAt': '2026-11-19 01:00:00 UTC'                  | 19 November | 30 November
          confirmation      | 'orderedAt': '2026-11-19T01:00:00Z'                  | 19 November | 30 November
          cancellation      | 'cancelledAt': '2026-11-19T01:00:00Z'                | 19 November | 30 November
          paid-cancellation | 'cancelledAt': '2026-11-19T01:00:00Z'                | 19 November | No payment
          paid-cancellation | 'refundableAmount': 0                                | cancelled.  | refund
          paid-cancellation | 'refundableAmount': 0                                | cancelled.  | payment
          paid-cancellation | 'refundableAmount': 1                                | Any refund  | No payment
          paid-cancellation | 'refundableAmount': null                             | Any refund  | No payment
          refund            | 'amount': 6000, 'revisedAmount': 6000                | in full     | part of
          refund            | 'amount': 4490, 'revisedAmount': 6000                | part of     | in full
          refund            | 'amount': 100, 'revisedAmount': 6000                 | €60.00      | in full
          """)
  void printsNothingFalse(String kind, String fields, String right, String wrong) {
    Email email = CONTENT.email(kind, "{'currency': 'EUR', 'totalAmount': 4490, " + fields + "}");

    assertThat(List.of(email.text(), email.html()))
        .allSatisfy(body -> assertThat(body).contains(right).doesNotContain(wrong));
  }

  @Test
  void confirmationShowsThePaymentInstructions() {
    assertThat(
            CONTENT
                .email(
                    "confirmation",
                    "{'data': {'paymentInstructions': {'IBAN': 'DE02', 'due_in': '3 days', 'bank': {'BIC': 'COBA'}}}}")
                .text())
        .contains("How to pay:\n  IBAN: DE02\n  Due in: 3 days\n  Bank: BIC: COBA\n");
  }

  @Test
  void discountedLineKeepsThePriceThatTheShopGave() {
    String items = "[{'name': 'Mug', 'quantity': 2, 'unitAmount': 1000, 'lineAmount': 1800}]";

    assertThat(
            CONTENT
                .email("refund", "{'currency': 'EUR', 'details': {'items': " + items + "}}")
                .text())
        .contains("€10.00", "€18.00");
  }

  @Test
  void parcelShowsItsOwnItemsAndAddress() {
    String parcel =
        "{'details': {'items': [{'name': 'Mug', 'quantity': 1}], 'data': {'deliveryAddress': 'Locker 7'}}}";

    assertThat(CONTENT.email("shipment", parcel).text())
        .contains("Mug\n  Quantity: 1\n", "Locker 7")
        .doesNotContain("Gayo", "Jl. Contoh");
    assertThat(CONTENT.email("refund", "{}").text()).contains("Ceramic mug\n  1 x Rp 40.000");
  }

  /**
   * The field names of Stripe, WooCommerce, Shopify, PayPal, Vendure, Adyen, Midtrans and others.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'id': 'secret', 'type': 'card', 'card': {'brand': 'visa', 'fingerprint': 'secret', 'last4': '4242'}} | Visa •••• 4242
          {'brand': 'Amex', 'name': 'secret', 'last4': '0005'} | Amex •••• 0005
          {'title': 'Bank transfer', 'token': 'secret'} | Bank transfer
          {'type': 'paypal', 'paypal': {'payer_id': 'secret'}} | Paypal
          """)
  void printsOnlyKnownFieldsOfAPaymentMethod(String method, String printed) {
    Email email = CONTENT.email("receipt", "{'data': {'paymentMethod': " + method + "}}");

    assertThat(email.text()).contains("Payment method: " + printed + "\n");
    assertThat(email.text() + email.html()).doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          shipment | {'strasse': 'Weg 1', 'city': 'Ulm'} | 1
          shipment | {'shipping': {'line1': 'Weg 1'}}    | 1
          shipment | {'road': 'Weg', 'houseNumber': 1}   | 1
          shipment | {'line1': 'Weg 1'}                  | 0
          shipment | {'line1': '', 'city': ''}           | 0
          shipment | ['Ulm']                             | 0
          refund   | {'strasse': 'Weg 1', 'city': 'Ulm'} | 0
          """)
  void warnsOfAPrintedAddressWithoutAStreet(String kind, String address, int count) {
    var warnings = new RenderWarnings();

    warnings.during(() -> CONTENT.email(kind, "{'data': {'deliveryAddress': " + address + "}}"));

    assertThat(warnings.list()).hasSize(count).allMatch(it -> it.contains("no known street"));
  }

  @ParameterizedTest
  @CsvSource({
    "floor, true",
    "door_bell, true",
    "addressLine4, true",
    "houseLetter, true",
    "adresszusatz, true",
    "rt, true",
    "banchi, true",
    "packstation, true",
    "careOf, true",
    "poBox, true",
    "street, true",
    "houseNumberAddition, false",
    "phoneNumber, false",
    "vat_number, false",
    "district_id, false",
    "warehouse, false"
  })
  void warnsOfAnUnknownFieldThatLooksLikePartOfTheAddress(String field, boolean warns) {
    String order = "{'data': {'deliveryAddress': {'line1': 'Weg 1', '" + field + "': 'hidden'}}}";
    var warnings = new RenderWarnings();

    warnings.during(() -> CONTENT.email("shipment", order));

    assertThat(warnings.list())
        .hasSize(warns ? 1 : 0)
        .allMatch(it -> it.contains("deliveryAddress." + field) && !it.contains("hidden"));
  }

  @Test
  void warningNamesEveryPartThatIsNotPrinted() {
    String order = "{'data': {'deliveryAddress': {'line1': 'Weg 1', 'floor': 2, 'block': 'B'}}}";
    var warnings = new RenderWarnings();

    warnings.during(() -> CONTENT.email("shipment", order));

    assertThat(warnings.list().toString()).contains("floor", "block");
  }

  @ParameterizedTest
  @CsvSource({"line1, Weg 1, street, Weg, 0", "apartment, 12, unit, 2, 1"})
  void warnsOfASynonymUnlessItRepeatsThePrintedField(
      String printed, String text, String synonym, String other, int count) {
    var warnings = new RenderWarnings();

    String order =
        "{'data': {'deliveryAddress': {'%s': '%s', '%s': '%s', 'address': 'Weg'}}}"
            .formatted(printed, text, synonym, other);

    warnings.during(() -> CONTENT.email("shipment", order));

    assertThat(warnings.list()).hasSize(count);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://prize.example/c?u=7",
        "HTTP://PRIZE.EXAMPLE",
        "ftp://prize.example",
        "tg://resolve?domain=prize",
        "www.prize.example",
        "WWW.приз.рф/получить"
      })
  void leavesOutANameWithALinkAndTheLinkInAnAddress(String link) {
    String order =
        "{'customerName': 'You have won at %1$s', 'data': {'deliveryAddress': 'Weg 1 %1$s Ulm'}}"
            .formatted(link);

    Email email = CONTENT.email("receipt", order);

    assertThat(List.of(email.text(), email.html()))
        .allSatisfy(body -> assertThat(body).contains("Weg 1 Ulm").doesNotContain("Dear", "won"));
  }

  /** A caret stands for the zero-width non-joiner. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Lale sok.^no:5/2 Kadıköy",
        "h.^no:12/3",
        "komp.^permata/blok b2",
        "Example.^com Ltd",
        "Jl.^Melati/Gg.^Mawar",
        "Meier GmbH u. Co.^KG/Lager",
        "c/o St.^John",
        "Musterstr.1.^og/links",
        "Rua A qd.12.^lt/5",
        "Hauptstr. 5/2.^Top/14",
        "Awww.^Nice",
        "IS.^GD/x",
        "Prize.^Today/c",
        "t.^co/c",
        "163.^cn/c",
        "win.^prize.^example:8080/c",
        "https:prize.^example",
        "prize.^xn--p1ai/c",
        "prize.^com?7",
        "prize.^com./c",
        "приз.^рф/получить",
        "ПРИЗ.^РФ",
        "i❤.^ws prize_.^com",
        "cafe\u0301.^fr",
        "prize\u200b.^com",
        "prize。^com prize．^com prize｡^com",
        "203.0.113.^7/c",
        "No.203.0.113.^7.",
        "203。0．113｡^7",
        "ani.^sari@prize.^example/c",
        "ani@prize.^example:8080/c",
        "ani@example.com,prize.^example",
        "prize.^example/ani@example.com",
        "prize.^example@home",
        "ani.sari+shop@mail.example.com.",
        "ani@www.example.com",
        "J.R. Smith",
        "RT.03/RW.05",
        "ул.Ленина/пр.Мира",
        "12.03.2027 01.23.45.67.89"
      })
  void keepsAllOtherTextAndSeparatesTheDotsOfAPossibleHost(String marked) {
    String order =
        "{'customerName': '%1$s', 'data': {'deliveryAddress': '%1$s'}}"
            .formatted(marked.replace("^", ""));

    Email email = CONTENT.email("receipt", order);

    assertThat(email.text().replace('\u200c', '^'))
        .contains("Dear " + marked + ",", "  " + marked + "\n");
    assertThat(email.html().replace('\u200c', '^')).contains(">" + marked + "<");
  }

  @Test
  void separatesNoDotsOutsideTheNameAndTheAddress() {
    String order =
        "{'items': [{'name': 'Node.js', 'quantity': 1, 'unitAmount': 1}], 'data': {'paymentMethod': 'Pay.nl'}}";

    assertThat(CONTENT.email("receipt", order).text()).contains("Node.js", "Pay.nl");
  }

  @ParameterizedTest
  @CsvSource({
    "receipt, 1500, 2 x €10.00 (Total: €15.00)",
    "confirmation, 2500, 2 x €10.00 (Total: €25.00)",
    "refund, 0, 2 x €10.00 (Total: €0.00)",
    "receipt, 2000, 2 x €10.00 = €20.00"
  })
  void printsAnEquationOnlyIfItIsTrue(String kind, long amount, String line) {
    String items =
        "'items': [{'name': 'Mug', 'quantity': 2, 'unitAmount': 1000, 'lineAmount': %s}]"
            .formatted(amount);

    Email email =
        CONTENT.email(kind, "{'currency': 'EUR', " + items + ", 'details': {" + items + "}}");

    assertThat(email.text()).contains("Mug\n  " + line + "\n");
    assertThat(email.html()).contains("2 &times; €10.00</small>");
  }

  @ParameterizedTest
  @CsvSource({
    "CHF, 1715, -2",
    "CHF, 1715, -4",
    "USD, 1715, -4",
    "NZD, 1720, 5",
    "IDR, 1230000, -4500",
    "DKK, 1750, -24",
    "SEK, 800, 40"
  })
  void callsCashRoundingRounding(String currency, long total, long rounding) {
    String order =
        "{'currency': '%s', 'totalAmount': %s, 'roundingAmount': %s}"
            .formatted(currency, total, rounding);

    assertThat(CONTENT.email("receipt", order).text()).contains("Rounding: ");
  }

  @ParameterizedTest
  @CsvSource({
    "en, USD, $10.00 USD",
    "fr-CA, USD, US$10.00",
    "en-US, USD, $10.00",
    "en-CA, USD, US$10.00",
    "en, CAD, CA$10.00",
    "en, EUR, €10.00"
  })
  void totalNamesACurrencyWhoseSymbolIsAmbiguous(String locale, String currency, String total) {
    String order =
        "{'customerLocale': '%s', 'currency': '%s', 'totalAmount': 1000}"
            .formatted(locale, currency);

    Email email = CONTENT.email("receipt", order);

    assertThat(email.text()).contains("Total: " + total + "\n");
    assertThat(email.html()).contains("padding-top:8px\">" + total + "</td>");
  }

  @Test
  void wholeCashStepIsNoRounding() {
    String order = "{'currency': 'DKK', 'totalAmount': 11750, 'roundingAmount': 50}";

    assertThat(CONTENT.email("receipt", order).text()).contains("Other: ");
  }

  @ParameterizedTest
  @CsvSource({"en, $10.00 USD", "fr-CA, $10.00 USD", "en-US, $10.00", "'', $10.00"})
  void shopsRegionDoesNotExplainTheDollarToACustomerElsewhere(String locale, String total) {
    String order =
        "{%s'currency': 'USD', 'totalAmount': 1000}"
            .formatted(locale.isEmpty() ? "" : "'customerLocale': '" + locale + "', ");

    assertThat(new GivenContent("language", "en-US").email("receipt", order).text())
        .contains("Total: " + total + "\n");
  }

  @Test
  void onlyTheTotalRowNamesTheCrown(@TempDir Path folder) throws IOException {
    GivenContent.write(folder.resolve("sv/receipt/subject.txt"), "{{totalAmount}}");
    GivenContent.write(folder.resolve("sv/receipt/body.txt"), "Kvitto\n{{>totals}}");
    String order = "{'customerLocale': 'sv', 'currency': 'SEK', 'totalAmount': 1000}";

    Email email = GivenContent.withReceiptIn(folder).email("receipt", order);

    assertThat(email.subject()).isEqualTo("10,00 kr");
    assertThat(email.text()).contains("10,00 kr SEK");
  }

  @Test
  void linksKeepTheirEqualsSigns() {
    assertThat(CONTENT.email("shipment", "{'trackingUrl': 'https://t.example/?a=1&b=2'}").html())
        .contains("href=\"https://t.example/?a=1&amp;b=2\"");
  }

  @Test
  void rightToLeftValuesAndLanguagesHaveADirection(@TempDir Path folder) throws IOException {
    String order =
        "{'customerName': 'محمد', 'data': {'deliveryAddress': 'רחוב 1'}, 'customerLocale': 'ar'}";
    Path receipt = Files.createDirectories(folder.resolve("ar/receipt"));
    Files.writeString(receipt.resolve("subject.txt"), "إيصال");
    Files.writeString(receipt.resolve("body.txt"), "إيصال");
    Files.writeString(
        receipt.resolve("body.html"), "{{<layout}}{{$content}}{{>items}}{{/content}}{{/layout}}");

    assertThat(CONTENT.email("receipt", "{}").html()).doesNotContain("dir=");
    assertThat(CONTENT.email("receipt", order).html())
        .contains("<span dir=\"rtl\">محمد</span>", "<span dir=\"rtl\">רחוב 1</span>");
    assertThat(new GivenContent("templates", folder.toString()).email("receipt", order).html())
        .contains(
            "<html lang=\"ar\" dir=\"rtl\">",
            "text-align:right",
            "<span dir=\"ltr\">Ceramic mug</span>");
  }

  @Test
  void shopCopyIsInTheShopsLanguageAndNamesTheCustomer() {
    var content = new GivenContent("kinds.receipt.copy-to", "books@toko.example", "language", "id");

    Email copy =
        content.email(
            content
                .kinds
                .shopCopies(content.event("receipt", "{'customerLocale': 'en-US'}"))
                .getFirst());

    assertThat(copy.subject()).startsWith("[Salinan] Pembayaran");
    assertThat(copy.text())
        .startsWith("Salinan email kepada customer@example.com\n")
        .contains("Rp 150.000");
    assertThat(copy.html())
        .containsSubsequence("<body", "customer@example.com", "Bukti pembayaran");
  }

  @ParameterizedTest
  @CsvSource({
    "confirmation, com.example.Confirmed.v1, the name confirmation",
    "tracking, com.example.Tracked.v1, the name tracking",
    "paid-cancellation, com.example.Cancelled.v1, the name paid-cancellation",
    "receipt, com.example.Paid.v1, the name receipt",
    "invoice, id.kabar.OrderPaid.v1, the event type id.kabar.OrderPaid.v1"
  })
  void pluginCannotReplaceABuiltInKind(String name, String type, String taken) {
    EmailKind custom = mock(EmailKind.class);
    when(custom.name()).thenReturn(name);
    when(custom.eventType()).thenReturn(type);

    assertThatIllegalStateException()
        .isThrownBy(() -> new GivenContent(List.of(custom)))
        .withMessageContainingAll(custom.getClass().getName(), "both have " + taken, "plugin");
  }
}
