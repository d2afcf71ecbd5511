package id.kabar.notification.web;

import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ProblemDetail;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.web.ErrorResponseException;

/** Shows a cause that may name an exception, a path or a setting to every role but support. */
public final class TechnicalCauses {

  private static final String PROPERTY = "technicalCause";

  private TechnicalCauses() {}

  public static boolean areShownTo(@Nullable Principal account) {
    return account instanceof Authentication known
        && !AuthorityUtils.authorityListToSet(known.getAuthorities()).contains("ROLE_SUPPORT");
  }

  public static String explain(String sentence, @Nullable String cause, boolean shown) {
    return sentence + (shown ? " Cause: " + cause : " If this lasts, ask an operator.");
  }

  /** {@link ProblemPages} adds the cause to the problem's detail, once the account is known. */
  public static ErrorResponseException add(ErrorResponseException problem, @Nullable String cause) {
    problem.getBody().setProperty(PROPERTY, cause);
    return problem;
  }

  static void complete(ProblemDetail problem, @Nullable Principal account) {
    if (problem.getProperties() != null
        && problem.getProperties().remove(PROPERTY) instanceof String cause) {
      problem.setDetail(explain(String.valueOf(problem.getDetail()), cause, areShownTo(account)));
    }
  }
}
