package id.kabar.orders.intake.rejection;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.api.BodyLimit;
import id.kabar.orders.api.Problem;
import id.kabar.orders.api.RejectionListener;
import id.kabar.orders.security.Caller;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.dao.DataAccessException;
import org.springframework.http.ProblemDetail;
import org.springframework.http.server.PathContainer;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Passes the outcomes of the shop's requests to {@link RejectedReports}. */
@Component
public class RejectedRequests implements RejectionListener {

  private static final Logger log = LoggerFactory.getLogger(RejectedRequests.class);

  private static final Set<Integer> REJECTED = Set.of(400, 404, 409, 413, 415, 422);

  private final RejectedReports reports;
  private final Caller caller;
  private final ObjectProvider<RequestMappingHandlerMapping> routes;
  private final TransactionTemplate joined;
  private final TransactionTemplate separate;

  RejectedRequests(
      RejectedReports reports,
      Caller caller,
      @Qualifier("requestMappingHandlerMapping")
          ObjectProvider<RequestMappingHandlerMapping> routes,
      PlatformTransactionManager transactions) {
    this.reports = reports;
    this.caller = caller;
    this.routes = routes;
    this.joined = new TransactionTemplate(transactions);
    this.separate = new TransactionTemplate(transactions);
    separate.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
  }

  /** Closes the rejections that this request resolves. */
  public void accepted(Report report, boolean created) {
    forTheShop(() -> reports.resolve(report, created, null));
  }

  @Override
  public void rejected(HttpServletRequest request, ProblemDetail problem) {
    if (request.getMethod().equals("POST")
        && REJECTED.contains(problem.getStatus())
        && !Problem.REQUEST_IN_PROGRESS.type().equals(problem.getType())) {
      reportOf(request).ifPresent(report -> forTheShop(() -> add(report, problem)));
    }
  }

  /** A filter or the media type can reject a request before Spring MVC has chosen its method. */
  private Optional<Report> reportOf(HttpServletRequest request) {
    PathContainer path = PathContainer.parsePath(request.getRequestURI());
    for (var route : routes.getObject().getHandlerMethods().entrySet()) {
      ReportRoute report = route.getValue().getMethodAnnotation(ReportRoute.class);
      var patterns = requireNonNull(route.getKey().getPathPatternsCondition());
      var match = report == null ? null : patterns.getFirstPattern().matchAndExtract(path);
      if (report != null && match != null) {
        return Report.ofRejected(
            report.value(), match.getUriVariables().get("id"), BodyLimit.bodyOf(request));
      }
    }
    return Optional.empty();
  }

  /** Under an Idempotency-Key, the request's transaction is still open, and may be doomed. */
  private void add(Report report, ProblemDetail problem) {
    joined.executeWithoutResult(
        status ->
            (status.isRollbackOnly() ? separate : joined)
                .executeWithoutResult(_ -> reports.add(report, problem, null)));
  }

  private void forTheShop(Runnable update) {
    try {
      if (caller.isShop()) {
        update.run();
      }
    } catch (DataAccessException | TransactionException e) { // the response is right all the same
      log.warn("Failed to update the rejected reports: {}", e.getMostSpecificCause().getMessage());
    }
  }
}
