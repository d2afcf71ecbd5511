package id.kabar.orders.rejection;

import static java.util.stream.Collectors.joining;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A problem response, reduced to a bounded size and to text that Kabar wrote itself. */
record Rejection(int status, String type, String detail, List<InvalidField> errors) {

  private static final Set<Integer> STATUSES = Set.of(400, 404, 409, 413, 415, 422);
  private static final int MAX_ERRORS = 10;
  private static final int MAX_DETAIL = 500;

  /** The name of an unknown field is the client's text, and may be an address. */
  private static final Pattern FIELD_NAME =
      Pattern.compile("[A-Za-z_-]+(\\[\\d+])?(\\.?[A-Za-z_-]+\\d?)?");

  /** Returns nothing unless the response means that the customer gets no email. */
  static Optional<Rejection> of(int status, byte[] response) {
    if (!STATUSES.contains(status) || response.length == 0) {
      return Optional.empty();
    }
    JsonNode problem = JsonMapper.shared().readTree(response);
    if (problem.has("paidAt")
        || typeOf(problem).equals(Problem.REQUEST_IN_PROGRESS.type().toString())) {
      return Optional.empty(); // a duplicate of a report that was accepted
    }
    return Optional.of(of(status, problem));
  }

  static Rejection of(int status, JsonNode problem) {
    List<InvalidField> errors =
        problem.path("errors").valueStream().limit(MAX_ERRORS).map(Rejection::error).toList();
    String detail =
        problem.path(status == 415 ? "title" : "detail").asString(""); // 415 quotes a header
    return new Rejection(status, typeOf(problem), StringUtils.truncate(detail, MAX_DETAIL), errors);
  }

  private static String typeOf(JsonNode problem) {
    return problem.path("type").asString("");
  }

  private static InvalidField error(JsonNode error) {
    String field = error.path("field").asString("");
    return new InvalidField(
        FIELD_NAME.matcher(field).matches() ? field : "(a field)",
        error.path("message").asString(""));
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
