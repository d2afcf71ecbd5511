package id.kabar.orders.operations.search;

import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.orders.attachment.AttachmentSql;
import id.kabar.orders.email.EmailSettings;
import id.kabar.orders.security.Caller;
import id.kabar.orders.values.customer.ErasedAddress;
import io.swagger.v3.oas.annotations.media.Schema;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

/**
 * The numbers, keys, addresses and subjects of many orders and requested emails, for one page of a
 * list.
 */
@Component
class Recipients {

  @Schema(name = "Recipients")
  record Found(List<OfOrder> orders, List<OfEmail> emails) {}

  @Schema(name = "OrderRecipient")
  record OfOrder(
      UUID id,
      @Nullable String orderNumber,
      @Schema(description = "Null if it was erased") @Nullable String address,
      @Schema(description = "Oldest first") List<FormerAddress> formerAddresses) {}

  record FormerAddress(
      @Schema(description = "Null if it is not known") @Nullable String address, Instant until) {}

  @Schema(name = "EmailRecipient")
  record OfEmail(
      UUID eventId,
      String kind,
      String key,
      @Nullable String reference,
      @Schema(description = "Whether it goes to the address of its order") boolean toCustomer,
      @Schema(description = "Its own address, unless that was erased") @Nullable String recipient,
      @Schema(description = "Whether the shop has written it") boolean message,
      @JsonProperty("private") boolean isPrivate,
      @Schema(
              description =
                  "Of a message, unless it is secret, expired, erased or, by default, private")
          @Nullable String subject,
      @Schema(description = "Whether its To header names only other recipients") boolean ccOrBcc,
      @Schema(description = "Shared by the recipients of a message") @Nullable String messageId) {}

  private final JdbcClient jdbc;
  private final EmailSettings settings;
  private final Caller caller;

  Recipients(JdbcClient jdbc, EmailSettings settings, Caller caller) {
    this.jdbc = jdbc;
    this.settings = settings;
    this.caller = caller;
  }

  /** Takes the ids of orders and the event ids of requested emails, and omits unknown ones. */
  Found of(UUID[] ids) {
    return new Found(
        jdbc.sql(SearchSql.ORDERS).param("ids", ids).query(Recipients::order).list(),
        jdbc.sql(SearchSql.EMAILS)
            .param("ids", ids)
            .param("message", AttachmentSql.MESSAGE)
            .param("privateSubjects", settings.showPrivateSubjects() && caller.mayReadSecrets())
            .query(Recipients::email)
            .list());
  }

  private static OfEmail email(ResultSet row, int number) throws SQLException {
    byte[] start = row.getBytes("start");
    return new OfEmail(
        row.getObject("event_id", UUID.class),
        row.getString("kind"),
        row.getString("key"),
        row.getString("reference"),
        row.getBoolean("to_customer"),
        row.getString("recipient"),
        row.getBoolean("message"),
        row.getBoolean("private"),
        start == null ? row.getString("subject") : subjectIn(start),
        row.getBoolean("cc_or_bcc"),
        row.getString("message_id"));
  }

  private static @Nullable String subjectIn(byte[] startOfJson) {
    try (JsonParser parser = JsonMapper.shared().createParser(startOfJson)) {
      parser.nextToken();
      return "subject".equals(parser.nextName()) ? parser.nextStringValue() : null;
    }
  }

  private static OfOrder order(ResultSet row, int number) throws SQLException {
    String[] addresses = (String[]) row.getArray("former_emails").getArray();
    Timestamp[] corrections = (Timestamp[]) row.getArray("corrections").getArray();
    // An address that the order had twice is stored once. Then only the first two keep their place.
    int known =
        addresses.length == corrections.length ? addresses.length : Math.min(addresses.length, 2);
    List<FormerAddress> former = new ArrayList<>();
    for (int i = 0; addresses.length > 0 && i < corrections.length; i++) {
      boolean shown = i < known && ErasedAddress.parse(addresses[i]).isEmpty();
      former.add(new FormerAddress(shown ? addresses[i] : null, corrections[i].toInstant()));
    }
    return new OfOrder(
        row.getObject("id", UUID.class),
        row.getString("order_number"),
        row.getString("address"),
        former);
  }
}
