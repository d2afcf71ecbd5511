package id.kabar.orders.search;

import id.kabar.orders.customer.ErasedAddress;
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

/** The numbers, keys and addresses of many orders and requested emails, for one page of a list. */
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
      @Schema(description = "Its own address, unless that was erased")
          @Nullable String recipient) {}

  private final JdbcClient jdbc;

  Recipients(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /** Takes the ids of orders and the event ids of requested emails, and omits unknown ones. */
  Found of(UUID[] ids) {
    return new Found(
        jdbc.sql(SearchSql.ORDERS).param("ids", ids).query(Recipients::order).list(),
        jdbc.sql(SearchSql.EMAILS).param("ids", ids).query(OfEmail.class).list());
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
