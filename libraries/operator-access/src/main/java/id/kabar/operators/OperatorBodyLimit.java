package id.kabar.operators;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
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

  private static final int DEFAULT_MEBIBYTES = 2;

  /** Gives a {@code @RequestBody} parameter another limit than 2 MiB. */
  @Target(ElementType.PARAMETER)
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Mebibytes {
    int value();
  }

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
    Mebibytes own = parameter.getParameterAnnotation(Mebibytes.class);
    int maxBytes = (own == null ? DEFAULT_MEBIBYTES : own.value()) * 1024 * 1024;
    byte[] body = request.getBody().readNBytes(maxBytes + 1);
    if (body.length > maxBytes) {
      var problem = new ErrorResponseException(HttpStatus.CONTENT_TOO_LARGE);
      problem.setType(URI.create("https://kabar.id/problems/body-too-large"));
      problem.setDetail(
          "The request body exceeds "
              + maxBytes
              + " bytes. Send less data in one request, and no files.");
      throw problem;
    }
    return new Buffered(request.getHeaders(), new ByteArrayInputStream(body));
  }
}
