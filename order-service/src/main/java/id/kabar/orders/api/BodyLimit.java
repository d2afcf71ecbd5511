package id.kabar.orders.api;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.stereotype.Component;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.servlet.HandlerExceptionResolver;

/**
 * Reads the whole body before anything else happens, up to a limit, whether or not the client
 * announced its length: no slow client holds a transaction open, and no large one fills the memory.
 * The first to see a request, it also forbids browsers to guess at, frame or keep any answer.
 */
@Component
@Order(BodyLimit.ORDER)
public class BodyLimit extends OncePerRequestFilter {

  public static final int ORDER = Ordered.HIGHEST_PRECEDENCE + 100;

  private static final String BODY = BodyLimit.class.getName() + ".body";
  private static final String IDENTITY = "identity";

  /**
   * Every connection may buffer this much. Larger bodies share a few permits, which bounds memory.
   */
  private static final int SMALL_BODY = 64 * 1024;

  private static final int LARGE_BODIES = 4;
  private static final int PERMIT_TIMEOUT_SECONDS = 10;

  private final Semaphore largeBodies = new Semaphore(LARGE_BODIES, true);
  private final int limit;
  private final HandlerExceptionResolver problems;

  BodyLimit(
      ApiSettings settings,
      @Qualifier("handlerExceptionResolver") HandlerExceptionResolver problems) {
    this.limit = Math.toIntExact(settings.maxBody().toBytes());
    this.problems = problems;
  }

  @Override
  protected void doFilterInternal(
      HttpServletRequest request, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    response.setHeader("X-Content-Type-Options", "nosniff");
    response.setHeader("X-Frame-Options", "DENY");
    response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
    if (request.getContentLengthLong() > limit) {
      problems.resolveException(request, response, null, tooLarge(limit));
      return;
    }
    byte[] start = request.getInputStream().readNBytes(Math.min(limit, SMALL_BODY) + 1);
    if (start.length <= SMALL_BODY || start.length > limit) {
      proceed(request, start, response, chain);
    } else if (acquirePermit()) {
      try {
        var whole =
            new SequenceInputStream(new ByteArrayInputStream(start), request.getInputStream());
        proceed(request, whole.readNBytes(limit + 1), response, chain);
      } finally {
        largeBodies.release();
      }
    } else {
      response.setHeader(HttpHeaders.RETRY_AFTER, "1");
      problems.resolveException(
          request,
          response,
          null,
          Problem.OVERLOADED.exception(
              "Too many large requests are in progress. Retry in one second."));
    }
  }

  private boolean acquirePermit() {
    try {
      return largeBodies.tryAcquire(PERMIT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException shutdown) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void proceed(
      HttpServletRequest request, byte[] body, HttpServletResponse response, FilterChain chain)
      throws ServletException, IOException {
    request.setAttribute(BODY, body);
    if (body.length > limit) {
      problems.resolveException(request, response, null, tooLarge(limit));
    } else if (isCompressed(request, body)) {
      response.setHeader(HttpHeaders.ACCEPT_ENCODING, IDENTITY);
      problems.resolveException(request, response, null, compressed());
    } else {
      chain.doFilter(new BufferedRequest(request, body), response);
    }
  }

  /** By its header, or by the first bytes of gzip where the header was forgotten. */
  private static boolean isCompressed(HttpServletRequest request, byte[] body) {
    String encoding = request.getHeader(HttpHeaders.CONTENT_ENCODING);
    return body.length > 0
        && ((encoding != null && !encoding.isBlank() && !encoding.equalsIgnoreCase(IDENTITY))
            || (body.length > 1 && body[0] == 0x1f && body[1] == (byte) 0x8b));
  }

  static ErrorResponseException tooLarge(int limit) {
    return Problem.BODY_TOO_LARGE.exception(
        "The body exceeds the limit of " + limit + " bytes (orders.api.max-body).");
  }

  private static ErrorResponseException compressed() {
    return Problem.UNSUPPORTED_MEDIA_TYPE.exception(
        "The body is compressed. Send it as plain JSON, without a Content-Encoding.");
  }

  /** What this filter has read of a request's body: all of it, unless the request was rejected. */
  public static byte[] bodyOf(HttpServletRequest request) {
    return request.getAttribute(BODY) instanceof byte[] body ? body.clone() : new byte[0];
  }

  /** A request whose body is in memory and can be read again. */
  private static final class BufferedRequest extends HttpServletRequestWrapper {

    private final byte[] body;

    BufferedRequest(HttpServletRequest request, byte[] body) {
      super(request);
      this.body = body;
    }

    @Override
    public ServletInputStream getInputStream() {
      return new Body(new ByteArrayInputStream(body));
    }
  }

  private static final class Body extends ServletInputStream {

    private final ByteArrayInputStream bytes;

    Body(ByteArrayInputStream bytes) {
      this.bytes = bytes;
    }

    @Override
    public int read() {
      return bytes.read();
    }

    @Override
    public int read(byte[] target, int offset, int length) {
      return bytes.read(target, offset, length);
    }

    @Override
    public boolean isFinished() {
      return bytes.available() == 0;
    }

    @Override
    public boolean isReady() {
      return true;
    }

    @Override
    public void setReadListener(ReadListener listener) {
      throw new UnsupportedOperationException("The body is already buffered");
    }
  }
}
