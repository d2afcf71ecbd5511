package id.kabar.notification.web;

import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.server.ServerHttpRequest;
import org.springframework.http.server.ServerHttpResponse;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.http.server.ServletServerHttpResponse;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyAdvice;

/** Fits a controller's problem to its reader: to the role, and as an error page to a browser. */
@ControllerAdvice
class ProblemPages implements ResponseBodyAdvice<Object> {

  @Override
  public boolean supports(
      MethodParameter returnType, Class<? extends HttpMessageConverter<?>> converter) {
    return true;
  }

  @Override
  public @Nullable Object beforeBodyWrite(
      @Nullable Object body,
      MethodParameter returnType,
      MediaType contentType,
      Class<? extends HttpMessageConverter<?>> converter,
      ServerHttpRequest request,
      ServerHttpResponse response) {
    if (body instanceof ProblemDetail problem) {
      TechnicalCauses.complete(problem, request.getPrincipal());
    }
    if (body instanceof ProblemDetail problem
        && request instanceof ServletServerHttpRequest in
        && response instanceof ServletServerHttpResponse out
        && HtmlPages.isNavigation(in.getServletRequest())) {
      try {
        HtmlPages.problem(
            in.getServletRequest(),
            out.getServletResponse(),
            HttpStatusCode.valueOf(problem.getStatus()),
            requireNonNullElse(StringUtils.getFilename(String.valueOf(problem.getType())), ""),
            requireNonNullElse(problem.getDetail(), ""));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return null;
    }
    return body;
  }
}
