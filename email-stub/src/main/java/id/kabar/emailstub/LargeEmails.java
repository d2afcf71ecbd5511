package id.kabar.emailstub;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import wiremock.jakarta.servlet.Filter;
import wiremock.jakarta.servlet.FilterChain;
import wiremock.jakarta.servlet.ServletException;
import wiremock.jakarta.servlet.ServletRequest;
import wiremock.jakarta.servlet.ServletResponse;
import wiremock.jakarta.servlet.http.HttpServletResponse;

/**
 * Limits the bytes of large emails in flight; small emails never wait. It is a servlet filter
 * because WireMock reads the whole body before it calls an extension.
 */
final class LargeEmails implements Filter {

  /** The maximum size of one encoded email, and of all large ones in flight. */
  static final int MAX_BYTES = 16 * 1024 * 1024;

  static final int SMALL_BYTES = 256 * 1024;

  private final Semaphore bytes = new Semaphore(MAX_BYTES, true);

  interface Permit extends AutoCloseable {
    @Override
    void close();
  }

  static Rejection tooLarge() {
    return new Rejection(
        413,
        "too-large",
        "Too large",
        "An email must not exceed 5 MiB of text, or 16 MiB with its encoded attachments.");
  }

  /** Waits until an email of this size may be read. */
  Permit admit(int size) {
    if (size <= SMALL_BYTES) {
      return () -> {};
    }
    bytes.acquireUninterruptibly(size);
    return () -> bytes.release(size);
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    long size = request.getContentLengthLong();
    if (size > MAX_BYTES) {
      // A caller that is still writing would miss the response.
      request.getInputStream().transferTo(OutputStream.nullOutputStream());
      StubResponse problem = tooLarge().response();
      ((HttpServletResponse) response).setStatus(problem.status());
      response.setContentType(problem.headers().getContentTypeHeader().firstValue());
      response.getOutputStream().write(problem.body().getBytes(UTF_8));
      return;
    }
    try (Permit _ = admit((int) size)) {
      chain.doFilter(request, response);
    }
  }
}
