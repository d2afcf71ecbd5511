package id.kabar.notification.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.store.DatabaseErrors;
import id.kabar.operators.OperatorAuthentication;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLEncoder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.web.context.RequestAttributeSecurityContextRepository;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.transaction.TransactionException;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Authenticates a browser by its session. HTTP Basic and the open routes use none, so they work
 * while the database is unavailable.
 */
final class SessionFilter extends OncePerRequestFilter {

  /** Marks a request that no user caused. */
  private static final String BACKGROUND = "X-Kabar-Background";

  /** The account that a page shows, as the encoded form field {@code name}. */
  private static final String SHOWN_ACCOUNT = "X-Kabar-Account";

  private static final Logger log = LoggerFactory.getLogger(SessionFilter.class);

  private final Sessions sessions;
  private final SignIn signIn;
  private final RequestMatcher open;

  SessionFilter(Sessions sessions, SignIn signIn, RequestMatcher open) {
    this.sessions = sessions;
    this.signIn = signIn;
    this.open = open;
  }

  /** Also handles the database errors of sign-in and sign-out, which are later filters. */
  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    try {
      if (!OperatorAuthentication.usesBasic(request) && !open.matches(request)) {
        boolean extend = request.getHeader(BACKGROUND) == null;
        SessionCookie.tokens(request).stream()
            .flatMap(token -> sessions.resume(token, extend).stream())
            .findFirst()
            .filter(account -> isShown(account, request))
            .ifPresent(account -> authenticate(account, request, response));
      }
      chain.doFilter(request, response);
    } catch (DataAccessException | TransactionException e) {
      log.warn("Failed to access the sessions: {}", DatabaseErrors.describe(e));
      if (!signIn.reject(request, response, ProblemAdvice.ofDatabase(e))) {
        ProblemAdvice.ofDatabase(e).writeTo(response);
      }
    }
  }

  /** All tabs share the cookie. After a sign-in in another one, a page gets a 401 and reloads. */
  private static boolean isShown(UserDetails account, HttpServletRequest request) {
    String shown = request.getHeader(SHOWN_ACCOUNT);
    return shown == null || shown.equals("name=" + URLEncoder.encode(account.getUsername(), UTF_8));
  }

  private static void authenticate(
      UserDetails account, HttpServletRequest request, HttpServletResponse response) {
    SecurityContext context =
        new SecurityContextImpl(
            UsernamePasswordAuthenticationToken.authenticated(
                account.getUsername(), null, account.getAuthorities()));
    SecurityContextHolder.setContext(context);
    // an error dispatch reads it from there
    new RequestAttributeSecurityContextRepository().saveContext(context, request, response);
  }
}
