package id.kabar.orders.intake.rejection;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import id.kabar.orders.api.InvalidField;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.http.ProblemDetail;
import org.springframework.util.StringUtils;

/** A problem, reduced to a bounded size and to text that Kabar wrote itself. */
record Rejection(int status, String type, String detail, List<InvalidField> errors) {

  private static final int MAX_ERRORS = 10;
  private static final int MAX_DETAIL = 500;

  /** The name of an unknown field is the client's text, and may be an address. */
  private static final Pattern FIELD_NAME =
      Pattern.compile("[A-Za-z_-]+(\\[\\d+])?(\\.?[A-Za-z_-]+\\d?)?");

  static Rejection of(ProblemDetail problem) {
    List<InvalidField> errors =
        problem.getProperties() != null
                && problem.getProperties().get("errors") instanceof List<?> all
            ? all.stream().limit(MAX_ERRORS).map(it -> withSafeName((InvalidField) it)).toList()
            : List.of();
    return new Rejection(
        problem.getStatus(),
        String.valueOf(problem.getType()),
        StringUtils.truncate(requireNonNullElse(problem.getDetail(), ""), MAX_DETAIL),
        errors);
  }

  private static InvalidField withSafeName(InvalidField error) {
    return FIELD_NAME.matcher(error.field()).matches()
        ? error
        : new InvalidField("(a field)", error.message());
  }

  String describe() {
    return needsErrors()
        ? errors.stream().map(InvalidField::sentence).collect(joining("; "))
        : detail;
  }

  /** Includes the detail, which has the position of a syntax error or the number of errors. */
  String describeFully() {
    return needsErrors() ? detail + " " + describe() : detail;
  }

  /** The detail of any other problem lists its errors itself. */
  private boolean needsErrors() {
    return status == 400 && !errors.isEmpty();
  }
}
