package id.kabar.notification.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.util.StringUtils;

/** The sign-in form and the error page, which can appear at any URL. */
final class HtmlPages {

  private static final Template SIGN_IN = template("sign-in.html");
  private static final Template PROBLEM = template("problem.html");

  private HtmlPages() {}

  private static Template template(String name) {
    try {
      return Mustache.compiler()
          .compile(new ClassPathResource(name, HtmlPages.class).getContentAsString(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Whether a browser will display the response. Some API clients accept text/html by default, but
   * they do not list XHTML.
   */
  static boolean isNavigation(HttpServletRequest request) {
    String accept = request.getHeader(HttpHeaders.ACCEPT);
    return "navigate".equals(request.getHeader("Sec-Fetch-Mode"))
        || (accept != null && accept.startsWith("text/html,application/xhtml+xml"));
  }

  static void signInForm(HttpServletRequest request, HttpServletResponse response, boolean expired)
      throws IOException {
    write(response, SIGN_IN.execute(Map.of("root", root(request), "expired", expired)));
  }

  /** Explains a problem of this type, and links to the start page. */
  static void problem(
      HttpServletRequest request,
      HttpServletResponse response,
      HttpStatusCode status,
      String type,
      String detail)
      throws IOException {
    boolean role = type.equals("support-only") || type.equals("read-only");
    Map<String, Object> values =
        Map.of(
            "root",
            root(request),
            "role",
            role,
            "title",
            role ? "Your account may not open this page" : title(status),
            "detail",
            type.equals("not-found") ? "Check the link for a typing error." : detail);
    response.setStatus(status.value());
    write(response, PROBLEM.execute(values));
  }

  private static String title(HttpStatusCode status) {
    return status.value() == 404 ? "This page does not exist" : "This page cannot be opened";
  }

  /** The start page, relative to the request, because a proxy may have removed a path prefix. */
  private static String root(HttpServletRequest request) {
    String path = request.getRequestURI().substring(request.getContextPath().length());
    return "./" + "../".repeat(Math.max(0, StringUtils.countOccurrencesOf(path, "/") - 1));
  }

  private static void write(HttpServletResponse response, String html) throws IOException {
    response.setContentType("text/html;charset=UTF-8");
    response.getOutputStream().write(html.getBytes(UTF_8));
  }
}
