package id.kabar.orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop.Response;
import id.kabar.testservers.OpenApiTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

@WholeService
class ApiDescriptionIT {

  private static final Path COMMITTED = Path.of("../docs/reference/order-api.json");
  private static final String REGENERATE =
      "./mvnw verify -pl :order-service -am -Dit.test=ApiDescriptionIT#theCommittedCopyIsCurrent"
          + " -Dsurefire.skip=true -Dfailsafe.failIfNoSpecifiedTests=false -Dkabar.regenerate=true";

  @Autowired Shop shop;

  @Test
  void theCommittedCopyIsCurrent() throws IOException {
    // Sorted, because the order of the routes and schemas depends on reflection.
    String current =
        JsonMapper.shared()
            .writerWithDefaultPrettyPrinter()
            .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
            .writeValueAsString(description());
    if (Boolean.getBoolean("kabar.regenerate")) {
      Files.writeString(COMMITTED, current + "\n");
    }

    assertThat(COMMITTED).as("Stale; run %s", REGENERATE).usingCharset(UTF_8).hasContent(current);
  }

  @Test
  void theDocumentedExampleWorks() {
    Map<String, Object> example = exampleOf("PlaceOrder");
    example.put("items", List.of(exampleOf("Item")));

    Response placed = shop.post("/orders", JsonMapper.shared().writeValueAsString(example));

    assertThat(example)
        .containsKeys("customerEmail", "totalAmount", "currency", "customerLocale", "customerName");
    assertThat(placed.status()).isEqualTo(201);
    assertThat(shop.get(placed.header("Location").orElseThrow()).json()).isEqualTo(placed.json());
  }

  @Test
  void examplesComeFirstAndWorkInTheirOrder() {
    JsonNode description = description();
    String order = shop.placeOrder();
    List<String> results = new ArrayList<>();

    for (var route : description.get("paths").properties()) {
      JsonNode example = route.getValue().at("/post/requestBody/content/application~1json/example");
      if (example.isMissingNode()) {
        break;
      }
      String id = route.getKey().endsWith("/cancel") ? shop.placeOrder() : order;
      int before = eventsInOutbox();
      Response response = shop.post(route.getKey().replace("{id}", id), example.toString());
      assertThat(response.status()).as(response.body()).isIn(200, 201, 202);
      assertThat(response.json().path("warnings")).isEmpty();
      results.add(route.getKey() + " " + (eventsInOutbox() - before));
    }

    assertThat(results)
        .containsExactly(
            "/payments 1",
            "/shipments 1",
            "/refunds 1",
            "/orders 1",
            "/corrections 0",
            "/cancellations 1",
            "/emails 1",
            "/orders/{id}/pay 1",
            "/orders/{id}/shipments 1",
            "/orders/{id}/refunds 1",
            "/orders/{id}/corrections 0",
            "/orders/{id}/cancel 0");
    assertThat(description.at("/tags/0/name"))
        .isEqualTo(description.at("/paths/~1payments/post/tags/0"));
    assertThat(shop.get("/v3/api-docs/swagger-config").body()).doesNotContain("Sorter");
  }

  @Test
  void routesForNotificationServiceHaveTheirOwnTag() {
    JsonNode paths = description().get("paths");

    assertThat(paths.valueStream().flatMap(JsonNode::valueStream))
        .filteredOn(it -> it.path("description").asString("").contains("For notification-service"))
        .hasSizeGreaterThan(5)
        .map(it -> it.get("tags").toString())
        .containsOnly("[\"internal\"]");
    assertThat(paths.findValues("tags").toString()).doesNotContain("-controller");
  }

  private int eventsInOutbox() {
    return shop.sql().queryForList("select id from outbox_event").size();
  }

  @Test
  void everyOperationIsDescribedWithItsProblems() {
    assertThat(description().get("paths").valueStream().flatMap(JsonNode::valueStream))
        .hasSizeGreaterThan(7)
        .allSatisfy(
            operation -> {
              assertThat(operation.path("summary").asString("")).isNotBlank();
              assertThat(
                      operation.at("/responses/default/content/application~1problem+json/schema"))
                  .isNotEmpty();
            });
  }

  @Test
  void saysThatItsListsOfValuesCanGrow() {
    assertThat(description().at("/info/description").asString())
        .contains("states and reasons, can grow");
  }

  @Test
  void everyReferenceLeadsSomewhere() {
    JsonNode description = description();
    List<String> references =
        Pattern.compile("\"\\$ref\":\"#([^\"]+)\"")
            .matcher(description.toString())
            .results()
            .map(reference -> reference.group(1))
            .distinct()
            .toList();

    assertThat(references).contains("/components/schemas/Problem");
    assertThat(references)
        .allSatisfy(to -> assertThat(description.at(to).isMissingNode()).isFalse());
  }

  @Test
  void anOrderIsDescribedAsItIsAnswered() {
    Response withWarning = shop.post("/orders", Shop.ORDER.replace("}", ", \"data\": 1}"));

    assertThat(description().at("/components/schemas/OrderView/properties").propertyNames())
        .containsExactlyInAnyOrderElementsOf(withWarning.json().propertyNames());
    assertThat(description().at("/components/schemas/PlaceOrder/properties").propertyNames())
        .contains("notify");
    assertThat(description().at("/components/schemas/OrderView/properties/customerEmail/type"))
        .hasToString("\"string\"");
  }

  @Test
  void attachmentsAreDescribedAsAnArrayOfFiles() {
    JsonNode schemas = description().at("/components/schemas");

    assertThat(schemas.at("/PayOrder/properties/attachments").toString())
        .contains("array", "/NewAttachment\"");
    assertThat(schemas.at("/NewAttachment/properties/content/type")).hasToString("\"string\"");
  }

  @Test
  void messageIsDescribedInBothForms() {
    JsonNode schemas = description().at("/components/schemas");

    assertThat(schemas.at("/NewMessage/oneOf").findValuesAsString("$ref"))
        .containsExactly("#/components/schemas/Message", "#/components/schemas/MimeMessage");
    assertThat(schemas.at("/MimeMessage/properties/mime/type"))
        .as("%s", schemas.get("MimeMessage"))
        .hasToString("\"string\"");
    assertThat(schemas.at("/Message/required")).hasToString("[\"subject\"]");
  }

  @Test
  void aPageShowsItToPeople() {
    Response page = shop.get("/swagger-ui/index.html", "Accept", "text/html");

    assertThat(page.status()).isEqualTo(200);
    assertThat(page.body()).contains("Swagger UI");
    assertThat(shop.get("/v3/api-docs/swagger-config").text("url")).isEqualTo("/v3/api-docs");
  }

  private JsonNode description() {
    return shop.get("/v3/api-docs").json();
  }

  private Map<String, Object> exampleOf(String schema) {
    return description()
        .at("/components/schemas/" + schema + "/properties")
        .propertyStream()
        .filter(property -> property.getValue().has("example"))
        .collect(
            Collectors.toMap(Map.Entry::getKey, property -> property.getValue().get("example")));
  }

  @Test
  @Tag("slow")
  void passesRedoclyAndGeneratesAWorkingTypeScriptClient(@TempDir Path folder) throws Exception {
    OpenApiTools tools = new OpenApiTools(folder, description().toString());
    String client =
        new ClassPathResource("client.ts")
            .getContentAsString(UTF_8)
            .replace("BASE_URL", "http://127.0.0.1:" + shop.port());

    assertThat(tools.lint()).contains("is valid");
    assertThat(tools.runClient(client).lines())
        .containsExactly("pending null", "201 KOPI", "40 null 1", "orderNumber");
  }
}
