package id.kabar.orders.rejection;

import org.jspecify.annotations.Nullable;
import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Records the failed rows of the shop's outbox as rejected reports. A report is tied to its row, so
 * it is resolved even if the fix changes the row's type or order number.
 */
@Component
public class RejectedRows {

  private final RejectedReports reports;
  private final JsonMapper json;

  RejectedRows(RejectedReports reports, JsonMapper json) {
    this.reports = reports;
    this.json = json;
  }

  /** Returns the error text for the row. */
  public String add(String rowKey, String type, byte[] body, ProblemDetail problem) {
    Rejection rejection = Rejection.of(problem.getStatus(), json.valueToTree(problem));
    reports.add(Report.ofRow(type, body), rejection, rowKey);
    return rejection.describeFully();
  }

  /**
   * Resolves the reports of an accepted row.
   *
   * @param created false if the row repeated an earlier report
   */
  public void resolve(String rowKey, String type, byte[] body, boolean created) {
    reports.resolve(Report.ofRow(type, body), created, rowKey);
  }

  /** A report that other rows or requests share stays open for them. */
  public void dismiss(String rowKey) {
    reports.release(rowKey, null);
  }

  public static @Nullable String orderNumberOf(byte[] body) {
    return Report.orderNumberOf(body);
  }
}
