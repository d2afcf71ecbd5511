package id.kabar.orders.operations.search;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** A list without further pages says whether there may be more entries. */
@WholeService
@Tag("slow")
class CutOffListsIT {

  @Autowired Shop shop;

  private final String name = "c" + UUID.randomUUID().toString().substring(0, 8);

  @Test
  void requestedEmailsAndOtherDomains() {
    String emails = "/emails?to=" + name + "@example.com";
    String search = "/search?partialAddresses=true&q=" + name + "@gmail.com";
    request(20);
    assertList(emails, "emails", 20, "more", false);
    assertList(search, "otherDomains", 20, "moreOtherDomains", false);

    request(81);

    assertList(emails, "emails", 100, "more", true);
    assertList(search, "otherDomains", 20, "moreOtherDomains", true);
  }

  @Test
  void rejectedReports() {
    String reports = "/rejected-reports?orderNumber=" + name;
    String search = "/search?q=" + name;
    try {
      reject(99);
      assertList(reports, "reports", 99, "more", false);
      assertList(search, "rejectedReports", 99, "moreRejectedReports", false);

      reject(2);

      assertList(reports, "reports", 100, "more", true);
      assertList(search, "rejectedReports", 100, "moreRejectedReports", true);
    } finally {
      shop.sql().update("delete from rejected_report where order_number = ?", name);
    }
  }

  private void request(int emails) {
    for (int i = 0; i < emails; i++) {
      shop.report(
          "/emails",
          "{'kind': 'note', 'key': '%s', 'to': '%s@example.com'}",
          UUID.randomUUID(),
          name);
    }
  }

  private void reject(int reports) {
    shop.sql()
        .update(
            """
            insert into rejected_report (kind, order_number, reference, problem)
            select 'refund', ?, gen_random_uuid(), '{"type": "invalid-request", "status": 400, "detail": "amount is required", "errors": []}'
            from generate_series(1, ?)
            """,
            name,
            reports);
  }

  private void assertList(String path, String list, int size, String field, boolean more) {
    JsonNode response = shop.get(path).json();
    assertThat(response.required(list)).as(path).hasSize(size);
    assertThat(response.required(field).asBoolean()).as(path).isEqualTo(more);
  }
}
