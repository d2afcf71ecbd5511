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
 * Allows one log-in per pause from each address, so that passwords cannot be guessed quickly.
 * Credentials that were accepted once do not wait, whatever others try.
 */
final class LogInPause extends OncePerRequestFilter {

  private static final int ADDRESSES = 1_000;

  /** A log-in that would have to wait for longer is refused. */
  private static final Duration LONGEST = Duration.ofSeconds(10);

  private static final Refusal TOO_MANY =
      new Refusal(
          HttpStatus.TOO_MANY_REQUESTS,
          "too-many-log-ins",
          "Too many logins from this address have failed. Retry in 10 seconds.");

  private final Duration pause;

  /** No more than there are operators, and ways to write their credentials. */
  private final Set<String> right = ConcurrentHashMap.newKeySet();

  /** By address, the time from which the next log-in may be tried; the latest of them. */
  private final Map<String, Long> turns =
      new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
          return size() > ADDRESSES;
        }
      };

  LogInPause(Duration pause) {
    this.pause = pause;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    String credentials = request.getHeader(HttpHeaders.AUTHORIZATION);
    if (credentials == null
        || !credentials.regionMatches(true, 0, "Basic ", 0, 6)
        || right.contains(credentials)) {
      chain.doFilter(request, response);
      return;
    }
    String address = request.getRemoteAddr();
    Duration wait = takeTurn(address);
    if (wait == null) {
      response.setHeader(HttpHeaders.RETRY_AFTER, Long.toString(LONGEST.toSeconds()));
      TOO_MANY.answer(response);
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
      right.add(credentials);
      forgive(address);
    }
  }

  /** Returns how long until the log-in may be tried; null if too many wait already. */
  private synchronized @Nullable Duration takeTurn(String address) {
    long now = System.nanoTime();
    Duration wait = Duration.ofNanos(Math.max(0, turns.getOrDefault(address, now) - now));
    if (wait.compareTo(LONGEST) > 0) {
      return null;
    }
    turns.put(address, now + wait.plus(pause).toNanos());
    return wait;
  }

  private synchronized void forgive(String address) {
    turns.remove(address);
  }
}
