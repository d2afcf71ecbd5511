package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.OrderEmail.Kind;
import id.kabar.testservers.ExternalProgram;
import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/** Runs the plugin of examples/vendure in Vendure, on PostgreSQL. */
@ExtendWith(RunningKabar.class)
@ConnectsAShop
@Tag("slow")
@OnlyInProof(name = "shops", coveredBy = "LaravelExampleIT")
class VendureExampleIT {

  /** Texts that an email of each kind must contain, from Vendure's tables. */
  private static final String DETAILS =
      """
      with line as (
        select l.*, t.name || ' (' || v.sku || E')\\n  ' as title
        from order_line l
        join product_variant v on v.id = l."productVariantId"
        join product_variant_translation t on t."baseId" = v.id and t."languageCode" = 'en'),
      detail ("orderId", kind, text) as (
        select "orderId", 'RECEIPT', title || "orderPlacedQuantity" || ' x ' from line
        union all
        select "orderId", 'RECEIPT', description || ': ' from surcharge
        where "orderModificationId" is null
           or "orderId" in (select "orderId" from payment where metadata::json ->> 'state' = 'Authorized')
        union all
        select id, 'RECEIPT', 'Coupon ' || unnest(string_to_array("couponCodes", ',')) || ': -' from "order"
        union all
        select id, 'RECEIPT', "shippingAddress"::json ->> 'streetLine1' from "order"
        union all
        select l."orderId", case when r."refundId" is null then 'SHIPMENT' else 'REFUND' end, title || 'Quantity: ' || r.quantity
        from order_line_reference r
        join line l on l.id = r."orderLineId"
        union all
        select link."orderId", 'SHIPMENT', E'Carrier: JNE\\nTracking number: ' || f."trackingCode"
        from order_fulfillments_fulfillment link
        join fulfillment f on f.id = link."fulfillmentId")
      select c."emailAddress" as address, d.kind, d.text
      from detail d
      join "order" o on o.id = d."orderId" and o.code like 'VEN-%' and o."orderPlacedAt" is not null
      join customer c on c.id = o."customerId"
      """;

  @TempDir static Path project;

  record Detail(String address, Kind kind, String text) {}

  @BeforeAll
  static void copySources() throws IOException {
    FileSystemUtils.copyRecursively(Script.CHECKOUT.resolve("examples/vendure"), project);
    FileSystemUtils.copyRecursively(Path.of("src/test/resources/shops/vendure"), project);
    Files.createSymbolicLink(project.resolve("node_modules"), ExternalProgram.nodeModules());
  }

  @Test
  void sendsOneEmailForEverythingCommittedDespiteKills(Kabar kabar) throws Exception {
    VendureShop shop = new VendureShop(project, ExampleDatabase.onPostgres(kabar, "vendure"));
    shop.database().owner().execute("create sequence rollbacks");
    run(Map.of(), "node_modules/.bin/tsc");
    run(shop.environment(), "node dist/shop.js install");
    assertMappingFaultKeptPaymentAndLeftRow(shop.database());

    new ShopCrashRun(kabar, shop).verify(5);

    assertEmailsShowDetails(kabar, shop.database());
  }

  /** The installation pays one order while the mapping fails. Its row is not part of the run. */
  private static void assertMappingFaultKeptPaymentAndLeftRow(ExampleDatabase database) {
    assertThat(database.owner().texts("select state from \"order\""))
        .containsExactly("PaymentSettled");
    assertThat(database.owner().texts("delete from kabar_outbox returning payload"))
        .singleElement()
        .asString()
        .contains("\"orderNumber\":\"FAULT-1\"", "mappingError", "no_such_column");
  }

  private static void assertEmailsShowDetails(Kabar kabar, ExampleDatabase database) {
    List<Detail> details = database.sql(DETAILS).query(Detail.class).list();
    assertThat(details).extracting(Detail::kind).contains(Kind.RECEIPT, Kind.REFUND, Kind.SHIPMENT);
    for (Detail detail : details) {
      Stream<String> texts =
          kabar.provider().messagesFor(detail.address()).stream()
              .filter(message -> OrderEmail.of(message).kind() == detail.kind())
              .map(message -> message.required("text").asString())
              // Vendure rounds per line, so not every line has a unit price that multiplies.
              .map(text -> text.replaceAll("Quantity: (\\d+) \\(Total: ", "$1 x "));
      assertThat(texts).as("%s", detail).anyMatch(text -> text.contains(detail.text()));
    }
  }

  private static void run(Map<String, String> environment, String command)
      throws IOException, InterruptedException {
    Script.Run run =
        Script.run(
            environment, List.of("sh", "-c", "cd \"$0\" && exec " + command, project.toString()));
    assertThat(run.code()).as(run.output()).isZero();
  }
}
