package id.kabar.notification.operations.privacy;

import id.kabar.support.addresses.StoredAddress;
import id.kabar.support.database.SqlFile;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Overwrites a customer's data in queued events, dead letters and operators' notes. */
@Component
class CustomerData {

  private static final String ERASE_FROM_REASONS =
      SqlFile.read(CustomerData.class, "erase-from-reasons.sql");
  private static final String CLOSE_DEAD_LETTER =
      SqlFile.read(CustomerData.class, "close-dead-letter.sql");

  private final JdbcClient jdbc;

  CustomerData(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  void eraseWaiting(UUID eventId, byte[] replacement) {
    jdbc.sql("update inbox set payload = ? where event_id = ?")
        .params(replacement, eventId)
        .update();
  }

  void eraseDeadLetter(long id, byte[] replacement) {
    jdbc.sql("update dead_letter set payload = ? where id = ? and payload is not null")
        .params(replacement, id)
        .update();
  }

  /** Closes the open dead letter of an erased customer, so that its email is never sent. */
  void closeDeadLetter(long id) {
    jdbc.sql(CLOSE_DEAD_LETTER).param("id", id).query().singleRow();
  }

  /** Removes the address from the reasons that operators have typed. */
  void eraseFromReasons(StoredAddress address) {
    jdbc.sql(ERASE_FROM_REASONS).param("pattern", address.pattern()).update();
  }
}
