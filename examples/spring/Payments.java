package com.example.shop;

import java.time.OffsetDateTime;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.databind.json.JsonMapper;

/** Commits a payment together with its report to Kabar. */
@Service
public class Payments {

  private final JdbcClient jdbc;

  // Not the application's mapper, whose naming strategy could rename Kabar's fields.
  private final JsonMapper json = new JsonMapper();

  /** The JSON of {@code POST /payments}. The amount is in the currency's minor unit. */
  record Payment(
      String orderNumber,
      String customerEmail,
      String customerName,
      String customerLocale,
      String currency,
      long totalAmount,
      OffsetDateTime paidAt) {}

  public Payments(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  @Transactional
  public void markPaid(String orderNumber) {
    jdbc.sql("update orders set paid_at = current_timestamp where order_number = ?")
        .param(orderNumber)
        .update();
    Payment payment =
        jdbc.sql("select * from orders where order_number = ?")
            .param(orderNumber)
            .query(Payment.class)
            .single();
    jdbc.sql("insert into kabar_outbox (type, payload) values ('payment', ?)")
        .param(json.writeValueAsString(payment))
        .update();
  }
}
