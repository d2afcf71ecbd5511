package id.kabar.orders.api;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.Semaphore;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.servlet.HandlerExceptionResolver;

/**
 * Bounds how many requests wait for the database. Each has a thread of its own and threads cost
 * nothing, so under more load than the machine can take all would wait, until all are given up.
 * What cannot be served soon is refused at once instead, and the rest is served at full rate.
 */
@Component
@Order(BodyLimit.ORDER + 50) // a slow client, whose body is still read, takes nobody's place
class RequestLimit extends OncePerRequestFilter {

  private static final String RETRY_SECONDS = "1";

  private final Semaphore permits;
  private final HandlerExceptionResolver problems;

  RequestLimit(
      ApiSettings settings,
      @Qualifier("handlerExceptionResolver") HandlerExceptionResolver problems) {
    this.permits = new Semaphore(settings.maxRequests());
    this.problems = problems;
  }

  @Override
  protected boolean shouldNotFilter(HttpServletRequest request) {
    return !OrderPaths.include(request.getRequestURI());
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    if (!permits.tryAcquire()) {
      response.setHeader(HttpHeaders.RETRY_AFTER, RETRY_SECONDS);
      problems.resolveException(
          request,
          response,
          null,
          Problem.OVERLOADED.exception("The request was not processed. Retry in one second."));
      return;
    }
    try {
      chain.doFilter(request, response);
    } finally {
      permits.release();
    }
  }
}
