package id.kabar.notification.operations.support.list;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.orderservice.RejectedReport;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class OpenReportTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          refund     | customer-data-expired  | data had expired     | the shop must then repeat its request.
          email      | customer-data-expired  | data had expired     | the shop must then repeat its request.
          correction | customer-erased        | customer was erased  | need not repeat its request.
          shipment   | address-in-doubt       | correction of        | must then retry the request.
          refund     | refund-exceeds-payment | conflicts with       | Ask the shop's developers to correct it.
          """)
  void namesTheCauseAndItsFix(String kind, String type, String cause, String fix) {
    String json =
        """
        {"id":1,"kind":"%s","type":"https://kabar.id/problems/%s","status":409,"detail":"","attempts":1,
         "firstAt":"2026-11-30T10:15:00Z","lastAt":"2026-11-30T10:15:00Z","wrongRecipient":false}"""
            .formatted(kind, type);

    String summary =
        OpenReport.of(JsonMapper.shared().readValue(json, RejectedReport.class)).summary();

    assertThat(summary).contains(cause, fix).doesNotContain("asked for an erasure");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          payment | {"field":"customerEmail"}                          | (the customer's address)              | Correct the address in the shop
          payment | {"field":"customerEmail"}, {"field":"totalAmount"} | (the customer's address, totalAmount) | Ask the shop's developers
          email   | {"field":"to"}, {"field":"kind"}                   | (the recipient's address, kind)       | Ask the shop's developers
          """)
  void namesTheInvalidFieldsAndWhoCanDismissTheReport(
      String kind, String errors, String fields, String fix) {
    String json =
        """
        {"id":17,"kind":"%s","status":400,"detail":"","errors":[%s],"attempts":1,
         "firstAt":"2026-11-30T10:15:00Z","lastAt":"2026-11-30T10:15:00Z","wrongRecipient":false}"""
            .formatted(kind, errors);

    String summary =
        OpenReport.of(JsonMapper.shared().readValue(json, RejectedReport.class)).summary();

    assertThat(summary).contains(fields, fix, "Only an operator", "kabar rejected --dismiss 17");
  }
}
