package id.kabar.orders.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/** Resolves {@link ValidBody} parameters. */
@Component
class ValidBodyResolver implements HandlerMethodArgumentResolver, WebMvcConfigurer {

  /** A browser sends an empty name if no file was chosen. */
  private static final Pattern FILE_PART =
      Pattern.compile("(?im)^content-disposition:.*\\bfilename\\*?=(?!\"\")");

  private static final InvalidField MULTIPART =
      new InvalidField(
          AttachmentAccess.FIELD,
          "must not be a multipart upload; send a JSON body with \"attachments\": [{\"name\": ..., \"content\": ...}], and the content in Base64");

  private final JacksonJsonHttpMessageConverter converter;
  private final JsonMapper json;
  private final RequestReader reader;

  ValidBodyResolver(JsonMapper json, RequestReader reader) {
    this.converter = new JacksonJsonHttpMessageConverter(json);
    this.json = json;
    this.reader = reader;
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
    ValidBody rules = requireNonNull(parameter.getParameterAnnotation(ValidBody.class));
    Class<?> type = parameter.getParameterType();
    RequestReader.Result<?> result =
        rules.optional()
            ? reader.readValidFields(BodyLimit.withFiles(http, bodyIfJson(http)), type)
            : reader.read(BodyLimit.withFiles(http, wholeBody(http)), type, rules.require());
    if (!result.warnings().isEmpty()) {
      http.setAttribute(ValidBody.WARNINGS, result.warnings());
    }
    return result.request();
  }

  private JsonNode wholeBody(HttpServletRequest http) throws IOException {
    try {
      return http.getInputStream().isFinished()
          ? MissingNode.getInstance()
          : (JsonNode) converter.read(JsonNode.class, new ServletServerHttpRequest(http));
    } catch (NumberFormatException fault) {
      throw JsonFault.numberOutOfRange();
    }
  }

  /** A malformed body and unknown fields are ignored, unless files would be lost. */
  private JsonNode bodyIfJson(HttpServletRequest http) throws IOException {
    byte[] body = BodyLimit.bodyOf(http);
    if (StringUtils.startsWithIgnoreCase(http.getContentType(), "multipart/")
        && FILE_PART.matcher(new String(body, ISO_8859_1)).find()) {
      throw new InvalidRequest(List.of(MULTIPART));
    }
    try {
      return rejectMisnamedFiles(json.readTree(body));
    } catch (JacksonException | NumberFormatException notJson) {
      if (BoundedBody.mentionsFiles(body)) {
        return wholeBody(http);
      }
      return MissingNode.getInstance();
    }
  }

  private static JsonNode rejectMisnamedFiles(JsonNode body) {
    for (String name : body.propertyNames()) {
      if (!name.equals(AttachmentAccess.FIELD) && BoundedBody.LIKE_FIELD.matcher(name).matches()) {
        throw new InvalidRequest(
            List.of(new InvalidField(name, "must be named attachments, and be an array of files")));
      }
    }
    return body;
  }
}
