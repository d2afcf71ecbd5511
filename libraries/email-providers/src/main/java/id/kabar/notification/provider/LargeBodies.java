package id.kabar.notification.provider;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.apache.hc.client5.http.classic.ExecChainHandler;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpConnection;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpRequest;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.impl.Http1StreamListener;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.HttpClientConnection;
import org.apache.hc.core5.http.io.HttpResponseInformationCallback;
import org.apache.hc.core5.http.io.entity.HttpEntityWrapper;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Sends large bodies with {@code Expect: 100-continue}. A server that rejects a body by its length
 * may close the connection during the upload, and its response would be lost; the header lets it
 * respond first.
 */
final class LargeBodies {

  private LargeBodies() {}

  static void configure(HttpClientBuilder client, Duration readTimeout) {
    client
        .addExecInterceptorFirst("large-body", expectingContinue(readTimeout))
        .setRequestExecutor(new Executor());
  }

  /** After a 417, repeats the request without the header, as RFC 9110 recommends. */
  private static ExecChainHandler expectingContinue(Duration readTimeout) {
    return (request, scope, chain) -> {
      HttpEntity body = request.getEntity();
      if (body == null || !RequestBody.isLarge(body.getContentLength())) {
        return chain.proceed(request, scope);
      }
      RequestConfig.Builder config =
          RequestConfig.copy(scope.clientContext.getRequestConfigOrDefault())
              .setResponseTimeout(Timeout.of(readTimeout.plus(SelectedProvider.MAX_UPLOAD_TIME)));
      scope.clientContext.setRequestConfig(config.setExpectContinueEnabled(true).build());
      ClassicHttpResponse response =
          chain.proceed(ClassicRequestBuilder.copy(request).build(), scope);
      if (response.getCode() != HttpStatus.SC_EXPECTATION_FAILED) {
        return response;
      }
      response.close();
      scope.clientContext.setRequestConfig(config.setExpectContinueEnabled(false).build());
      return chain.proceed(request, scope);
    };
  }

  /** The default would write the body after an early 2xx, and return that response as its own. */
  private static final class Executor extends HttpRequestExecutor {

    @Override
    public ClassicHttpResponse execute(
        ClassicHttpRequest request,
        HttpClientConnection connection,
        @Nullable HttpResponseInformationCallback callback,
        HttpContext context)
        throws IOException, HttpException {
      if (!request.containsHeader(HttpHeaders.EXPECT)) {
        return super.execute(request, connection, callback, context);
      }
      var body = new AwaitedBody(request.getEntity());
      request.setEntity(body);
      return HttpRequestExecutor.builder()
          .withHttp1StreamListener(body)
          .build()
          .execute(request, connection, callback, context);
    }
  }

  /** Aborts the request if a 2xx response precedes it. */
  private static final class AwaitedBody extends HttpEntityWrapper implements Http1StreamListener {

    private boolean written;

    AwaitedBody(HttpEntity body) {
      super(body);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
      super.writeTo(out);
      written = true;
    }

    @Override
    public void onResponseHead(HttpConnection connection, HttpResponse response) {
      if (!written && response.getCode() / 100 == 2) {
        throw new EmailNotSent(
            FailureReport.noResponse(
                Stage.DATA,
                "HTTP "
                    + response.getCode()
                    + " before the email was uploaded; the server or its proxy must respond to"
                    + " Expect: 100-continue with 100 or 417"));
      }
    }

    @Override
    public void onRequestHead(HttpConnection connection, HttpRequest request) {}

    @Override
    public void onExchangeComplete(HttpConnection connection, boolean keepAlive) {}
  }
}
