package id.kabar.notification.web;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Redirects a browser to a page whose final slash is missing. Programs, and requests with a query,
 * get the API's route of the same path.
 */
@Component
class FinalSlashFilter extends OncePerRequestFilter {

  private static final Set<String> PAGES = Set.of("/dead-letters", "/templates");

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    String path = request.getServletPath();
    if (PAGES.contains(path)
        && request.getQueryString() == null
        && HtmlPages.isNavigation(request)) {
      response.setStatus(HttpServletResponse.SC_FOUND);
      response.setHeader(HttpHeaders.LOCATION, "." + path + "/"); // keeps a proxy's path prefix
    } else {
      chain.doFilter(request, response);
    }
  }
}
