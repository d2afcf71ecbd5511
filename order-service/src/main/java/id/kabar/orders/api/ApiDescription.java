package id.kabar.orders.api;

import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.core.converter.ResolvedSchema;
import io.swagger.v3.oas.annotations.OpenAPIDefinition;
import io.swagger.v3.oas.annotations.info.Info;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.HeaderParameter;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import java.util.List;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * What all operations of the API have in common: their problems, and the key of the three POSTs.
 */
@OpenAPIDefinition(
    info =
        @Info(
            title = "order-service",
            version = "v1",
            description =
                "Orders are placed, and paid or cancelled. A paid order's customer gets one email."))
@Configuration(proxyBeanMethods = false)
class ApiDescription {

  /** Every refusal, for the description alone. */
  @Schema(name = "Problem", description = "RFC 9457")
  private record Refusal(
      @Schema(format = "uri") String type,
      String title,
      int status,
      String detail,
      String instance,
      List<InvalidField> errors) {}

  @Bean
  OpenApiCustomizer conventions() {
    return api -> {
      ResolvedSchema problem =
          ModelConverters.getInstance(true)
              .resolveAsResolvedSchema(new AnnotatedType(Refusal.class).resolveAsRef(true));
      // Here and not before: springdoc drops a schema that its own operations do not refer to.
      problem.referencedSchemas.forEach(api.getComponents()::addSchemas);
      Content content =
          new Content()
              .addMediaType("application/problem+json", new MediaType().schema(problem.schema));
      api.getPaths()
          .forEach(
              (address, path) -> {
                path.readOperations().forEach(operation -> describeProblems(operation, content));
                if (path.getPost() != null && address.startsWith("/orders")) {
                  path.getPost().addParametersItem(idempotencyKey());
                }
              });
    };
  }

  private static void describeProblems(Operation operation, Content content) {
    ApiResponses responses = operation.getResponses();
    responses.addApiResponse(
        "default", new ApiResponse().description("Refused, for the reason it says"));
    responses.forEach(
        (status, response) -> {
          if (!status.startsWith("2")) {
            response.setContent(content);
          }
        });
  }

  private static Parameter idempotencyKey() {
    return new HeaderParameter()
        .name("Idempotency-Key")
        .description(
            "Your own name for this request: sent again under it, it takes effect once and is answered alike")
        .required(false)
        .schema(new StringSchema().minLength(1).maxLength(255));
  }
}
