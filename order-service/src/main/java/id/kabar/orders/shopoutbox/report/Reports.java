package id.kabar.orders.shopoutbox.report;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.JsonBodies;
import id.kabar.orders.api.Problem;
import id.kabar.orders.api.ProblemMapper;
import id.kabar.orders.api.TypedText;
import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.intake.origin.RowOrigin;
import id.kabar.orders.intake.recovery.RowOutcomeSql;
import id.kabar.orders.intake.rejection.RejectedReports;
import id.kabar.orders.intake.rejection.Report;
import id.kabar.orders.order.OrderNotFound;
import id.kabar.orders.order.OrderRejection;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.request.Warnings;
import id.kabar.orders.values.customer.CustomerSql;
import id.kabar.orders.values.customer.ErasedAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ProblemDetail;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.ErrorResponse;

/**
 * Applies a row of the shop's outbox as the API would apply the request. A row may be applied any
 * number of times. The calling thread has no token, so it acts for the whole shop.
 */
@Component
public class Reports {

  /** Kabar cannot block an erased customer's report that it has no record of. */
  public static final String ADVICE_WITHOUT_PAYLOAD =
      "Retry the row with its payload, or dismiss it. If its customer was erased, dismiss it, because a retry may mail them.";

  /** The kind of the rejected report, because the row's own text may be anything. */
  private static final String UNKNOWN_TYPE = "unknown";

  private static final String EARLY =
      "Waits until its order or payment is accepted, at most for orders.shop-outbox.max-wait.";

  private static final byte[] EMPTY = {};

  /** The rows of other orders wait for the end of their batch. */
  private static final String LIMIT_LOCK_WAIT = "set local lock_timeout = '500ms'";

  private final Map<String, ReportType<?>> types = new TreeMap<>();
  private final ProblemMapper problems;
  private final JsonBodies bodies;
  private final RejectedReports rejected;
  private final CorrectionsFirst corrections;
  private final TransactionTemplate transaction;
  private final JdbcClient jdbc;

  Reports(
      List<ReportType<?>> types,
      ProblemMapper problems,
      JsonBodies bodies,
      RejectedReports rejected,
      CorrectionsFirst corrections,
      TransactionTemplate transaction,
      JdbcClient jdbc) {
    types.forEach(type -> this.types.put(type.name(), type));
    this.problems = problems;
    this.bodies = bodies;
    this.rejected = rejected;
    this.corrections = corrections;
    this.transaction = transaction;
    this.jdbc = jdbc;
  }

  /**
   * Commits the report or its rejection. Throws if Kabar's database is unavailable, if the order is
   * locked, or on an unexpected fault.
   *
   * @param wait how much longer it may wait for its order or payment; without any, it is rejected
   * @param related by id; none unless the order has a waiting or failed correction
   */
  public Outcome apply(
      @Nullable String type,
      byte @Nullable [] json,
      RowOrigin row,
      Duration wait,
      RelatedRow... related) {
    String name = nameOf(type);
    ReportType<?> known = types.get(name);
    byte[] body = requireNonNullElse(json, EMPTY);
    if (known == null) {
      return reject(Report.ofRow(UNKNOWN_TYPE, body), unknownType(), row);
    }
    try {
      return accept(known, body, row, List.of(related));
    } catch (RuntimeException failure) {
      ProblemDetail problem = problemOf(failure).orElseThrow(() -> failure);
      if (failure instanceof OrderNotFound) {
        corrections.keepEarly(row, List.of(related), wait);
      }
      return wait.isPositive() && failure instanceof OrderRejection rejection && rejection.isEarly()
          ? new Outcome.Early(EARLY)
          : reject(reportOf(name, body, related), problem, row);
    }
  }

  /** A correction that is retried without a readable number leaves its order's address in doubt. */
  private static Report reportOf(String type, byte[] body, RelatedRow... related) {
    Report report = Report.ofRow(type, body);
    return report.orderNumber() == null && related.length > 0
        ? new Report(type, null, related[0].orderNumber(), null)
        : report;
  }

  private Outcome reject(Report report, ProblemDetail problem, RowOrigin row) {
    RejectedReports.Added added = rejected.add(report, problem, row.key());
    boolean erased = rejected.eraseIfOfErasedOrder(added.id());
    return new Outcome.Rejected(added.error(), added.dispute(), erased);
  }

  /** Whether the failed rows of an erased order's number may be another customer's. */
  public boolean mayHaveSecondCustomer(@Nullable String number) {
    return number != null && rejected.mayHaveSecondCustomer(number);
  }

  /** The type of a row, however the shop has padded or capitalized it. */
  public static String nameOf(@Nullable String type) {
    return TypedText.trimmed(requireNonNullElse(type, "")).toLowerCase(Locale.ROOT);
  }

  /** The order number as the API would read it, even from JSON that is malformed after it. */
  public @Nullable String orderNumberOf(byte @Nullable [] json) {
    return Report.orderNumberOf(requireNonNullElse(json, EMPTY));
  }

  /** A larger payload is rejected, so one more byte of it is enough to read. */
  public int maxPayloadBytes() {
    return bodies.maxBytesWithFiles();
  }

  /** Only files can make a payload larger than this. */
  public int maxBytesWithoutFiles() {
    return bodies.maxBytes();
  }

  /** Closes the rejected report of a row that an operator has dismissed. */
  public void dismiss(RowKey rowKey) {
    rejected.dismissRow(rowKey);
    forgetCorrection(rowKey);
  }

  /** Deletes what is kept of this row if it corrects an unknown order. */
  public void forgetCorrection(RowKey rowKey) {
    corrections.early().forget(rowKey);
  }

  /** Makes sure that the failed corrections among these rows have their rejected reports. */
  public void keepRejected(List<RelatedRow> rows) {
    rows.stream()
        .filter(row -> row.kind() == RelatedRow.Kind.FAILED_CORRECTION)
        .forEach(corrections::keepRejected);
  }

  /** The ids of the failed corrections that their late orders have taken, and that can be done. */
  public List<Long> takenByOrders(List<RelatedRow> failed) {
    return failed.isEmpty()
        ? List.of()
        : corrections.early().takenAmong(failed.stream().map(RelatedRow::key).toList());
  }

  /**
   * Gives the failed row of a dispute its rejected report, if a restore has lost that. It needs the
   * address in the payload, or no correction could end the dispute.
   */
  public void keepDisputed(String orderNumber, byte[] payload, RowKey rowKey) {
    if (!rejected.hasRow(rowKey)) {
      ProblemDetail problem =
          Problem.ORDER_NUMBER_TAKEN.detail(
              "A failed row of the shop's outbox has this number, but another customer. Fix and retry that row, or dismiss it.");
      problem.setProperty(
          "errors", List.of(new InvalidField("customerEmail", "differs from the order's")));
      var customer = Report.ofRow("order", payload).customer();
      rejected.add(
          new Report("order", null, orderNumber, null, customer, null, null), problem, rowKey);
    }
  }

  /** Records a lost row that has no payload as a rejected report, and returns its error. */
  public String rejectLost(String type, @Nullable String orderNumber, RowKey rowKey) {
    String name = nameOf(type);
    return rejected
        .add(
            new Report(types.containsKey(name) ? name : UNKNOWN_TYPE, null, orderNumber, null),
            Problem.NOT_FOUND.detail(
                "Kabar lost this report in a restore, and its row no longer has a payload. Its email may have been sent. "
                    + ADVICE_WITHOUT_PAYLOAD),
            rowKey)
        .error();
  }

  private <T> Outcome accept(
      ReportType<T> type, byte[] body, RowOrigin row, List<RelatedRow> related) {
    String[] alsoRequired = type.needsOrder() ? new String[] {"orderNumber"} : new String[0];
    JsonBodies.Body<T> read = bodies.read(body, type.body(), alsoRequired);
    T request = read.request();
    List<ErasedAddress> erased =
        read.erasedAddresses().stream().flatMap(it -> ErasedAddress.parse(it).stream()).toList();
    List<InvalidField> warnings = new ArrayList<>(read.warnings());
    Report report = Report.ofRow(type.name(), body);
    // One transaction has the use case's change and the event that it appends to Kabar's outbox.
    return transaction.execute(
        _ -> {
          jdbc.sql(LIMIT_LOCK_WAIT).update();
          erased.stream()
              .findFirst()
              .ifPresent(first -> corrections.placeAsBefore(request, row, first));
          Recorded<?> result =
              corrections.applyBefore(
                  request,
                  report.orderNumber(),
                  row,
                  () -> type.useCase().apply(request, row.withEmailIds(read.emailIds())),
                  related);
          if (result.eventId() != null) {
            jdbc.sql(RowOutcomeSql.ADD_ROW).params(result.eventId(), row.key().stored()).update();
          }
          erased.forEach(address -> keepMatching(report, address));
          rejected.resolve(report, result.created(), row.key());
          keepRejected(related); // resolve may have closed a newer failed correction's report
          warnings.addAll(Warnings.of(result));
          return new Outcome.Accepted(
              warnings.stream().map(InvalidField::sentence).toList(), Warnings.isErased(result));
        });
  }

  /** The shop's later reports may still have the address that an erasure replaced in this row. */
  private void keepMatching(Report report, ErasedAddress erased) {
    jdbc.sql(CustomerSql.ADD_ERASED_ADDRESS)
        .param("number", report.orderNumber())
        .param("digest", erased.digest())
        .param("stored", erased.stored())
        .update();
  }

  private Optional<ProblemDetail> problemOf(RuntimeException failure) {
    return failure instanceof ErrorResponse response
        ? Optional.of(response.getBody())
        : problems.problemOf(failure);
  }

  private ProblemDetail unknownType() {
    String rule = "must be one of " + String.join(", ", types.keySet());
    return new InvalidRequest(List.of(new InvalidField("type", rule))).getBody();
  }
}
