package id.kabar.orders.intake.rejection;

import static java.util.Objects.requireNonNull;

import id.kabar.orders.api.BodyLimit;
import id.kabar.orders.api.Problem;
import id.kabar.orders.api.RejectionListener;
import id.kabar.orders.security.Caller;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

/** Passes the outcomes of the shop's requests to {@link RejectedReports}. */
@Component
public class RejectedRequests implements RejectionListener {

  private static final Logger log = LoggerFactory.getLogger(RejectedRequests.class);

  private static final Set<Integer> REJECTED = Set.of(400, 404, 405, 406, 409, 413, 415, 422);
  private static final Set<String> WITH_BODY = Set.of("POST", "PUT", "PATCH");

  /** Of the longest route of a report. */
  private static final int MAX_SEGMENTS = 3;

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
    forTheShop(() -> reports.resolve(List.of(new RejectedReports.Accepted(report, created, null))));
  }

  @Override
  public void rejected(HttpServletRequest request, ProblemDetail problem) {
    if ((WITH_BODY.contains(request.getMethod()) || problem.getStatus() == 405)
        && REJECTED.contains(problem.getStatus())
        && !Problem.REQUEST_IN_PROGRESS.type().equals(problem.getType())) {
      forTheShop(() -> reportOf(request, problem).ifPresent(report -> add(report, problem)));
    }
  }

  /** Finds the route that the shop meant, because Spring MVC may have chosen none. */
  private Optional<Report> reportOf(HttpServletRequest request, ProblemDetail problem) {
    byte[] body = BodyLimit.bodyOf(request);
    var all = routes.getObject().getHandlerMethods().entrySet();
    for (PathContainer path : intendedPaths(request.getServletPath())) {
      for (var route : all) {
        var patterns = requireNonNull(route.getKey().getPathPatternsCondition());
        var match = patterns.getFirstPattern().matchAndExtract(path);
        if (match != null
            && route.getKey().getMethodsCondition().getMethods().contains(RequestMethod.POST)) {
          return Optional.ofNullable(route.getValue().getMethodAnnotation(ReportRoute.class))
              .flatMap(
                  it -> Report.ofRejected(it.value(), match.getUriVariables().get("id"), body));
        }
      }
    }
    return problem.getStatus() == 404
        ? Report.ofUnknownPath(request.getServletPath(), body)
        : Optional.empty();
  }

  /** The endings of a path, longest first, in lower case, without extra slashes, also in plural. */
  private static List<PathContainer> intendedPaths(String path) {
    List<String> segments =
        List.of(StringUtils.tokenizeToStringArray(path.toLowerCase(Locale.ROOT), "/"));
    return IntStream.range(Math.max(0, segments.size() - MAX_SEGMENTS), segments.size())
        .mapToObj(first -> "/" + String.join("/", segments.subList(first, segments.size())))
        .flatMap(ending -> Stream.of(ending, ending + "s"))
        .map(ending -> PathContainer.parsePath(ending.replace("%", "%25")))
        .toList();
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
      if (caller.mayReport()) {
        update.run();
      }
    } catch (DataAccessException | TransactionException e) { // the response is right all the same
      log.warn("Failed to update the rejected reports: {}", e.getMostSpecificCause().getMessage());
    }
  }
}
