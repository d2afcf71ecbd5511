package id.kabar.orders.intake.rejection;

import static java.util.stream.Collectors.toMap;

import id.kabar.orders.api.Problem;
import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.customer.ErasedAddress;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.http.ProblemDetail;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** The open rejected reports: at most 10,000 for 30 days, and those that withhold emails. */
@Component
public class RejectedReports {

  private static final Logger log = LoggerFactory.getLogger(RejectedReports.class);

  private static final int MAX_KEPT = 10_000;
  public static final int MAX_LISTED = 100;
  private static final Duration RETENTION = Duration.ofDays(30);

  /**
   * A recorded rejection.
   *
   * @param error one line that describes the problem, without personal data
   * @param dispute whether it is an order or payment whose number belongs to another customer
   */
  public record Added(long id, String error, boolean dispute) {}

  /**
   * An accepted report.
   *
   * @param created false if it repeated an earlier report
   * @param rowKey null for a request
   */
  public record Accepted(Report report, boolean created, @Nullable RowKey rowKey) {}

  private final JdbcClient jdbc;
  private volatile double sampledCount = Double.NaN;
  private volatile @Nullable WrongRecipients sampledWrong;

  RejectedReports(JdbcClient jdbc, MeterRegistry meters) {
    this.jdbc = jdbc;
    Gauge.builder("orders.rejected.reports", () -> sampledCount)
        .description("Rejected reports that were neither repeated successfully nor dismissed")
        .register(meters);
    gauge("open", WrongRecipients::open)
        .description("Rejected emails whose recipient is their only error")
        .register(meters);
    gauge("rows", WrongRecipients::rows)
        .description("Failed rows whose recipient is their only error")
        .register(meters);
    gauge("last.hour", WrongRecipients::lastHour)
        .description("Open wrong recipients of the last hour")
        .register(meters);
  }

  private Gauge.Builder<?> gauge(String name, Function<WrongRecipients, Number> value) {
    return Gauge.builder(
        "orders.wrong.recipients." + name,
        () -> Optional.ofNullable(sampledWrong).map(value).orElse(Double.NaN));
  }

  /**
   * Records the rejection of a request, or of a row of the shop's outbox. A report is tied to its
   * row, so it is resolved even if the fix changes the row's type or order number.
   *
   * @param rowKey null for a request
   */
  public Added add(Report report, ProblemDetail problem, @Nullable RowKey rowKey) {
    Rejection rejection = Rejection.of(problem);
    log.warn(
        "Rejected the {} with HTTP {}: {}",
        report.describe(),
        rejection.status(),
        rejection.describe());
    Added added =
        statement(RejectedReportSql.RECORD, report)
            .param("problem", JsonMapper.shared().writeValueAsString(rejection))
            .param("address", report.customerDigest())
            .param("row", rowKey == null ? null : rowKey.stored())
            .query(
                (row, _) ->
                    new Added(
                        row.getLong("id"), rejection.describeFully(), row.getBoolean("dispute")))
            .single();
    jdbc.sql(RejectedReportSql.LABEL)
        .param("id", added.id())
        .param("reference", report.emailReference())
        .param("mailboxes", report.mailboxes())
        .update();
    if (rowKey != null) {
      release(rowKey, added.id()); // its previous attempt may belong to another report
    }
    return added;
  }

  /** Closes the rejections that one report of an order, or any number of emails, resolve. */
  public void resolve(List<Accepted> accepted) {
    List<RowKey> rows = accepted.stream().map(Accepted::rowKey).filter(Objects::nonNull).toList();
    // One round trip, because every accepted row runs both statements.
    String release = rows.isEmpty() ? "" : RejectedReportSql.RELEASE_ROWS + ";";
    JdbcClient.StatementSpec statement =
        accepted.getFirst().report().isEmail()
            ? resolvingEmails(release, accepted)
            : resolvingOrder(release, accepted.getFirst());
    statement.param("rows", RowKey.storedArray(rows)).param("except", null).update();
  }

  private JdbcClient.StatementSpec resolvingEmails(String before, List<Accepted> emails) {
    List<Report> reports = emails.stream().map(Accepted::report).toList();
    return jdbc.sql(before + RejectedReportSql.RESOLVE_EMAILS)
        .param("names", reports.stream().map(Report::reference).toArray(String[]::new))
        .param("numbers", reports.stream().map(Report::orderNumber).toArray(String[]::new))
        .param("created", emails.stream().map(Accepted::created).toArray(Boolean[]::new));
  }

  private JdbcClient.StatementSpec resolvingOrder(String before, Accepted accepted) {
    String sql =
        accepted.report().orderId() == null
            ? RejectedReportSql.RESOLVE_BY_NUMBER
            : RejectedReportSql.RESOLVE_BY_ID;
    return statement(before + sql, accepted.report()).param("created", accepted.created());
  }

  /** A report that other rows or requests share stays open for them. */
  public void dismissRow(RowKey rowKey) {
    release(rowKey, null);
  }

  private void release(RowKey rowKey, @Nullable Long exceptReport) {
    jdbc.sql(RejectedReportSql.RELEASE_ROWS)
        .param("rows", RowKey.storedArray(List.of(rowKey)))
        .param("except", exceptReport)
        .update();
  }

  /**
   * The addresses of the orders and payments that were rejected because the number belongs to
   * another customer. An address that was erased, or that version 0.4.0 rejected, is empty.
   */
  public List<Optional<ErasedAddress>> disputesOf(String orderNumber) {
    return jdbc.sql(RejectedReportSql.DISPUTES)
        .param("number", orderNumber)
        .query((row, _) -> ErasedAddress.parse(row.getString(1)))
        .list();
  }

  /** After this, the address finds no report. */
  public void eraseFromSearch(EmailAddress address) {
    jdbc.sql(RejectedReportSql.ERASE_DIGESTS).param("mailbox", address.mailbox()).update();
  }

  /** Returns whether the report belongs to an erased order, and then removes its digests. */
  public boolean eraseIfOfErasedOrder(long id) {
    return withProblemTypes(RejectedReportSql.ERASE_OF_ERASED_ORDER).param("id", id).update() > 0;
  }

  /** Whether an open report suggests that a second customer has used an erased order's number. */
  public boolean mayHaveSecondCustomer(String number) {
    return withProblemTypes(RejectedReportSql.SECOND_CUSTOMER)
        .param("number", number)
        .query(Boolean.class)
        .single();
  }

  private JdbcClient.StatementSpec withProblemTypes(String sql) {
    return jdbc.sql(sql)
        .param("notPending", Problem.ORDER_NOT_PENDING.type().toString())
        .param("otherCustomer", Problem.CUSTOMER_MISMATCH.type().toString());
  }

  /** The disputes stay. */
  public void erase(EmailAddress address) {
    record Dispute(long id, String orderNumber, String disputedAddress) {}
    for (Dispute it :
        jdbc.sql(RejectedReportSql.WITH_ADDRESS)
            .query(new DataClassRowMapper<>(Dispute.class))
            .list()) {
      if (ErasedAddress.matches(it.disputedAddress(), address, it.orderNumber())) {
        jdbc.sql(RejectedReportSql.ERASE_ADDRESS).param("id", it.id()).update();
      }
    }
  }

  /** Rejects a cancellation row that would tell a customer who has paid that no payment is due. */
  public void requireNoRejectedPayment(String orderNumber) {
    if (jdbc.sql(RejectedReportSql.AWAITS_REJECTED_PAYMENT)
        .param("number", orderNumber)
        .query(Boolean.class)
        .single()) {
      throw Problem.ORDER_NOT_PAID.exception(
          "The payment of this order was rejected, so it would be cancelled as unpaid. Fix that report without changing its revision, or dismiss it; `kabar rejected` lists it. Then retry this row.");
    }
  }

  public boolean hasRow(RowKey rowKey) {
    return jdbc.sql(RejectedReportSql.HAS_ROW)
        .param("row", rowKey.stored())
        .query(Boolean.class)
        .single();
  }

  /** The references of the emails that these failed rows request, by row key. */
  public Map<RowKey, String> referencesOf(List<RowKey> rowKeys) {
    return jdbc
        .sql(RejectedReportSql.REFERENCES_OF_ROWS)
        .param("rows", RowKey.storedArray(rowKeys))
        .query((row, _) -> Map.entry(RowKey.parse(row.getString(1)), row.getString(2)))
        .list()
        .stream()
        .collect(toMap(Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first));
  }

  List<RowKey> rowsOf(long id) {
    return jdbc.sql(RejectedReportSql.ROWS_OF)
        .param("id", id)
        .query((row, _) -> RowKey.parse(row.getString(1)))
        .list();
  }

  Optional<RejectedReport> dismiss(long id) {
    return jdbc.sql(RejectedReportSql.DISMISS)
        .param("id", id)
        .query(RejectedReports::read)
        .optional();
  }

  /** The newest first. */
  public List<RejectedReport> ofOrder(UUID id, @Nullable String number) {
    return ofNumber(number == null ? id.toString() : number);
  }

  List<RejectedReport> ofNumber(String number) {
    return jdbc.sql(RejectedReportSql.OF_ORDER)
        .param("order", number)
        .param("limit", MAX_LISTED)
        .query(RejectedReports::read)
        .list();
  }

  /**
   * Searches by an address, an order id, or the beginning of a number, reference or key; exact
   * matches come first.
   */
  public List<RejectedReport> search(String typed, List<String> texts) {
    return jdbc.sql(RejectedReportSql.SEARCH)
        .param("mailbox", Report.mailboxOf(typed))
        .param("texts", texts.toArray(String[]::new))
        .param("limit", MAX_LISTED)
        .query(RejectedReports::read)
        .list();
  }

  List<RejectedReport> newest() {
    return jdbc.sql(RejectedReportSql.NEWEST)
        .param("limit", MAX_LISTED)
        .query(RejectedReports::read)
        .list();
  }

  int count() {
    return jdbc.sql(RejectedReportSql.COUNT).query(Integer.class).single();
  }

  WrongRecipients countWrongRecipients() {
    return jdbc.sql(RejectedReportSql.COUNT_WRONG_RECIPIENTS).query(WrongRecipients.class).single();
  }

  /** False once the address is erased, even if the shop's table still has it. */
  boolean isWrongRecipient(long id, String typed) {
    return jdbc.sql(RejectedReportSql.IS_WRONG_RECIPIENT)
        .param("id", id)
        .param("mailbox", Report.mailboxOf(typed))
        .query(Boolean.class)
        .single();
  }

  boolean needsOperator(long id) {
    return jdbc.sql(RejectedReportSql.NEEDS_OPERATOR).param("id", id).query(Boolean.class).single();
  }

  @Scheduled(fixedDelay = 5, timeUnit = TimeUnit.SECONDS)
  void pruneAndSample() {
    try {
      int pruned =
          jdbc.sql(RejectedReportSql.PRUNE)
              .param("retention", RETENTION.toString())
              .param("limit", MAX_KEPT)
              .update();
      if (pruned > 0) {
        log.warn("Deleted {} rejected reports that were too old or too many", pruned);
      }
      sampledCount = count();
      sampledWrong = countWrongRecipients();
    } catch (DataAccessException e) {
      sampledCount = Double.NaN;
      sampledWrong = null;
      throw e;
    }
  }

  private JdbcClient.StatementSpec statement(String sql, Report report) {
    return jdbc.sql(sql)
        .param("kind", report.kind())
        .param("order", report.orderId())
        .param("number", report.orderNumber())
        .param("reference", report.reference());
  }

  private static RejectedReport read(ResultSet row, int number) throws SQLException {
    Rejection problem = JsonMapper.shared().readValue(row.getString("problem"), Rejection.class);
    return new RejectedReport(
        row.getLong("id"),
        row.getString("kind"),
        row.getObject("order_id", UUID.class),
        row.getString("order_number"),
        row.getString("reference"),
        row.getString("email_reference"),
        row.getInt("attempts"),
        row.getObject("first_at", OffsetDateTime.class).toInstant(),
        row.getObject("last_at", OffsetDateTime.class).toInstant(),
        problem.status(),
        problem.type(),
        problem.describe(),
        problem.errors(),
        row.getBoolean("wrong_recipient"));
  }
}
