package id.kabar.orders.api;

import static java.util.Objects.requireNonNull;

import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.Paths;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.tags.Tag;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.OperationCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.MethodParameter;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Adds this service's tokens, idempotency keys and examples to the shared OpenAPI conventions. */
@Configuration(proxyBeanMethods = false)
class ApiDescription {

  private static final String INTERNAL_PATHS =
      "/(corrected-orders|email-outcomes.*|events/messages|search.*|emails/.*/(recipients|secret)|rejected-reports/.*/(handled|recipient))";

  @Bean
  OpenApiCustomizer tokensAndIdempotencyKeys() {
    return api -> {
      api.getInfo()
          .summary(
              "Records payments, refunds and shipments. The customer gets one email for each. Also accepts requests for other emails.");
      api.schemaRequirement(
          "token",
          new SecurityScheme()
              .type(SecurityScheme.Type.HTTP)
              .scheme("bearer")
              .bearerFormat("API key or JWT")
              .description(
                  "An API key from `kabar key create`, or an access token. Required once a key or an issuer is configured. Scopes: orders:read, orders:place, orders:pay, orders:correct, orders:write, orders:all, emails:send, emails:secrets."));
      api.getPaths()
          .forEach(
              (path, item) -> {
                if (OrderPaths.include(path)
                    || path.matches(
                        "/(events.*|corrected-orders|email-outcomes.*|rejected-reports|shop-outbox)")) {
                  item.readOperations()
                      .forEach(
                          operation ->
                              operation.addSecurityItem(
                                  new SecurityRequirement().addList("token")));
                }
                if (OrderPaths.include(path) && item.getPost() != null) {
                  item.getPost()
                      .addParametersItem(
                          new HeaderParameter()
                              .name("Idempotency-Key")
                              .description(
                                  "A request repeated with the same key takes effect once and gets the same response")
                              .schema(new StringSchema().minLength(1).maxLength(255)));
                }
              });
    };
  }

  /** Swagger UI prefills the examples. They come first, in an order in which they work. */
  @Bean
  OpenApiCustomizer examplesFirst() throws IOException {
    byte[] file =
        new ClassPathResource("examples.json", ApiDescription.class).getContentAsByteArray();
    Map<String, Object> examples = JsonMapper.shared().readValue(file, new TypeReference<>() {});
    return api -> {
      Paths paths = new Paths();
      examples.forEach(
          (path, example) -> {
            PathItem route = requireNonNull(api.getPaths().get(path), path);
            route
                .getPost()
                .getRequestBody()
                .getContent()
                .values()
                .forEach(body -> body.setExample(example));
            paths.addPathItem(path, route);
          });
      paths.putAll(api.getPaths());
      api.setPaths(paths);
      api.getTags()
          .addFirst(
              new Tag()
                  .name("orders")
                  .description(
                      "The shop's reports. Try the examples of POST from the top, starting with /payments. To pay or cancel by id, first place an order with a new number."));
    };
  }

  /** A tag on a method would not replace that of its controller. */
  @Bean
  OpenApiCustomizer internalRoutesApart() {
    Tag internal =
        new Tag()
            .name("internal")
            .description("For notification-service. A shop does not call these.");
    return api ->
        api.addTagsItem(internal).getPaths().entrySet().stream()
            .filter(path -> path.getKey().matches(INTERNAL_PATHS))
            .flatMap(path -> path.getValue().readOperations().stream())
            .forEach(operation -> operation.setTags(List.of(internal.getName())));
  }

  @Bean
  OperationCustomizer fieldsRequiredByEndpoint() {
    return (operation, handler) -> {
      for (MethodParameter parameter : handler.getMethodParameters()) {
        ValidBody rules = parameter.getParameterAnnotation(ValidBody.class);
        if (rules != null && rules.require().length > 0) {
          operation
              .getRequestBody()
              .getContent()
              .values()
              .forEach(body -> require(body, List.of(rules.require())));
        }
      }
      return operation;
    };
  }

  private static void require(MediaType body, List<String> fields) {
    ObjectSchema extra = new ObjectSchema();
    fields.forEach(field -> extra.addProperty(field, new StringSchema()));
    extra.setRequired(fields);
    body.setSchema(new Schema<>().addAllOfItem(body.getSchema()).addAllOfItem(extra));
  }
}
