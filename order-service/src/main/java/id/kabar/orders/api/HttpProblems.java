package id.kabar.orders.api;

import static org.springframework.core.NestedExceptionUtils.getMostSpecificCause;

import id.kabar.support.database.PoolTimeouts;
import id.kabar.support.database.ServerErrors;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.servlet.mvc.method.annotation.ResponseEntityExceptionHandler;
import org.springframework.web.util.DisconnectedClientHelper;
import tools.jackson.core.JacksonException;

/** Turns every failure into a problem that says what to do, and nothing of what is inside. */
@RestControllerAdvice
class HttpProblems extends ResponseEntityExceptionHandler {

  private static final Logger log = LoggerFactory.getLogger(HttpProblems.class);
  private static final String RETRY_SECONDS = "2";

  /** Its reader, reconciliation, shows the database's error to operators. */
  private static final String FEED = "/events";

  // Hikari closes a connection that broke, and whoever still holds it learns no more than this.
  private static final String CLOSED_BY_THE_POOL = "Connection is closed";

  private final ProblemMapper rejections;
  private final RejectionListener listener;

  HttpProblems(ProblemMapper rejections, RejectionListener listener) {
    this.rejections = rejections;
    this.listener = listener;
  }

  @ExceptionHandler
  @Nullable ResponseEntity<Object> failed(Exception failure, WebRequest request) {
    ProblemDetail rejection = rejections.problemOf(failure).orElse(null);
    if (rejection != null) {
      HttpStatusCode status = HttpStatusCode.valueOf(rejection.getStatus());
      return rejections.isRepeat(failure) // the customer gets the email of the first request
          ? response(rejection, HttpHeaders.EMPTY, status)
          : createResponseEntity(rejection, HttpHeaders.EMPTY, status, request);
    }
    ResponseEntity<Object> response = unexpected(failure);
    if (response != null
        && response.getBody() instanceof ProblemDetail problem
        && request instanceof ServletWebRequest http
        && http.getRequest().getServletPath().startsWith(FEED)) {
      ServerErrors.rejection("orders", failure)
          .ifPresent(error -> problem.setProperty("databaseError", error));
    }
    return response;
  }

  private static @Nullable ResponseEntity<Object> unexpected(Exception failure) {
    Throwable cause = getMostSpecificCause(failure);
    if (causes(failure).anyMatch(HttpProblems::isReadOnly)) {
      log.warn("The database is read-only: {}", cause.getMessage());
      return unavailable(
          "The database is read-only (SQL state 25006), as during a failover. Nothing was changed. Retry shortly.");
    }
    if (PoolTimeouts.isPoolBusy(failure)) {
      log.warn("No database connection was free: {}", cause.getMessage());
      return unavailable("No database connection was free in time. Retry the same request.");
    }
    if (isDatabaseUnavailable(failure)) {
      log.warn("The database is not available: {}", cause.getMessage());
      return unavailable(
          "The database did not respond, and the request may have taken effect. Retry with the same orderNumber, reference or Idempotency-Key.");
    }
    if (DisconnectedClientHelper.isClientDisconnectedException(failure)) {
      log.debug("The client disconnected before the response");
      return null;
    }
    log.error("A request failed", failure);
    return ResponseEntity.internalServerError()
        .contentType(MediaType.APPLICATION_PROBLEM_JSON)
        .body(
            Problem.INTERNAL_ERROR.detail(
                "The request failed. See order-service's log for the cause."));
  }

  @Override
  protected @Nullable ResponseEntity<Object> handleHttpMessageNotReadable(
      HttpMessageNotReadableException failure,
      HttpHeaders headers,
      HttpStatusCode status,
      WebRequest request) {

    ProblemDetail problem =
        failure.getCause() instanceof JacksonException json
            ? JsonFault.problem(json)
            : Problem.INVALID_REQUEST.detail("The body must be a JSON object.");
    return createResponseEntity(problem, headers, status, request);
  }

  @Override
  protected @Nullable ResponseEntity<Object> handleTypeMismatch(
      TypeMismatchException failure,
      HttpHeaders headers,
      HttpStatusCode status,
      WebRequest request) {
    String name = String.valueOf(failure.getPropertyName());
    String message = failure.getRequiredType() == UUID.class ? "must be a UUID" : "is malformed";
    InvalidRequest rejection = new InvalidRequest(List.of(new InvalidField(name, message)));
    return createResponseEntity(rejection.getBody(), headers, status, request);
  }

  /**
   * What Spring MVC rejects gets our types. No detail quotes a path, method or header, because the
   * rejected reports keep it.
   */
  @Override
  protected ResponseEntity<Object> createResponseEntity(
      @Nullable Object body, HttpHeaders headers, HttpStatusCode status, WebRequest request) {
    if (body instanceof ProblemDetail problem && problem.getType() == null) {
      String detail =
          switch (status.value()) {
            case 404 -> whyNoRoute(request);
            case 405 ->
                "This path accepts only %s. Note that a redirect, such as from http to https, can turn POST into GET."
                    .formatted(String.join(", ", headers.getOrEmpty(HttpHeaders.ALLOW)));
            case 406 -> "Responses are JSON: send the header Accept: application/json, or none.";
            case 415 -> "Send the body as JSON, with the header Content-Type: application/json.";
            default -> String.valueOf(problem.getDetail());
          };
      body = Problem.of(status.value(), detail);
    }
    if (body instanceof ProblemDetail problem && request instanceof ServletWebRequest http) {
      listener.rejected(http.getRequest(), problem);
    }
    return response(body, headers, status);
  }

  private static String whyNoRoute(WebRequest request) {
    String path = ((ServletWebRequest) request).getRequest().getRequestURI();
    if (path.contains("//")) {
      return "The path has two slashes in a row. Remove the slash at the end of the base URL.";
    }
    return path.endsWith("/") && path.length() > 1
        ? "The path ends in a slash. Remove it."
        : "No route has this path. Check the base URL. The API is described at /v3/api-docs.";
  }

  private static ResponseEntity<Object> response(
      @Nullable Object body, HttpHeaders headers, HttpStatusCode status) {
    // Named here, because nothing can be negotiated with a client whose Accept cannot be read.
    return ResponseEntity.status(status)
        .headers(headers)
        .contentType(MediaType.APPLICATION_PROBLEM_JSON)
        .body(body);
  }

  private static ResponseEntity<Object> unavailable(String detail) {
    return ResponseEntity.status(503)
        .header(HttpHeaders.RETRY_AFTER, RETRY_SECONDS)
        .contentType(MediaType.APPLICATION_PROBLEM_JSON)
        .body(Problem.DATABASE_UNAVAILABLE.detail(detail));
  }

  private static boolean isReadOnly(Throwable cause) {
    return cause instanceof SQLException sql && "25006".equals(sql.getSQLState());
  }

  /** The pool gave up, or PostgreSQL broke off, shuts down, starts up or has no connection left. */
  private static boolean isDatabaseUnavailable(Exception failure) {
    return failure instanceof CannotCreateTransactionException
        || causes(failure).anyMatch(HttpProblems::breaksConnection);
  }

  private static boolean breaksConnection(Throwable cause) {
    return cause instanceof SQLTransientConnectionException
        || (cause instanceof SQLException sql
            && (sql.getSQLState() == null
                ? CLOSED_BY_THE_POOL.equals(sql.getMessage())
                : sql.getSQLState().matches("08...|57...|53...|25P03")));
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause).limit(20);
  }
}
