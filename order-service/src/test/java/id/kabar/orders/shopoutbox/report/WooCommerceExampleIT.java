package id.kabar.orders.shopoutbox.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replays rows that the plugins of Kabar 0.4.0 and 0.5.0 wrote in WooCommerce 10.7.0. Each file is
 * the output of {@code select type, payload from kabar_outbox order by id}.
 */
@WholeService
class WooCommerceExampleIT {

  private static final Path EXAMPLE = Path.of("../integrations/woocommerce");

  /** Shops still run the plugin of 0.4.0, which reports orders. */
  private static final Path REPORTS = Path.of("src/test/resources/woocommerce-rows.tsv");

  /** Of one order that was completed twice, in a shop with short templates and files. */
  private static final Path EMAILS = Path.of("src/test/resources/woocommerce-emails-rows.tsv");

  @Autowired Shop shop;
  @Autowired Reports reports;

  private final long createdMs = GivenRows.unusedTime();

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1060 | an item is added before the transfer   | Confirmed Paid Shipped
          1019 | an item is added after the payment     | Paid Refunded
          1023 | paid twice at once, in yen             | Paid PaidCancelled Refunded
          1073 | cash on delivery, with fewer items     | Confirmed Paid Shipped Refunded
          1035 | an edit is not recalculated            | Confirmed Paid
          1036 | the address changes                    | Paid Refunded Shipped Refunded
          1048 | the money arrives after a cancellation | Confirmed Cancelled Paid PaidCancelled Refunded
          1051 | a paid order is reopened               | Paid PaidCancelled Shipped
          1056 | an order without lines                 | Paid Refunded
          1008 | paid before the activation, and edited | Refunded
          1003 | placed before the activation           | Cancelled
          """)
  void rowsYieldEachEventOnceAlsoWhenRepeated(String recordedNumber, String story, String events)
      throws IOException {
    String number = UUID.randomUUID().toString();
    String field = "\"orderNumber\":\"" + recordedNumber + "\"";
    List<String> rows =
        Files.readAllLines(REPORTS).stream().filter(row -> row.contains(field)).toList();

    for (int id = 0; id < 2 * rows.size(); id++) {
      String[] row = rows.get(id % rows.size()).split("\t", 2);
      String payload = row[1].replace(field, field.replace(recordedNumber, number));
      Outcome outcome =
          reports.apply(
              row[0],
              payload.getBytes(UTF_8),
              GivenRows.withKey(id + "@" + createdMs),
              Duration.ZERO);

      assertThat(outcome).as(payload).isInstanceOf(Outcome.Accepted.class);
      if (id < rows.size()) {
        assertThat(outcome).as(payload).isEqualTo(new Outcome.Accepted(List.of()));
      }
    }

    String id = shop.get("/orders?orderNumber=" + number).text("orders/0/id");
    assertThat(shop.get("/orders/" + id + "/events").json().get("events"))
        .as(story)
        .extracting(event -> event.get("type").asString().replaceAll("id.kabar.|Order|.v1", ""))
        .containsExactly(events.split(" ", -1));
  }

  @Test
  void eachMessageIsRecordedOnceAsWrittenAlsoWhenRepeated() throws IOException {
    String number = UUID.randomUUID().toString();
    List<JsonNode> rows =
        Files.readAllLines(EMAILS).stream()
            .map(row -> (ObjectNode) JsonMapper.shared().readTree(row.split("\t", 2)[1]))
            .<JsonNode>map(
                row -> row.put("reference", number).put("key", number + row.get("key").asString()))
            .toList();

    for (int id = 0; id < 2 * rows.size(); id++) {
      byte[] payload = JsonMapper.shared().writeValueAsBytes(rows.get(id % rows.size()));

      assertThat(
              reports.apply(
                  "email", payload, GivenRows.withKey(id + "@" + createdMs), Duration.ZERO))
          .isEqualTo(new Outcome.Accepted(List.of()));
    }

    assertThat(shop.get("/emails?reference=" + number).json().get("emails")).hasSize(13);
    for (JsonNode row : rows) {
      Shop.Response found = shop.get("/emails?key=" + row.get("key").asString());

      assertThat(shop.get("/events/" + found.text("emails/0/eventId") + "/message").json())
          .isEqualTo(row.get("message"));
      assertThat(found.json().at("/emails/0/attachments"))
          .extracting(WooCommerceExampleIT::nameAndContentId)
          .isEqualTo(
              row.path("attachments")
                  .valueStream()
                  .map(WooCommerceExampleIT::nameAndContentId)
                  .toList());
    }
  }

  private static String nameAndContentId(JsonNode file) {
    return file.get("name").asString() + " " + file.path("contentId").asString("");
  }

  @Test
  void createsTheDocumentedTableWithoutTheMailerPackagesColumn() throws IOException {
    String documented = Files.readString(Path.of("../examples/sql/mysql.sql"));

    assertThat(EXAMPLE.resolve("kabar-emails/mysql.sql"))
        .hasContent(documented.replaceAll(".*reference_digest.*\n", ""));
  }
}
