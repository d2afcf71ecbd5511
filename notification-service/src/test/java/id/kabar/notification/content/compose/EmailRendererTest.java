package id.kabar.notification.content.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.notification.event.DerivedEvents;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.ReportKey;
import id.kabar.notification.provider.Email;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The built-in emails. */
class EmailRendererTest {

  private static final GivenContent DEFAULTS = new GivenContent();
  private static final GivenContent SHOP =
      new GivenContent(
          "from",
          "Toko Sari <no-reply@toko.example>",
          "shop.support-email",
          "help@toko.example",
          "time-zone",
          "Asia/Jakarta");

  private static final String MINIMAL = "{'totalAmount': 15000000}";

  @Test
  void rendersAnEventWithOnlyTheRequiredFields() {
    Email email = DEFAULTS.email("receipt", MINIMAL);
    assertThat(email.to()).isEqualTo("customer@example.com");
    assertThat(email.from()).isEqualTo("no-reply@kabar.id");
    assertThat(email.replyTo()).isNull();
    assertThat(email.subject())
        .isEqualTo("Payment received for order 01939c5a-7a3e-7c11-8a52-3f1d2b6c9e02");
    assertThat(email.html()).startsWith("<!doctype html>");
    assertThat(List.of(email.text(), email.html()))
        .allSatisfy(
            part ->
                assertThat(part)
                    .contains("3f1d2b6c9e02", "Rp 150.000", "30 November 2026, 10:15 UTC")
                    .doesNotContain("Subtotal", "Dear", "Questions", "invoice"));
  }

  @Test
  void itemizesTheReceipt() {
    Email email = SHOP.email("receipt", "{}");
    assertThat(email.text())
        .isEqualTo(
            """
            Dear Sari,

            Thank you for your payment. Here is your receipt.

            Order: INV/2026/0042
            Paid: 30 November 2026, 17:15 WIB
            Payment method: QRIS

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

            View invoice: https://shop.example/invoices/0042

            Questions? Contact us at help@toko.example
            You are receiving this email because you placed an order with Toko Sari.
            """);
    assertThat(email.html())
        .contains(
            "Rp 105.000",
            "Rp 145.000",
            "href=\"mailto:help@toko.example\"",
            "href=\"https://shop.example/invoices/0042\"");
    assertThat(email.replyTo()).isEqualTo("help@toko.example");
    assertThat(email.headers()).containsEntry("Auto-Submitted", "auto-generated");
  }

  @Test
  void addsTaxThatIsNotIncludedInThePrices() {
    Email email =
        SHOP.email(
            "receipt",
            "{'totalAmount': 1080, 'taxAmount': 80, 'currency': 'USD', 'customerLocale': 'en-US'}");
    assertThat(email.text()).contains("Subtotal: $10.00\nTax: $0.80\nTotal: $10.80\n");
  }

  @Test
  void distinguishesPartialAndFullRefunds() {
    assertThat(SHOP.email("refund", "{}").text())
        .contains("part of your order", "This refund: Rp 40.000")
        .doesNotContain("Total refunded");
    assertThat(SHOP.email("refund", "{'refundedAmount': 15000000}").text())
        .contains("in full", "This refund: Rp 40.000", "Total refunded: Rp 150.000");
  }

  @ParameterizedTest
  @CsvSource({
    "receipt, en, Payment received for order INV/2026/0042",
    "receipt, id, Pembayaran untuk pesanan INV/2026/0042 telah diterima",
    "refund, en, 'Refund of IDR 40,000 for order INV/2026/0042'",
    "refund, id, Pengembalian dana Rp 40.000 untuk pesanan INV/2026/0042",
    "shipment, en, Your order INV/2026/0042 has shipped (package SH-0031)",
    "shipment, id, Pesanan INV/2026/0042 telah dikirim (paket SH-0031)",
    "tracking, en, Tracking details for order INV/2026/0042 (package SH-0031)",
    "tracking, id, Info pelacakan pesanan INV/2026/0042 (paket SH-0031)",
    "confirmation, en, We have received your order INV/2026/0042",
    "confirmation, id, Pesanan INV/2026/0042 telah kami terima",
    "cancellation, en, Your order INV/2026/0042 was cancelled",
    "cancellation, id, Pesanan INV/2026/0042 telah dibatalkan"
  })
  void rendersEveryKindCompletelyAndWithoutTheAddress(String kind, String locale, String subject) {
    Email email = SHOP.email(kind, "{'customerLocale': '" + locale + "'}");
    assertThat(email.subject()).isEqualTo(subject);
    assertThat(email.text() + email.html() + email).doesNotContain("{{", "}}", "null", "customer@");
    assertThat(email.text() + DEFAULTS.email(kind, MINIMAL).text()).doesNotContain("\n\n\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"id-ID", "id_ID.UTF-8", " ID ", "in", "id@euro", "id-ID,id;q=0.9"})
  void usesTheCustomersLanguageAndTheShopsTimeZone(String locale) {
    Email email =
        SHOP.email("receipt", "{'customerLocale': '" + locale + "', 'customerName': 'Sari <3'}");
    assertThat(email.text())
        .startsWith("Halo Sari <3,\n\nTerima kasih")
        .contains("Rp 150.000", "30 November 2026, 17:15 WIB");
    assertThat(email.html()).contains("Sari &lt;3", "lang=\"id\"");
  }

  @Test
  void fallsBackToTheDefaultLanguage() {
    Email email = DEFAULTS.email("receipt", "{'customerLocale': 'fr'}");
    assertThat(email).isEqualTo(DEFAULTS.email("receipt", "{'customerLocale': 'en-GB'}"));
    assertThat(email.text()).contains("IDR 150,000", "30 November 2026, 10:15 UTC");
  }

  @Test
  void sameEventYieldsTheSameBytes() {
    assertThat(new GivenContent().email("receipt", "{}"))
        .isEqualTo(DEFAULTS.email("receipt", "{}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "confirmation",
        "receipt",
        "refund",
        "shipment",
        "tracking",
        "cancellation",
        "paid-cancellation"
      })
  void customerTextStaysText(String kind) {
    Email email =
        SHOP.email(
            kind,
            """
            {'orderNumber': '<i>\\r\\nBcc: =?utf-8?q?x?=', 'customerName': '<i>{{orderId}}',
             'items': [{'name': '<i>', 'sku': '<i>', 'unit': '<i>', 'description': '<i>', 'quantity': 1, 'unitAmount': 0}],
             'adjustments': [{'label': '<i>', 'amount': 1}, {'label': '<i>', 'amount': 1, 'included': true}],
             'details': {'items': [{'name': '<i>', 'quantity': 1}], 'data': {'paymentInstructions': {'<i>': '<i>'}}},
             'reason': '<i>', 'carrier': '<i>', 'trackingUrl': 'javascript:x',
             'data': {'deliveryAddress': {'city': '<i>'}, 'invoiceUrl': 'https://a.example/\\'><i>'}}
            """);
    assertThat(email.html()).contains("&lt;i&gt;{{orderId}}").doesNotContain("<i>", "javascript");
    assertThat(email.subject()).contains("<i> Bcc:").doesNotContain("=?");
  }

  @Test
  void rendersFiveHundredItemsOfTheMaximumLength() {
    String item =
        "{'name': '"
            + "x".repeat(250)
            + "', 'sku': '"
            + "y".repeat(100)
            + "', 'quantity': 3, 'unitAmount': 700}";
    Email email =
        SHOP.email(
            "receipt", "{'totalAmount': 1050000, 'items': " + Collections.nCopies(500, item) + "}");
    assertThat(email.text().lines().filter("  3 x Rp 7 = Rp 21"::equals)).hasSize(500);
    assertThat(email.html().lines().filter(line -> line.contains(">Rp 21<"))).hasSize(500);
  }

  @Test
  void ignoresOptionalFieldsOfAnotherShape() {
    String odd =
        "{'totalAmount': 15000000, 'items': ['a', null], 'data': 7, 'taxAmount': 'x', 'taxIncluded': 1, 'customerName': {}, 'customerLocale': 'C'}";
    assertThat(SHOP.email("receipt", odd)).isEqualTo(SHOP.email("receipt", MINIMAL));
  }

  @Test
  void showsTheShopsLogoAndKeepsButtonsReadableOnALightColor() {
    Email email =
        new GivenContent(
                "shop.name",
                "A & B",
                "shop.logo-url",
                "https://a.example/l.png",
                "shop.color",
                "fd0",
                "reply-to",
                "Help <a@a.example>")
            .email("shipment", "{}");
    assertThat(email.html())
        .contains("src=\"https://a.example/l.png\" alt=\"A &amp; B\"", "#ffdd00", "color:#000000");
    assertThat(email.replyTo()).isEqualTo("Help <a@a.example>");
  }

  @ParameterizedTest
  @CsvSource({
    "shop.color, greenish, email.shop.color",
    "shop.logo-url, logo.png, email.shop.logo-url",
    "shop.support-email, help, email.shop.support-email",
    "reply-to, a@a.example;b@a.example, email.reply-to",
    "kinds.refund.copy-to, accounting, email.kinds.refund.copy-to",
    "kinds.refunds.copy-to, a@a.example, 'cancellation, confirmation, paid-cancellation, receipt, refund, shipment, tracking'"
  })
  void rejectsInvalidSettings(String name, String value, String message) {
    assertThatThrownBy(() -> new GivenContent(name, value)).hasMessageContaining(message);
  }

  @Test
  void shopCopyIsASeparateEmailWithAStableId() {
    var content = new GivenContent("kinds.refund.copy-to", "accounting@toko.example");
    Envelope refund = content.event("refund", "{}");
    Envelope copy = content.kinds.shopCopies(refund).getFirst();

    assertThat(copy.eventId())
        .isNotEqualTo(refund.eventId())
        .isEqualTo(content.kinds.shopCopies(refund).getFirst().eventId());
    assertThat(content.email(copy).to()).isEqualTo("accounting@toko.example");
    assertThat(content.email(copy).subject())
        .isEqualTo("[Copy] " + content.email(refund).subject());
    assertThat(content.kinds.shopCopies(copy)).isEmpty();
    assertThat(content.kinds.shopCopies(content.event("receipt", "{}"))).isEmpty();
  }

  @Test
  void eachAddressOfAListGetsACopyAndTheFirstKeepsItsId() {
    var content =
        new GivenContent(
            "kinds.refund.copy-to",
            "Toko, Inc. <a@toko.example>; b@toko.example (B, C), A@toko.example, D <d@toko.example>,");
    var yaml =
        new GivenContent(
            "kinds.refund.copy-to[0]",
            "a@toko.example",
            "kinds.refund.copy-to[1]",
            "d@toko.example");
    Envelope refund = content.event("refund", "{}");

    List<Envelope> copies = content.kinds.shopCopies(refund);

    assertThat(copies)
        .map(copy -> content.email(copy).to())
        .containsExactly("a@toko.example", "b@toko.example", "d@toko.example");
    assertThat(copies)
        .map(Envelope::eventId)
        .doesNotHaveDuplicates()
        .startsWith(UUID.nameUUIDFromBytes(("copy:" + refund.eventId()).getBytes(UTF_8)));
    assertThat(copies).map(ReportKey::of).doesNotHaveDuplicates();
    assertThat(content.kinds.copyRecipient("refund", copies.getLast().eventId(), refund.eventId()))
        .contains("d@toko.example");
    assertThat(yaml.kinds.shopCopies(refund))
        .map(copy -> yaml.email(copy).to())
        .containsExactlyInAnyOrder("a@toko.example", "d@toko.example");
  }

  @Test
  void resendKeepsTheItems() {
    Envelope original = SHOP.event("receipt", "{}");
    Email resent =
        SHOP.email(
            DerivedEvents.resend(original, UUID.randomUUID(), "new@example.com", Instant.EPOCH));
    assertThat(resent.to()).isEqualTo("new@example.com");
    assertThat(resent.html()).isEqualTo(SHOP.email(original).html());
  }
}
