package id.kabar.orders.rejection;

import id.kabar.orders.api.BodyLimit;
import id.kabar.orders.security.Caller;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.annotation.Order;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.ContentCachingResponseWrapper;

/**
 * Records the shop's rejected reports, and resolves them when a report succeeds. It runs outside
 * the request's transaction, which a rejection may roll back, and before the response is sent, so
 * that a crash in between makes the shop retry.
 */
@Component
@Order(BodyLimit.ORDER - 10) // after authentication; a body that is too large is a rejection too
class RejectionFilter extends OncePerRequestFilter {

  private static final Logger log = LoggerFactory.getLogger(RejectionFilter.class);

  private final RejectedReports reports;
  private final Caller caller;

  RejectionFilter(RejectedReports reports, Caller caller) {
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
          .ifPresent(report -> observe(report, buffered));
    } catch (DataAccessException e) { // the response is right all the same
      log.warn("Failed to update the rejected reports: {}", e.getMostSpecificCause().getMessage());
    }
    buffered.copyBodyToResponse();
  }

  private void observe(Report report, ContentCachingResponseWrapper response) {
    if (response.getStatus() < 300) {
      reports.resolve(report, response.getStatus() == HttpStatus.CREATED.value());
    } else if (!response.containsHeader(
        "Idempotency-Replayed")) { // a later report may have succeeded
      Rejection.of(response.getStatus(), response.getContentAsByteArray())
          .ifPresent(rejection -> reports.add(report, rejection));
    }
  }
}
