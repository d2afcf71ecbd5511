package id.kabar.orders.event;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** The published schemas: those under docs/events, and those of the last release. */
public final class EventSchemas {

  private static final Path CURRENT = Path.of("../docs/events");
  private static final Path RELEASED = Path.of("src/test/resources/released/c608971-events");

  private EventSchemas() {}

  public static Schema schema(String text) throws IOException {
    return schema(text, CURRENT);
  }

  public static Schema releasedSchema(String type) throws IOException {
    return schema(read(RELEASED, type), RELEASED);
  }

  private static Schema schema(String text, Path folder) throws IOException {
    Map<String, String> referenced = new HashMap<>();
    for (String type : List.of("OrderPaid", "OrderShipped", "OrderCancelled")) {
      referenced.put("https://kabar.id/events/" + fileOf(type), read(folder, type));
    }
    return SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_2020_12, registry -> registry.schemas(referenced))
        .getSchema(text, InputFormat.JSON);
  }

  public static String schemaOf(String type) throws IOException {
    return read(CURRENT, type);
  }

  private static String read(Path folder, String type) throws IOException {
    return Files.readString(folder.resolve(fileOf(type)));
  }

  /** The fields that an event's own class has: all except the summary of its attachments. */
  public static List<String> fieldsOf(String type) throws IOException {
    return JsonMapper.shared().readTree(schemaOf(type)).get("properties").propertyNames().stream()
        .filter(
            name ->
                !name.startsWith("attachment")
                    && !List.of("messageBytes", "mime", "messageId", "bulk").contains(name))
        .toList();
  }

  private static String fileOf(String type) {
    return type.replaceAll("(?<=.)[A-Z]", "-$0").toLowerCase(Locale.ROOT) + ".v1.json";
  }
}
