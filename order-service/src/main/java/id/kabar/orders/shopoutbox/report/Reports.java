package id.kabar.orders.shopoutbox.report;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.JsonBodies;
import id.kabar.orders.api.Problem;
import id.kabar.orders.api.ProblemMapper;
import id.kabar.orders.api.TypedText;
import id.kabar.orders.email.RequestedEmails;
import id.kabar.orders.email.SendEmail;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ProblemDetail;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.ErrorResponse;
import org.springframework.web.ErrorResponseException;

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

  /** A row with a valid payload. */
  private record Valid<T>(RowOrigin row, JsonBodies.Body<T> body, Report report) {}

  private final Map<String, ReportType<?>> types = new TreeMap<>();
  private final RequestedEmails emails;
  private final ProblemMapper problems;
  private final JsonBodies bodies;
  private final RejectedReports rejected;
  private final CorrectionsFirst corrections;
  private final TransactionTemplate transaction;
  private final JdbcClient jdbc;

  Reports(
      List<ReportType<?>> types,
      RequestedEmails emails,
      ProblemMapper problems,
      JsonBodies bodies,
      RejectedReports rejected,
      CorrectionsFirst corrections,
      TransactionTemplate transaction,
      JdbcClient jdbc) {
    types.forEach(type -> this.types.put(type.name(), type));
    this.emails = emails;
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

  /**
   * Commits rows of the type email in one transaction, in the given order, or throws and commits
   * none. It leaves out the rows that need {@link #apply}: invalid, secret and readdressed ones,
   * those of an order, and those that repeat the key of an earlier one.
   *
   * @return the outcomes of the committed rows
   */
  public Map<RowKey, Outcome> applyGroup(SequencedMap<RowOrigin, byte[]> payloads) {
    Map<Report, Valid<SendEmail>> byKey = new LinkedHashMap<>();
    payloads.forEach(
        (row, json) -> readForGroup(row, json).ifPresent(it -> byKey.putIfAbsent(it.report(), it)));
    List<Valid<SendEmail>> group = List.copyOf(byKey.values());
    List<RequestedEmails.Request> requests =
        group.stream()
            .map(it -> new RequestedEmails.Request(it.body().request(), it.row(), List.of()))
            .toList();
    return group.isEmpty()
        ? Map.of()
        : inTransaction(() -> recordAccepted(group, emails.requestAll(requests)));
  }

  private Optional<Valid<SendEmail>> readForGroup(RowOrigin row, byte[] json) {
    try {
      return Optional.of(bodies.read(json, SendEmail.class))
          .filter(body -> body.request().canJoinGroup() && body.erasedAddresses().isEmpty())
          .map(body -> new Valid<>(row, body, body.request().toReport()));
    } catch (ErrorResponseException _) {
      return Optional.empty(); // the row gets this error when it is applied alone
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
    Report report = Report.ofRow(type.name(), body);
    return inTransaction(
        () -> {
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
          erased.forEach(address -> keepMatching(report, address));
          var outcomes = recordAccepted(List.of(new Valid<>(row, read, report)), List.of(result));
          keepRejected(related); // that may have closed a newer failed correction's report
          return requireNonNull(outcomes.get(row.key()));
        });
  }

  /** One transaction has a use case's changes and the events that it appends to Kabar's outbox. */
  private <T> T inTransaction(Supplier<T> work) {
    return transaction.execute(
        _ -> {
          jdbc.sql(LIMIT_LOCK_WAIT).update();
          return work.get();
        });
  }

  /** Links each row to the event of its result, and closes the rejections that the rows resolve. */
  private <T> Map<RowKey, Outcome> recordAccepted(
      List<Valid<T>> rows, List<? extends Recorded<?>> results) {
    Map<RowKey, Outcome> outcomes = new HashMap<>();
    Map<UUID, RowKey> rowsByEvent = new HashMap<>();
    List<RejectedReports.Accepted> accepted = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      Valid<T> valid = rows.get(i);
      Recorded<?> result = results.get(i);
      RowKey key = valid.row().key();
      if (result.eventId() != null) {
        rowsByEvent.put(result.eventId(), key);
      }
      accepted.add(new RejectedReports.Accepted(valid.report(), result.created(), key));
      List<String> warnings =
          Stream.concat(valid.body().warnings().stream(), Warnings.of(result).stream())
              .map(InvalidField::sentence)
              .toList();
      outcomes.put(key, new Outcome.Accepted(warnings, Warnings.isErased(result)));
    }
    if (!rowsByEvent.isEmpty()) {
      jdbc.sql(RowOutcomeSql.ADD_ROWS)
          .param(rowsByEvent.keySet().toArray(UUID[]::new))
          .param(RowKey.storedArray(rowsByEvent.values()))
          .update();
    }
    rejected.resolve(accepted);
    return outcomes;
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
