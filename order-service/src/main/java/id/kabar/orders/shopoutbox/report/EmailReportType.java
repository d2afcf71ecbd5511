package id.kabar.orders.shopoutbox.report;

import id.kabar.orders.email.RequestedEmails;
import id.kabar.orders.email.SendEmail;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Makes {@code POST /emails} available as a row of the shop's outbox. */
@Configuration(proxyBeanMethods = false)
class EmailReportType {

  @Bean
  ReportType<SendEmail> emailReport(RequestedEmails emails, Disputes disputes) {
    return new ReportType<>(
        "email",
        SendEmail.class,
        /* needsOrder= */ false,
        (body, row) -> {
          if (body.orderNumber() != null) { // it shows the order's data to any recipient
            disputes.requireNone(body.orderNumber());
          }
          return emails.request(body, row, List.of());
        });
  }
}
