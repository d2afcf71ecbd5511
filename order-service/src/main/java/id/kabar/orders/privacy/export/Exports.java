package id.kabar.orders.privacy.export;

import static tools.jackson.databind.DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS;

import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.Problem;
import id.kabar.orders.attachment.AttachmentSql;
import id.kabar.orders.privacy.erasure.ExpiredOrders;
import id.kabar.orders.values.customer.EmailAddress;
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
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGStatement;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.POJONode;
import tools.jackson.databind.util.RawValue;

/** Reads what an erasure would find, in pages, and omits whatever may be another person's. */
@Service
class Exports {

  private static final int MAX_ROWS = 1000;

  /** A page ends with the entry that exceeds this. */
  private static final int MAX_CHARACTERS = 1_000_000;

  /** The CLI parses a page, and its tree can take thirty times the memory of the text. */
  private static final int MAX_ORDER_MIB = 4;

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

  private final NamedParameterJdbcTemplate jdbc;

  Exports(NamedParameterJdbcTemplate jdbc) {
    this.jdbc = jdbc;
  }

  /** Without a transaction, the driver would fetch all rows at once, however large they are. */
  @Transactional(readOnly = true)
  Page page(String query, EmailAddress customer, Position after) {
    Map<String, Object> parameters =
        Map.of(
            "spellings", customer.spellings(),
            "pattern", customer.pattern(),
            "maxBytes", MAX_ORDER_MIB << 20,
            "afterTime", after.createdAt(),
            "afterId", after.id(),
            "limit", MAX_ROWS);
    return jdbc.execute(
        query,
        parameters,
        statement -> {
          // A reused plan would ignore how many of the orders are the customer's. Setting
          // plan_cache_mode instead would also plan failed_corrections() again for every row.
          statement.unwrap(PGStatement.class).setPrepareThreshold(0);
          statement.setFetchSize(5); // each may be an order of the maximum size
          try (ResultSet rows = statement.executeQuery()) {
            return read(rows, customer);
          }
        });
  }

  private Page read(ResultSet rows, EmailAddress customer) throws SQLException {
    List<JsonNode> entries = new ArrayList<>();
    int notIncluded = 0;
    long characters = 0;
    while (rows.next()) {
      String oversized = rows.getString("oversized_order");
      if (oversized != null) {
        throw Problem.ORDER_TOO_LARGE.exception(
            "Order %s cannot be exported, because it exceeds %s MiB with its parcels and refunds."
                .formatted(oversized, MAX_ORDER_MIB));
      }
      String entry = rows.getString("entry");
      if (entry == null) {
        notIncluded++;
      } else {
        UUID message = rows.getObject("message_event", UUID.class);
        entry = message == null ? entry : withMessage(entry, message);
        characters += entry.length();
        Array former = rows.getArray("other_addresses");
        if (former != null) {
          entry = OtherAddresses.hide(entry, List.of((String[]) former.getArray()), customer);
        }
        // An order's tree may not fit the heap. A message may have characters that need an escape.
        entries.add(message == null ? new POJONode(new RawValue(entry)) : JSON.readTree(entry));
      }
      if (entries.size() + notIncluded == MAX_ROWS || characters > MAX_CHARACTERS) {
        String next =
            rows.getString("id") + "/" + rows.getObject("created_at", OffsetDateTime.class);
        return new Page(entries, notIncluded, 0, next);
      }
    }
    return new Page(entries, notIncluded, 0, null);
  }

  private String withMessage(String entry, UUID event) {
    ObjectNode content =
        JdbcClient.create(jdbc)
            .sql(ExportSql.MESSAGE)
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
}
