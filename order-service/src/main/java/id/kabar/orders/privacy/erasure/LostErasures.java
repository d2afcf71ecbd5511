package id.kabar.orders.privacy.erasure;

import id.kabar.orders.intake.recovery.ChangeType;
import id.kabar.orders.intake.recovery.RepeatedChanges;
import id.kabar.orders.privacy.erasure.ErasureScope.Address;
import id.kabar.orders.privacy.erasure.ErasureScope.Request;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import id.kabar.support.database.LongRunningDataSource;
import id.kabar.support.database.TransactionHeartbeat;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Repeats the erasures that a restore has lost, from their rows in the shop's outbox. */
@Component
class LostErasures implements ChangeType {

  private final JdbcClient jdbc;
  private final Erasures erasures;
  private final RepeatedChanges repeatedChanges;

  LostErasures(DataSource connections, Erasures erasures, RepeatedChanges repeatedChanges) {
    this.jdbc = JdbcClient.create(new LongRunningDataSource(connections));
    this.erasures = erasures;
    this.repeatedChanges = repeatedChanges;
  }

  @Override
  public String rowType() {
    return ERASURE;
  }

  @Override
  public void repeat(String payload) {
    TransactionHeartbeat.during(() -> eraseAgain(payload));
  }

  private Erased eraseAgain(String payload) {
    Request request =
        jdbc.sql(ErasureSql.BEGIN_REPEAT).param(payload).query(LostErasures::repeated).single();
    // A lost order may have been reported again already, with an address that it had before.
    for (Address it :
        jdbc.sql(ErasureSql.ADDRESSES_OF_NUMBERS)
            .param(request.salt())
            .query(Address.class)
            .list()) {
      if (repeatedChanges.wasErased(
          it.orderNumber(), new EmailAddress(it.address()), it.digest())) {
        jdbc.sql(ErasureSql.LIST_ORDER).params(it.orderNumber(), request.salt()).update();
      }
    }
    Erased erased = erasures.erase(request);
    jdbc.sql(ErasureSql.FINISH_REPEAT).param("salt", request.salt()).update();
    return erased;
  }

  /** The address is unknown if only a lost correction had it. */
  private static Request repeated(ResultSet row, int index) throws SQLException {
    String salt = row.getString("salt");
    String digest = row.getString("digest");
    EmailAddress customer =
        Stream.of((String[]) row.getArray("addresses").getArray())
            .map(EmailAddress::new)
            .filter(it -> ErasedAddress.matches(digest, it, salt))
            .findAny()
            .orElse(EmailAddress.ERASED);
    return new Request(
        customer, row.getBoolean("former_only"), ExpiredOrders.NONE, UUID.fromString(salt), true);
  }
}
