package id.kabar.operators;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Rejects requests that another site causes in an operator's browser, which adds its stored
 * credentials or its session cookie to every request. Browsers send the origin of a request; a
 * client that sends none is not a browser and is admitted.
 */
final class CrossSiteRequestFilter extends OncePerRequestFilter {

  private static final Set<String> HARMLESS = Set.of("same-origin", "none");

  private static final Rejection REJECTION =
      new Rejection(
          HttpStatus.FORBIDDEN,
          "cross-site",
          "Cross-site requests are not allowed. Open the operator page directly.");

  private final Rejections rejections;

  CrossSiteRequestFilter(Rejections rejections) {
    this.rejections = rejections;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    if (isCrossSite(request)) {
      rejections.send(request, response, REJECTION);
    } else {
      chain.doFilter(request, response);
    }
  }

  private static boolean isCrossSite(HttpServletRequest request) {
    String site = request.getHeader("Sec-Fetch-Site");
    if (site != null) {
      return !HARMLESS.contains(site) && !isLinkToThePage(request);
    }
    // over plain HTTP a browser omits Sec-Fetch-Site, but still sends Origin with a change
    String origin = request.getHeader(HttpHeaders.ORIGIN);
    return origin != null && !isSameOrigin(origin, request.getHeader(HttpHeaders.HOST));
  }

  /** The operator follows a link, and a GET changes nothing. */
  private static boolean isLinkToThePage(HttpServletRequest request) {
    return request.getMethod().equals("GET")
        && request.getQueryString() == null
        && "navigate".equals(request.getHeader("Sec-Fetch-Mode"))
        && "document".equals(request.getHeader("Sec-Fetch-Dest"));
  }

  private static boolean isSameOrigin(String origin, @Nullable String host) {
    try {
      String authority = URI.create(origin).getRawAuthority();
      return authority != null && authority.equals(host);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
