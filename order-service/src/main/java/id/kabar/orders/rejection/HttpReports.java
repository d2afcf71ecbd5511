package id.kabar.orders.rejection;

import id.kabar.orders.api.BodyLimit;
import id.kabar.orders.api.HttpProblems;
import id.kabar.orders.api.Problem;
import id.kabar.orders.security.Caller;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.Order;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.ContentCachingResponseWrapper;

/**
 * Passes the outcome of each report that arrives over HTTP to {@link RejectedReports}. It runs
 * outside the request's transaction, which a rejection may roll back, and before the response is
 * sent, so that a crash in between makes the shop retry.
 */
@Component
@Order(BodyLimit.ORDER - 10) // after authentication; a body that is too large is a rejection too
class HttpReports extends OncePerRequestFilter {

  private static final Logger log = LoggerFactory.getLogger(HttpReports.class);

  private static final Set<Integer> REJECTED = Set.of(400, 404, 409, 413, 415, 422);

  private final RejectedReports reports;
  private final Caller caller;

  HttpReports(RejectedReports reports, Caller caller) {
    this.reports = reports;
    this.caller = caller;
  }

  @Override
  protected boolean shouldNotFilter(HttpServletRequest request) {
    return !request.getMethod().equals("POST")
        || !Report.isPossibleAt(request.getRequestURI())
        || !caller.isShop();
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    var buffered = new ContentCachingResponseWrapper(response);
    chain.doFilter(request, buffered);
    try {
      Report.of(request.getRequestURI(), BodyLimit.bodyOf(request))
          .ifPresent(report -> record(report, request, response.getStatus()));
    } catch (DataAccessException e) { // the response is right all the same
      log.warn("Failed to update the rejected reports: {}", e.getMostSpecificCause().getMessage());
    }
    buffered.copyBodyToResponse();
  }

  private void record(Report report, HttpServletRequest request, int status) {
    if (status < 300) {
      reports.resolve(report, status == HttpStatus.CREATED.value(), null);
    } else if (REJECTED.contains(status)) {
      HttpProblems.of(request)
          .filter(problem -> !isDuplicate(problem))
          .ifPresent(problem -> reports.add(report, problem, null));
    }
  }

  /** The customer gets the email of the first request. */
  private static boolean isDuplicate(ProblemDetail problem) {
    return Problem.REQUEST_IN_PROGRESS.type().equals(problem.getType())
        || (problem.getProperties() != null && problem.getProperties().containsKey("paidAt"));
  }
}
