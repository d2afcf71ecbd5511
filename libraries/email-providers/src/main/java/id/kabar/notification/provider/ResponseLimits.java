package id.kabar.notification.provider;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import org.apache.hc.client5.http.classic.ExecChain;
import org.apache.hc.client5.http.classic.ExecRuntime;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.HttpEntityWrapper;

/** Makes an HTTP response whose headers or body never end fail like a broken connection. */
final class ResponseLimits {

  static final ManagedHttpClientConnectionFactory CONNECTIONS =
      ManagedHttpClientConnectionFactory.builder()
          .http1Config(
              Http1Config.custom().setMaxLineLength(16 * 1024).setMaxHeaderCount(100).build())
          .build();

  /** Above the largest message that order-service returns. */
  private static final int MAX_BODY_BYTES = 16 * 1024 * 1024;

  private ResponseLimits() {}

  static ClassicHttpResponse limitBody(
      ClassicHttpRequest request, ExecChain.Scope scope, ExecChain chain)
      throws IOException, HttpException {
    ClassicHttpResponse response = chain.proceed(request, scope);
    HttpEntity entity = response.getEntity();
    if (entity != null) {
      var body = new Body(entity.getContent(), scope.execRuntime);
      response.setEntity(
          new HttpEntityWrapper(entity) {
            @Override
            public InputStream getContent() {
              return body;
            }
          });
    }
    return response;
  }

  /** To reuse a connection, the client's own stream reads to the end when it is closed. */
  private static final class Body extends LimitedReply {

    private final ExecRuntime connection;
    private boolean closed;

    Body(InputStream content, ExecRuntime connection) {
      super(content, MAX_BODY_BYTES);
      this.connection = connection;
    }

    @Override
    public void close() throws IOException {
      if (!closed) {
        closed = true;
        try {
          if (read() >= 0) { // usually the end, which then needs no buffer
            transferTo(OutputStream.nullOutputStream());
          }
        } finally {
          connection.discardEndpoint(); // a complete body has already released it
        }
      }
    }
  }
}
