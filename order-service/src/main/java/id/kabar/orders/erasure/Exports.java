package id.kabar.orders.erasure;

import static tools.jackson.databind.DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS;

import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.attachment.AttachmentSql;
import id.kabar.orders.customer.EmailAddress;
import id.kabar.support.addresses.StoredAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.ResultSetExtractor;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads what an erasure would find, in pages, and omits whatever may be another person's. */
@Service
class Exports {

  static final String PLACEHOLDERS = "@kabar.invalid";

  private static final String HIDDEN = "(another address)";

  /** For the text of a JSON value. An escape is a match too, so that no address starts in one. */
  private static final Pattern ADDRESS_OR_ESCAPE =
      Pattern.compile(
          "([^\\s\"\\\\<>()\\[\\],;:@/]{1,64}?(?:@|%40)[\\p{L}\\p{M}\\p{N}.-]{1,253}\\.[\\p{L}\\p{M}\\p{N}-]+)"
              + "|\\\\(?:u\\p{XDigit}{4}|.)");

  private static final int MAX_ROWS = 1000;

  /** A page ends with the entry that exceeds this. */
  private static final int MAX_CHARACTERS = 1_000_000;

  private static final ObjectReader JSON = JsonMapper.shared().reader(USE_BIG_DECIMAL_FOR_FLOATS);

  @Schema(name = "ExportPage")
  record Page(
      @Schema(
              description =
                  "As in `kabar export`, but each email has `event` instead of `outcomes`")
          List<JsonNode> entries,
      @Schema(description = "How many others have the address, but may be another person's")
          int notIncluded,
      @Schema(description = "How many of their orders have expired; 0 after the first page")
          int expired,
      @Schema(description = "Null on the last page") @Nullable String next) {

    Page with(ExpiredOrders found) {
      return new Page(entries, notIncluded + found.former().size(), found.own().size(), next);
    }
  }

  /** The last row of a page. */
  record Position(OffsetDateTime createdAt, UUID id) {

    static final Position START =
        new Position(Instant.EPOCH.atOffset(ZoneOffset.UTC), new UUID(0, 0));

    static Position parse(String text) {
      int slash = text.indexOf('/');
      try {
        return new Position(
            OffsetDateTime.parse(text.substring(slash + 1)),
            UUID.fromString(text.substring(0, Math.max(0, slash))));
      } catch (DateTimeParseException | IllegalArgumentException malformed) {
        throw new InvalidValue("must be the value of next in the previous page");
      }
    }
  }

  private final JdbcClient jdbc;

  Exports(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /** Without a transaction, the driver would fetch all rows at once, however large they are. */
  @Transactional(readOnly = true)
  Page page(String query, EmailAddress customer, Position after) {
    ResultSetExtractor<Page> untilFull = rows -> read(rows, customer);
    return jdbc.sql(query)
        .withFetchSize(20)
        .param("spellings", customer.spellings())
        .param("pattern", customer.pattern())
        .param("orders", new String[0])
        .param("afterTime", after.createdAt())
        .param("afterId", after.id())
        .param("limit", MAX_ROWS)
        .query(untilFull);
  }

  private Page read(ResultSet rows, EmailAddress customer) throws SQLException {
    List<JsonNode> entries = new ArrayList<>();
    int notIncluded = 0;
    long characters = 0;
    while (rows.next()) {
      String entry = rows.getString("entry");
      if (entry == null) {
        notIncluded++;
      } else {
        entry = withMessage(entry, rows.getObject("message_event", UUID.class));
        characters += entry.length();
        entries.add(
            JSON.readTree(withoutOthers(entry, rows.getArray("other_addresses"), customer)));
      }
      if (entries.size() + notIncluded == MAX_ROWS || characters > MAX_CHARACTERS) {
        String next =
            rows.getString("id") + "/" + rows.getObject("created_at", OffsetDateTime.class);
        return new Page(entries, notIncluded, 0, next);
      }
    }
    return new Page(entries, notIncluded, 0, null);
  }

  private String withMessage(String entry, @Nullable UUID event) {
    if (event == null) {
      return entry;
    }
    ObjectNode content =
        jdbc.sql(ExportSql.MESSAGE)
            .param(event)
            .query(
                (row, _) ->
                    row.getInt("position") == AttachmentSql.MIME
                        ? ExportedMessage.ofMime(row.getBytes("content"))
                        : ExportedMessage.ofFields(row.getBytes("content")))
            .optional()
            .orElseGet(() -> ExportedMessage.omitted("no longer recorded"));
    return ((ObjectNode) JSON.readTree(entry)).setAll(content).toString();
  }

  /** The shop may have copied a former address into the name, the data or a message. */
  private static String withoutOthers(String entry, @Nullable Array former, EmailAddress customer)
      throws SQLException {
    List<String> addresses = former == null ? List.of() : List.of((String[]) former.getArray());
    if (addresses.stream().anyMatch(it -> it.endsWith(PLACEHOLDERS))) {
      // Only its digest is left, so any address but the customer's may be the former one.
      Pattern own = Pattern.compile(new StoredAddress(customer.spellings()).pattern());
      return ADDRESS_OR_ESCAPE
          .matcher(entry)
          .replaceAll(
              it -> it.group(1) == null || own.matcher(it.group()).matches() ? "$0" : HIDDEN);
    }
    List<String> others =
        addresses.stream()
            .map(EmailAddress::new)
            .filter(it -> !it.isSameMailbox(customer))
            .flatMap(it -> it.spellings().stream())
            .toList();
    return others.isEmpty() ? entry : entry.replaceAll(new StoredAddress(others).pattern(), HIDDEN);
  }
}
