package id.kabar.relay.operator;

import id.kabar.support.addresses.Reasons;
import id.kabar.support.database.PoolTimeouts;
import id.kabar.support.database.ServerErrors;
import java.net.URI;
import java.sql.SQLException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.transaction.TransactionException;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;

/** Why an operator's request was not carried out. */
@RestControllerAdvice
@Order(
    Ordered.HIGHEST_PRECEDENCE) // before Boot's own, which only reports that a request was not read
class OperatorProblems {

  private static final Logger log = LoggerFactory.getLogger(OperatorProblems.class);

  static ErrorResponseException problem(HttpStatus status, String type, String text) {
    return new ErrorResponseException(status, detail(status, type, text), null);
  }

  /**
   * Returns the reason that an operator gave, with addresses masked.
   *
   * @param why it is needed
   */
  static String requireReason(@Nullable String reason, String why) {
    if (reason == null || reason.isBlank()) {
      throw problem(HttpStatus.BAD_REQUEST, "reason-missing", why + ": a reason is required");
    }
    return Reasons.masked(reason);
  }

  @ExceptionHandler({SQLException.class, DataAccessException.class, TransactionException.class})
  ProblemDetail databaseUnavailable(Exception e) {
    if (PoolTimeouts.isPoolBusy(e)) {
      log.warn("No database connection was free for an operator request: {}", e.getMessage());
      return unavailable("No database connection was free in time. Retry shortly.");
    }
    log.warn("Database access failed for an operator request: {}", e.getMessage());
    return unavailable(
        ServerErrors.rejection("orders", e)
            .orElse(
                "The database is unavailable or timed out; nothing was changed. Retry, or use a shorter time range."));
  }

  private static ProblemDetail unavailable(String text) {
    return detail(HttpStatus.SERVICE_UNAVAILABLE, "database-unavailable", text);
  }

  /** Names the field, in words of this API. */
  @ExceptionHandler
  ProblemDetail unreadableBody(HttpMessageNotReadableException e) {
    String text =
        switch (e.getCause()) {
          case UnrecognizedPropertyException unknown ->
              "Unknown field "
                  + unknown.getPropertyName()
                  + "; the known fields are "
                  + unknown.getKnownPropertyIds().stream().map(String::valueOf).sorted().toList();
          case MismatchedInputException wrong when !wrong.getPath().isEmpty() ->
              wrong.getPath().getLast().getPropertyName()
                  + " must be a value such as "
                  + example(wrong.getTargetType());
          case null, default -> "The body must be a JSON object, such as {\"dryRun\": true}";
        };
    return detail(HttpStatus.BAD_REQUEST, "invalid-body", text);
  }

  private static String example(@Nullable Class<?> type) {
    if (type == UUID.class) {
      return "\"01930000-0000-7000-8000-000000000001\"";
    }
    if (type == Boolean.class) {
      return "true";
    }
    return type == Integer.class ? "100" : "\"text\"";
  }

  private static ProblemDetail detail(HttpStatus status, String type, String text) {
    ProblemDetail detail = ProblemDetail.forStatusAndDetail(status, text);
    detail.setType(URI.create("https://kabar.id/problems/" + type));
    return detail;
  }
}
