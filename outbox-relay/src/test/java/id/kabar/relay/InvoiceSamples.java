package id.kabar.relay;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import jakarta.persistence.Table;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The Java of docs/guides/relay-alone.md, which shows the lines between the marks. */
final class InvoiceSamples {

  private InvoiceSamples() {}

  static void sendByJdbcClient(JdbcClient jdbc, String id, String payload) {
    // shown:
    jdbc.sql("update invoice set status = 'SENT' where id = ?").param(id).update();
    jdbc.sql(
            """
            insert into outbox_event (aggregate_type, aggregate_id, event_type, payload)
            values ('Invoice', ?, 'InvoiceSent', cast(? as json))
            """)
        .params(id, payload)
        .update();
    // until here
  }

  static void sendByJpa(EntityManager entityManager, String id, String payload) {
    // shown:
    entityManager.find(Invoice.class, id, LockModeType.PESSIMISTIC_WRITE).status = "SENT";
    entityManager
        .createNativeQuery(
            """
            insert into outbox_event (aggregate_type, aggregate_id, event_type, payload)
            values ('Invoice', ?1, 'InvoiceSent', cast(?2 as json))
            """)
        .setParameter(1, id)
        .setParameter(2, payload)
        .executeUpdate();
    // until here
  }

  @Entity
  @Table(name = "invoice")
  static class Invoice {
    @Id String id = "";
    String status = "";
  }
}
