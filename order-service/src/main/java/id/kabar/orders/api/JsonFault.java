package id.kabar.orders.api;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponseException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;

/** What is wrong with a document that cannot be read, without a word of what it holds. */
final class JsonFault {

  private JsonFault() {}

  static ProblemDetail problem(JacksonException fault) {
    ProblemDetail problem = Problem.MALFORMED_JSON.detail(sentence(fault));
    // The field of the document in which reading stopped, if it was in one.
    String name = fault.processor() instanceof JsonParser parser ? outermostName(parser) : null;
    if (name != null) {
      String hint =
          name.equals(AttachmentAccess.FIELD) ? "; escape or remove the line breaks of Base64" : "";
      problem.setProperty(
          "errors", List.of(new InvalidField(name, "has malformed JSON in or after it" + hint)));
    }
    return problem;
  }

  /** Jackson reports an exponent beyond an int as a plain {@link NumberFormatException}. */
  static ErrorResponseException numberOutOfRange() {
    return Problem.MALFORMED_JSON.exception("The JSON has a number whose exponent is too large.");
  }

  private static String sentence(JacksonException fault) {
    String what =
        fault instanceof StreamConstraintsException
            ? "The JSON is nested too deeply or has too long a number"
            : "The body must be one well-formed JSON object in UTF-8, without duplicate fields";
    TokenStreamLocation where = fault.getLocation();
    return where == null
        ? what + "."
        : what + ": line " + where.getLineNr() + ", column " + where.getColumnNr() + ".";
  }

  private static @Nullable String outermostName(JsonParser parser) {
    String name = null;
    for (TokenStreamContext at = parser.streamReadContext(); at != null; at = at.getParent()) {
      name = at.hasCurrentName() ? at.currentName() : name;
    }
    return name;
  }
}
