package id.kabar.operators;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.net.URI;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.HttpStatus;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.ErrorResponseException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/**
 * Import this to reject a large request body before it is parsed, whether or not the client
 * announces its length. Also disable Spring's form content filter, which reads a body of any size
 * before authentication.
 */
@ControllerAdvice
public final class OperatorBodyLimit extends RequestBodyAdviceAdapter {

  private static final int MAX_BYTES = 2 * 1024 * 1024;

  private record Buffered(HttpHeaders getHeaders, InputStream getBody)
      implements HttpInputMessage {}

  @Override
  public boolean supports(
      MethodParameter parameter, Type target, Class<? extends HttpMessageConverter<?>> converter) {
    return true;
  }

  @Override
  public HttpInputMessage beforeBodyRead(
      HttpInputMessage request,
      MethodParameter parameter,
      Type target,
      Class<? extends HttpMessageConverter<?>> converter)
      throws IOException {
    byte[] body = request.getBody().readNBytes(MAX_BYTES + 1);
    if (body.length > MAX_BYTES) {
      var problem = new ErrorResponseException(HttpStatus.CONTENT_TOO_LARGE);
      problem.setType(URI.create("https://kabar.id/problems/body-too-large"));
      problem.setDetail(
          "The request body exceeds "
              + MAX_BYTES
              + " bytes. Send less data in one request, and no files.");
      throw problem;
    }
    return new Buffered(request.getHeaders(), new ByteArrayInputStream(body));
  }
}
