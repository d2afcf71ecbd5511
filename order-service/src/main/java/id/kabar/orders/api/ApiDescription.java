package id.kabar.orders.api;

import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import java.util.List;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springdoc.core.customizers.OperationCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.MethodParameter;

/** Adds this service's tokens and idempotency keys to the shared OpenAPI conventions. */
@Configuration(proxyBeanMethods = false)
class ApiDescription {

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
