package id.kabar.orders.intake.recovery;

import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Reads the lost corrections and erasures that a recovery has repeated, or has yet to repeat. */
@Component
public record RepeatedChanges(JdbcClient jdbc) {

  /**
   * Whether a repeated erasure has covered the lost order of this number and customer.
   *
   * @param derived what the order derives from the customer's address
   */
  public boolean wasErased(String orderNumber, EmailAddress customer, ErasedAddress derived) {
    return jdbc.sql(RecoverySql.ERASURES_OF)
        .param(orderNumber)
        .query(
            (row, _) -> {
              var ids = List.of((UUID[]) row.getArray("event_ids").getArray());
              return addressOf(row).test(customer)
                  || ids.contains(derived.idIn(row.getObject("salt", UUID.class)))
                  || derived.eventIds().stream().anyMatch(ids::contains);
            })
        .list()
        .contains(true);
  }

  /** The addresses that a repeated erasure has removed from the orders that formerly had them. */
  public Predicate<EmailAddress> erasedAsFormer() {
    var erasures =
        jdbc.sql(RecoverySql.FORMER_ONLY_ERASURES).query((row, _) -> addressOf(row)).list();
    return address -> erasures.stream().anyMatch(it -> it.test(address));
  }

  private static Predicate<EmailAddress> addressOf(ResultSet erasure) throws SQLException {
    String digest = erasure.getString("digest");
    String salt = erasure.getString("salt");
    return address -> ErasedAddress.matches(digest, address, salt);
  }

  /** Whether a lost erasure removed this former address from an order before it had this event. */
  public boolean followedLostErasure(UUID event, UUID order, EmailAddress former) {
    return lostChanges(ChangeType.ERASURE, order.toString())
        .filter(
            it ->
                ErasedAddress.matches(
                    it.path("digest").stringValue(""), former, it.path("salt").stringValue("")))
        .map(it -> it.path("kept_ids").toString())
        .anyMatch(kept -> kept.contains(order.toString()) && !kept.contains(event.toString()));
  }

  /** The payloads of a {@link ChangeType} that are yet to be repeated and may contain the text. */
  public Stream<JsonNode> lostChanges(String type, String text) {
    return jdbc
        .sql(RecoverySql.LOST_CHANGES)
        .params(type, text)
        .query((row, _) -> parse(row.getString(1)))
        .list()
        .stream();
  }

  private static JsonNode parse(String payload) {
    try {
      return JsonMapper.shared().readTree(payload);
    } catch (JacksonException _) {
      return MissingNode.getInstance(); // ChangeRows reports it when its turn comes
    }
  }

  /** What notification-service needs of the repeated erasures among these erased ids. */
  public List<JsonNode> erasedFormerAddresses(List<UUID> ids) {
    return jdbc.sql(RecoverySql.FORMER_ADDRESSES)
        .param(ids.toArray(UUID[]::new))
        .query((row, _) -> JsonMapper.shared().readTree(row.getString(1)))
        .list();
  }
}
