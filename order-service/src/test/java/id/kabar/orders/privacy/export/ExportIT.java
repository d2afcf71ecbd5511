package id.kabar.orders.privacy.export;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import id.kabar.orders.event.Event;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** In the requests, # stands for a text that is unique to the test. */
@WholeService
@Tag("slow")
@Tag("sql")
class ExportIT {

  private static final String FILE = "'attachments': [{'name': '%s.txt', 'content': 'YQ=='}]";

  @Autowired Shop shop;

  private final String unique = UUID.randomUUID().toString();

  private record Export(ArrayNode entries, int notIncluded, int pages) {}

  @Test
  void customersWhoShareACorrectedOrderGetNothingOfEachOther() {
    pay("A#", "Budi#", "'customerName': 'Ani Wijaya', 'data': {'login': 'budi#@example.com'}");
    email("a#", "'orderNumber': 'A#', 'data': {'note': 'Ani at BUDI#@example.com'}");
    report(
        "/corrections",
        "'orderNumber': 'A#', 'customerEmail': 'ani#@example.com', 'reason': 'she phoned', 'requestedBy': 'sari'");
    pay("B#", "budi#", "'customerName': 'Budi Santoso'");

    Export anisOrders = export("ANI#", "orders");
    Export anisEmails = export("ANI#", "requestedEmails");
    Export budisOrders = export("budi#", "orders");
    Export budisEmails = export("budi#", "requestedEmails");

    assertThat(anisOrders.entries() + " " + anisEmails.entries())
        .contains("Ani Wijaya", "Ani at (another address)")
        .doesNotContainIgnoringCase("budi")
        .doesNotContain(text("B#"), "phoned", "sari");
    assertThat(anisOrders.entries().at("/0/addressCorrectedAt")).hasSize(1);
    assertThat(budisOrders.entries().toString())
        .contains("Budi Santoso")
        .doesNotContain("Ani", text("ani#"), text("A#"));
    assertThat(budisEmails.entries()).isEmpty();
    assertThat(List.of(anisOrders, anisEmails, budisOrders, budisEmails))
        .map(Export::notIncluded)
        .containsExactly(0, 0, 1, 1);
  }

  @Test
  void formerAddressStaysHiddenAfterItWasErased() {
    pay("#", "budi#", "'customerName': 'Ani Wijaya'");
    email(
        "#",
        "'orderNumber': '#', 'message': {'subject': 'For Budi#@example.com.', 'html': 'ani#@example.comとbudi#@example.com <img src=https://s.example/logo@2x.png>', 'text': 'Sent to\\nbudi#@example.com, see ?to=budi#%40example.com or ask ani#@example.com'}");
    report("/corrections", "'orderNumber': '#', 'customerEmail': 'ani#@example.com'");
    String erasure = text("{'address': 'budi#@example.com', 'formerOnly': true}");
    assertThat(shop.post("/erasures", erasure, Shop.operator()).text("kept")).isEqualTo("1");

    JsonNode email = export("ani#", "requestedEmails").entries().required(0);

    assertThat(email.required("to").asString()).isEqualTo(text("ani#@example.com"));
    assertThat(email.required("subject").asString()).isEqualTo("For (another address).");
    assertThat(email.required("html").asString()).doesNotContain("budi").contains("s.example/");
    assertThat(email.required("text").asString())
        .isEqualTo(
            text("Sent to\n(another address), see (another address) or ask ani#@example.com"));
  }

  @Test
  void orderWhoseCorrectionFailedIsOnlyCounted() {
    pay("#", "budi#", "'customerName': 'Ani Wijaya'");
    email("#", "'orderNumber': '#'");
    shop.sql()
        .update(
            """
            with report as (insert into rejected_report (kind, order_number, problem) values ('correction', ?, '{}') returning id)
            insert into rejected_row (row_key, report_id) select '1@1', id from report
            """,
            unique);
    try {
      assertThat(List.of(export("budi#", "orders"), export("budi#", "requestedEmails")))
          .allMatch(it -> it.entries().isEmpty() && it.notIncluded() == 1);
    } finally {
      shop.sql().update("delete from rejected_report where order_number = ?", unique);
    }
  }

  @Test
  void orderHasItsRefundsParcelsAndOneEmailForEachEvent() {
    String item = "'items': [{'name': 'Kopi', 'quantity': 1, 'unitAmount': 9}]";
    String placed = "'customerEmail': 'ani#@example.com', 'totalAmount': 9, ";
    List<String> orders = new ArrayList<>();
    orders.add(report("/orders", placed + "'orderNumber': '#', 'payLater': true, " + item));
    pay("#", "ani#", FILE.formatted("invoice"));
    report("/shipments", "'orderNumber': '#', 'reference': 'P', 'carrier': 'JNE', " + item);
    report("/shipments", "'orderNumber': '#', 'reference': 'P', 'trackingNumber': 'T-1'");
    report("/refunds", "'orderNumber': '#', 'reference': 'R', 'amount': 1, 'reason': 'Dented'");
    report("/cancellations", "'orderNumber': '#'");
    orders.add(report("/orders", placed + "'orderNumber': 'C#'"));
    report("/cancellations", "'orderNumber': 'C#'");
    orders.add(pay("S#", "ani#", "'notify': false"));

    ArrayNode exported = export("ani#", "orders").entries();

    assertThat(exported.get(0).toString()).contains("Kopi", "JNE", "T-1", "Dented", "invoice.txt");
    assertThat(exported.findValuesAsString("kind"))
        .containsExactly(
            "confirmation",
            "receipt",
            "shipment",
            "tracking",
            "refund",
            "paid-cancellation",
            "cancellation");
    for (int i = 0; i < orders.size(); i++) {
      assertThat(exported.get(i).findValuesAsString("id"))
          .containsExactlyInAnyOrderElementsOf(shop.inOutbox(orders.get(i), "eventId"));
    }
    String types = "select event_type from outbox_event where aggregate_id = ?";
    assertThat(
            orders.stream()
                .flatMap(it -> shop.sql().queryForList(types, String.class, it).stream()))
        .as("A new type of event needs a report in this test, and a row in ExportSql.ORDERS")
        .hasSameElementsAs(Event.types().filter(it -> !it.equals("EmailRequested")).toList());
  }

  @Test
  void orderHasItsSilentCancellationAndAllItsAmounts() {
    String paid = pay("P#", "ani#", "'taxAmount': 1, 'taxIncluded': true");
    shop.sql().update("update orders set rounding_amount = 2 where id = ?::uuid", paid);
    report("/cancellations", "'orderNumber': 'P#', 'notify': false");
    String placed = "'orderNumber': 'R#', 'customerEmail': 'ani#@example.com', ";
    report("/orders", placed + "'totalAmount': 8");
    report("/orders", placed + "'totalAmount': 9, 'revision': 2");

    ArrayNode orders = export("ani#", "orders").entries();

    assertThat(orders.valueStream().map(it -> it.hasNonNull("cancelledAt")))
        .containsExactly(true, false);
    assertThat(List.of("/0/taxIncluded", "/0/roundingAmount", "/1/totalChanges/0/from"))
        .map(path -> orders.at(path).toString())
        .containsExactly("true", "2", "8");
  }

  @Test
  void silentConfirmationIsNoEmail() {
    String placed = "'customerEmail': 'ani#@example.com', 'totalAmount': 9, 'payLater': true";
    report("/orders", "'orderNumber': '#', 'notify': false, " + placed);
    assertThat(export("ani#", "orders").entries().required(0).required("emails")).isEmpty();

    report("/cancellations", "'orderNumber': '#'");

    assertThat(export("ani#", "orders").entries().findValuesAsString("kind"))
        .containsExactly("cancellation");
  }

  @Test
  void secretAndPrivateEmailsAreListedWithoutContent() {
    String to = "'to': 'ani#@example.com', ";
    email("1#", to + "'secret': true, 'data': {'code': 'hidden'}, " + FILE.formatted("hidden"));
    email(
        "2#",
        to
            + "'secret': true, 'reference': 'R', 'message': {'subject': 'hidden', 'text': 'hidden'}");
    email("3#", to + "'message': {'subject': 'hidden', 'text': 'hidden'}");
    email(
        "4#",
        to
            + "'reference': 'R', 'message': {'subject': 'Hello', 'text': 'Shown'}, "
            + FILE.formatted("terms"));

    ArrayNode emails = export("ani#", "requestedEmails").entries();

    assertThat(emails.valueStream().map(it -> it.get("contentOmitted").asString("")))
        .containsExactly("secret", "secret", "private", "");
    assertThat(emails.toString())
        .contains("Hello", "Shown", "terms.txt")
        .doesNotContain("hidden", "YQ==");
  }

  @Test
  void mimeMessageHasNoCcOrBccAndTheirCopiesHaveNoContent() {
    String mime =
        """
        From: shop@example.com
        To: ani#@example.com
        Cc: cc#@example.com
        Bcc: bcc#@example.com
        Subject: Your order
        Content-Type: multipart/mixed; boundary=b

        --b
        Content-Type: text/plain; charset=iso-8859-1
        Content-Transfer-Encoding: quoted-printable

        Dear Zo=EB
        --b
        Content-Type: text/plain; name=bill.txt

        file content
        --b--
        """;
    String encoded = Base64.getEncoder().encodeToString(text(mime).getBytes(UTF_8));
    for (String name : List.of("ani#", "cc#", "bcc#")) {
      email(
          name,
          "'to': '%s@example.com', 'reference': 'R#', 'message': {'mime': '%s'}"
              .formatted(name, encoded));
    }

    Export ani = export("ani#", "requestedEmails");

    assertThat(ani.entries().toString())
        .contains("Your order", "Dear Zoë", "bill.txt")
        .doesNotContain(text("cc#@"), "file content");
    assertThat(ani.notIncluded()).isEqualTo(2);
    assertThat(export("bcc#", "requestedEmails").entries().toString())
        .contains("about another person")
        .doesNotContain(text("ani#"), "Zoë", "Your order", text("R#"));
  }

  @Test
  void emailsToOthersAndResentOnesAreOnlyCounted() {
    pay("N#", "ani#", "'customerName': 'Ani'");
    email("gift#", "'orderNumber': 'N#', 'to': 'friend#@example.com', 'data': {'from': 'Ani'}");
    email("staff#", "'to': 'staff#@example.com', 'customerEmail': 'ani#@example.com'");
    String resent = email("resent#", "'to': 'ani#@example.com'");
    shop.post("/emails/" + resent + "/recipients", text("{'to': 'budi#@example.com'}"));

    assertThat(List.of(export("ani#", "requestedEmails"), export("budi#", "requestedEmails")))
        .allMatch(it -> it.entries().isEmpty())
        .map(Export::notIncluded)
        .containsExactly(3, 1);
    assertThat(export("friend#", "requestedEmails").entries().toString())
        .contains("about another person")
        .doesNotContain("Ani", text("N#"));
  }

  @Test
  void pagesEndByRowsOrBySizeAndMissNothing() {
    shop.sql()
        .update(
            """
            insert into orders (id, version, customer_email, total_amount, currency, status, created_at, data)
            select gen_random_uuid(), 0, ?, 9, 'IDR', 'PENDING', now() + (n / 1001) * interval '1 second',
                   case when n > 1000 then json_build_object('text', repeat('x', 30000)) end
            from generate_series(1, 1040) n
            """,
            text("ani#@example.com"));
    try {
      Export orders = export("ani#", "orders");

      assertThat(orders.entries().findValuesAsString("orderNumber"))
          .hasSize(1040)
          .doesNotHaveDuplicates();
      assertThat(orders.pages()).isEqualTo(3);
    } finally {
      shop.sql().update("delete from orders where customer_email = ?", text("ani#@example.com"));
    }
  }

  @Test
  void pagesMergeAllSpellingsOldestFirst() {
    shop.sql()
        .update(
            """
            insert into orders (id, version, order_number, customer_email, total_amount, currency, status, created_at)
            select gen_random_uuid(), 0, ? || n, format((array['zoé%s', 'ZOÉ%s', '"Zoé%s"'])[n % 3 + 1], ?) || '@example.com',
                   9, 'IDR', 'PENDING', now() + n * interval '1 millisecond'
            from generate_series(1, 1100) n
            """,
            unique, unique);
    try {
      assertThat(export("zoé#", "orders").entries().findValuesAsString("orderNumber"))
          .isEqualTo(IntStream.rangeClosed(1, 1100).mapToObj(n -> unique + n).toList());
    } finally {
      shop.sql().update("delete from orders where starts_with(order_number, ?)", unique);
    }
  }

  @Test
  void orderAboveFourMebibytesFailsTheExport() {
    String order = pay("N#", "ani#", "'customerName': 'Ani 🌸'");
    String parcels =
        """
        insert into shipment (event_id, order_id, reference, sequence, created_at, details)
        select gen_random_uuid(), ?::uuid, n, n + 1, now(), json_build_object('data', repeat('é', 50000))
        from generate_series(?, ?) n
        """;
    try {
      shop.sql().update(parcels, order, 1, 41);
      JsonNode exported = export("ani#", "orders").entries().required(0);
      assertThat(exported.required("parcels")).hasSize(41);
      assertThat(exported.required("customerName").asString()).isEqualTo("Ani 🌸");

      shop.sql().update(parcels, order, 42, 42);
      String request = text("{'address': 'ani#@example.com', 'list': 'orders'}");
      Shop.Response response = shop.post("/erasures/export", request, Shop.operator());

      assertThat(response.status()).isEqualTo(422);
      assertThat(response.type()).isEqualTo("order-too-large");
      assertThat(response.text("detail")).contains(text("N#"), "4 MiB");
    } finally {
      shop.sql().update("delete from shipment where order_id = ?::uuid", order);
    }
  }

  @Test
  void requiresAnOperatorAndValidFields() {
    String invalid = text("{'address': 'Erased@kabar.invalid', 'list': 'all', 'after': '7'}");

    assertThat(shop.post("/erasures/export", invalid).status()).isEqualTo(401);
    assertThat(shop.post("/erasures/export", invalid, Shop.operator()).fieldsAtFault())
        .containsExactlyInAnyOrder("address", "list", "after");
    assertThat(shop.post("/erasures/export", "{}", Shop.operator()).fieldsAtFault())
        .containsExactlyInAnyOrder("address", "list");
  }

  private Export export(String name, String list) {
    ArrayNode entries = JsonMapper.shared().createArrayNode();
    int notIncluded = 0;
    int pages = 0;
    String after = "null";
    do {
      String request =
          "{'address': '%s@example.com', 'list': '%s', 'after': %s}".formatted(name, list, after);
      Shop.Response response = shop.post("/erasures/export", text(request), Shop.operator());
      assertThat(response.status()).as(response.body()).isEqualTo(200);
      JsonNode page = response.json();
      page.required("entries").forEach(entries::add);
      notIncluded += page.required("notIncluded").asInt();
      after = page.required("next").toString();
      pages++;
    } while (!after.equals("null"));
    return new Export(entries, notIncluded, pages);
  }

  private String pay(String number, String name, String fields) {
    return report(
        "/payments",
        "'orderNumber': '%s', 'customerEmail': '%s@example.com', 'totalAmount': 9, %s"
            .formatted(number, name, fields));
  }

  private String email(String key, String fields) {
    String kind = fields.contains("'message'") ? "" : "'kind': 'notice', ";
    return report("/emails", kind + "'key': '" + key + "', " + fields);
  }

  /** Returns the id in the response, if it has one. */
  private String report(String path, String fields) {
    Shop.Response response = shop.post(path, text("{" + fields + "}"));
    assertThat(response.status()).as(response.body()).isBetween(200, 202);
    return response.json().path("id").asString("");
  }

  private String text(String template) {
    return template.replace("#", unique).replace('\'', '"');
  }
}
