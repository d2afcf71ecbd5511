package id.kabar.orders.api.idempotency;

import id.kabar.orders.api.OrderPaths;
import id.kabar.orders.api.Problem;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.util.ContentCachingResponseWrapper;

/**
 * Handles a POST under an Idempotency-Key in one transaction with the response it stores: both are
 * committed, or neither, and a crash at any moment leaves nothing half done. The response is sent
 * after the commit.
 */
@Component
@Order(
    Ordered.HIGHEST_PRECEDENCE
        + 200) // after the body is read, so that no slow client holds a transaction
class IdempotencyFilter extends OncePerRequestFilter {

  private static final String REPLAYED = "Idempotency-Replayed";

  private final StoredResponses responses;
  private final PlatformTransactionManager transactions;
  private final HandlerExceptionResolver problems;

  IdempotencyFilter(
      StoredResponses responses,
      PlatformTransactionManager transactions,
      @Qualifier("handlerExceptionResolver") HandlerExceptionResolver problems) {
    this.responses = responses;
    this.transactions = transactions;
    this.problems = problems;
  }

  @Override
  protected boolean shouldNotFilter(HttpServletRequest request) {
    return !request.getMethod().equals("POST")
        || request.getHeader(KeyedRequest.HEADER) == null
        || !OrderPaths.include(request.getRequestURI());
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    ContentCachingResponseWrapper buffered = new ContentCachingResponseWrapper(response);
    try {
      handleOnce(KeyedRequest.of(request), request, buffered, chain);
    } catch (RuntimeException rejection) {
      response.resetBuffer();
      response.setHeader(HttpHeaders.LOCATION, null);
      if (problems.resolveException(request, response, null, rejection) == null) {
        throw rejection;
      }
      return;
    }
    buffered.copyBodyToResponse();
  }

  private void handleOnce(
      KeyedRequest keyed,
      HttpServletRequest request,
      ContentCachingResponseWrapper response,
      FilterChain chain)
      throws ServletException, IOException {
    TransactionStatus transaction = transactions.getTransaction(null);
    boolean commit = false;
    try {
      if (!responses.claim(keyed.key())) {
        throw Problem.REQUEST_IN_PROGRESS.exception("Retry in one second to get its response.");
      }
      Optional<StoredResponses.Response> earlier = responses.find(keyed.key());
      if (earlier.isPresent()) {
        replay(keyed, earlier.get(), response);
      } else {
        chain.doFilter(request, response);
        // A rejection that rolls back is not stored, because a retry may succeed.
        if (isStorable(request, response.getStatus()) && !transaction.isRollbackOnly()) {
          responses.store(keyed.key(), responseOf(keyed, response));
        }
        // A rejection has changed nothing but the rejected reports.
        commit = response.getStatus() < 500 && !transaction.isRollbackOnly();
      }
    } finally {
      if (commit) {
        transactions.commit(transaction);
      } else {
        transactions.rollback(transaction);
      }
    }
  }

  /** Successes and rejections that depend on stored state; never invalid requests or failures. */
  private static boolean isStorable(HttpServletRequest request, int status) {
    boolean hasRoute =
        request.getAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE)
            instanceof HandlerMethod;
    return hasRoute && (status < 300 || status == 404 || status == 409);
  }

  private static StoredResponses.Response responseOf(
      KeyedRequest keyed, ContentCachingResponseWrapper response) {
    return new StoredResponses.Response(
        keyed.fingerprint(),
        keyed.meaning(),
        response.getStatus(),
        response.getContentType(),
        response.getHeader(HttpHeaders.LOCATION),
        response.getContentAsByteArray());
  }

  private static void replay(
      KeyedRequest keyed, StoredResponses.Response earlier, HttpServletResponse response)
      throws IOException {
    if (!keyed.matches(earlier)) {
      throw Problem.IDEMPOTENCY_KEY_REUSED.exception(
          "This Idempotency-Key was used for a different request. Use a new key for each request.");
    }
    response.setStatus(earlier.status());
    response.setContentType(earlier.contentType());
    if (earlier.location() != null) {
      response.setHeader(HttpHeaders.LOCATION, earlier.location());
    }
    response.setHeader(REPLAYED, "true");
    response.getOutputStream().write(earlier.body());
  }
}
