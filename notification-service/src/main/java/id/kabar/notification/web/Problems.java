package id.kabar.notification.web;

import id.kabar.support.addresses.Reasons;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;

/** What an operator is told when something cannot be done. */
public final class Problems {

  private static final int LONGEST_REASON = 500;

  private Problems() {}

  public static ErrorResponseException of(HttpStatus status, String name, String detail) {
    return new ErrorResponseException(status, detail(status, name, detail), null);
  }

  public static ProblemDetail detail(HttpStatus status, String name, String detail) {
    ProblemDetail problem = ProblemDetail.forStatusAndDetail(status, detail);
    problem.setType(type(name));
    return problem;
  }

  static URI type(String name) {
    return URI.create("https://kabar.id/problems/" + name);
  }

  public static ErrorResponseException badRequest(String detail) {
    return of(HttpStatus.BAD_REQUEST, "bad-request", detail);
  }

  /** Rejects read-only accounts. */
  public static void requireSightOfAddresses(HttpServletRequest request) {
    if (!maySeeCustomerData(request)) {
      throw of(
          HttpStatus.FORBIDDEN,
          "read-only",
          "A read-only account cannot view unmasked customer data.");
    }
  }

  public static boolean maySeeCustomerData(HttpServletRequest request) {
    return request.isUserInRole("OPERATOR") || request.isUserInRole("SUPPORT");
  }

  public static void within(String name, int value, int most) {
    if (value < 1 || value > most) {
      throw badRequest(name + ": must be between 1 and " + most);
    }
  }

  /** Returns why something is done to a letter, as one line. */
  public static String reason(@Nullable String reason, String act) {
    return oneLine(reason, "required to " + act + " a dead letter");
  }

  /** Returns why something is ordered, as one line. */
  public static String reason(@Nullable String reason) {
    return oneLine(reason, "required");
  }

  /** Returns an optional reason as one line; null if there is none. */
  public static @Nullable String optionalReason(@Nullable String reason) {
    return reason == null || reason.isBlank() ? null : oneLine(reason, "optional");
  }

  private static String oneLine(@Nullable String reason, String wanted) {
    if (reason == null || reason.isBlank() || reason.length() > LONGEST_REASON) {
      throw badRequest("reason: " + wanted + ", at most " + LONGEST_REASON + " characters");
    }
    return Reasons.masked(reason.replaceAll("\\p{Cntrl}", " ").strip());
  }
}
