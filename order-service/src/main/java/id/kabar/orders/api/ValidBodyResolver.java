package id.kabar.orders.api;

import static java.util.Objects.requireNonNull;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.Validator;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Resolves {@link ValidBody} parameters. */
@Component
class ValidBodyResolver implements HandlerMethodArgumentResolver, WebMvcConfigurer {

  private final JacksonJsonHttpMessageConverter converter;
  private final RequestReader reader;

  ValidBodyResolver(JsonMapper json, Validator validator) {
    this.converter = new JacksonJsonHttpMessageConverter(json);
    this.reader = new RequestReader(json, validator);
  }

  @Override
  public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
    resolvers.add(this);
  }

  @Override
  public boolean supportsParameter(MethodParameter parameter) {
    return parameter.hasParameterAnnotation(ValidBody.class);
  }

  @Override
  public Object resolveArgument(
      MethodParameter parameter,
      @Nullable ModelAndViewContainer container,
      NativeWebRequest request,
      @Nullable WebDataBinderFactory binders)
      throws IOException {
    HttpServletRequest http = requireNonNull(request.getNativeRequest(HttpServletRequest.class));
    JsonNode body =
        http.getInputStream().isFinished()
            ? MissingNode.getInstance()
            : (JsonNode) converter.read(JsonNode.class, new ServletServerHttpRequest(http));
    ValidBody rules = requireNonNull(parameter.getParameterAnnotation(ValidBody.class));
    return reader.read(body, parameter.getParameterType(), rules.require());
  }
}
