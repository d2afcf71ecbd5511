package id.kabar.operators;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Allows one login per pause from each address, so that passwords cannot be guessed quickly.
 * Credentials that were accepted once do not wait, even while other logins fail.
 */
final class LoginThrottle extends OncePerRequestFilter {

  private static final int MAX_ADDRESSES = 1_000;

  /** A login that would have to wait longer is rejected. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private static final Rejection TOO_MANY =
      new Rejection(
          HttpStatus.TOO_MANY_REQUESTS,
          "too-many-log-ins",
          "Too many logins from this address have failed. Retry in 10 seconds.");

  private final Duration pause;
  private final @Nullable SignInForm form;

  /** Bounded by the number of operators and the ways to write their credentials. */
  private final Set<String> accepted = ConcurrentHashMap.newKeySet();

  /** The earliest time of the next login, for the most recent addresses. */
  private final Map<String, Long> nextAttempts =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > MAX_ADDRESSES;
        }
      };

  LoginThrottle(Duration pause, @Nullable SignInForm form) {
    this.pause = pause;
    this.form = form;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    String credentials = credentials(request);
    if (credentials == null || accepted.contains(credentials)) {
      chain.doFilter(request, response);
      return;
    }
    String address = request.getRemoteAddr();
    Duration wait = reserveAttempt(address);
    if (wait == null) {
      response.setHeader(HttpHeaders.RETRY_AFTER, Long.toString(MAX_WAIT.toSeconds()));
      TOO_MANY.writeTo(response);
      return;
    }
    try {
      Thread.sleep(wait);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("The service is shutting down");
    }
    chain.doFilter(request, response);
    if (response.getStatus() != HttpStatus.UNAUTHORIZED.value()) {
      accepted.add(credentials);
      reset(address);
    }
  }

  /** A submitted form is authenticated first, and its Authorization header is ignored. */
  private @Nullable String credentials(HttpServletRequest request) {
    String submitted = form == null ? null : form.credentials(request);
    if (submitted != null) {
      return "Form " + submitted;
    }
    return OperatorAuthentication.usesBasic(request)
        ? request.getHeader(HttpHeaders.AUTHORIZATION)
        : null;
  }

  /** Returns how long until the login may be tried; null if too many wait already. */
  private synchronized @Nullable Duration reserveAttempt(String address) {
    long now = System.nanoTime();
    Duration wait = Duration.ofNanos(Math.max(0, nextAttempts.getOrDefault(address, now) - now));
    if (wait.compareTo(MAX_WAIT) > 0) {
      return null;
    }
    nextAttempts.put(address, now + wait.plus(pause).toNanos());
    return wait;
  }

  private synchronized void reset(String address) {
    nextAttempts.remove(address);
  }
}
