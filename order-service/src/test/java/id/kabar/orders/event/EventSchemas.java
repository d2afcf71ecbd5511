package id.kabar.orders.event;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** The published schemas: those under docs/events, and those of a release. */
public final class EventSchemas {

  private static final Path CURRENT = Path.of("../docs/events");

  /** The folder of each key has only the schemas that differ from those of the value's release. */
  private static final Map<String, String> BASED_ON =
      Map.of("33e5667", "20ffe7b", "9aaf265", "33e5667");

  private EventSchemas() {}

  public static Schema schema(String text) throws IOException {
    return schema(text, List.of(CURRENT));
  }

  public static Schema releasedSchema(String release, String type) throws IOException {
    List<Path> folders =
        Stream.iterate(release, Objects::nonNull, BASED_ON::get)
            .map(it -> Path.of("src/test/resources/released", it + "-events"))
            .toList();
    return schema(read(folders, type), folders);
  }

  private static Schema schema(String text, List<Path> folders) throws IOException {
    Map<String, String> referenced = new HashMap<>();
    for (String type : List.of("OrderPaid", "OrderShipped", "OrderCancelled")) {
      referenced.put("https://kabar.id/events/" + fileOf(type), read(folders, type));
    }
    return SchemaRegistry.withDefaultDialect(
            SpecificationVersion.DRAFT_2020_12, registry -> registry.schemas(referenced))
        .getSchema(text, InputFormat.JSON);
  }

  public static String schemaOf(String type) throws IOException {
    return read(List.of(CURRENT), type);
  }

  private static String read(List<Path> folders, String type) throws IOException {
    return Files.readString(
        folders.stream()
            .map(folder -> folder.resolve(fileOf(type)))
            .filter(Files::exists)
            .findFirst()
            .orElseThrow(() -> new NoSuchFileException(fileOf(type) + " in " + folders)));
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
