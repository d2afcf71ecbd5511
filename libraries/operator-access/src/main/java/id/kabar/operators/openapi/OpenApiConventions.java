package id.kabar.operators.openapi;

import static id.kabar.operators.openapi.RecordSchemas.ofType;

import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.servers.Server;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springdoc.core.customizers.OpenApiCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.env.Environment;

/**
 * Adds what a generated client needs: required and nullable fields, errors, and operator
 * authentication as the default.
 */
@Configuration(proxyBeanMethods = false)
@PropertySource("classpath:openapi-defaults.properties")
public class OpenApiConventions {

  private static final String SCHEMAS = "#/components/schemas/";
  private static final String GROWING_LISTS =
      "Lists of values, such as states and reasons, can grow, so clients must accept values that they do not know.";

  @Bean
  ModelConverter recordSchemas() {
    return new RecordSchemas();
  }

  @Bean
  OpenApiCustomizer sharedConventions(Environment environment) {
    return api -> {
      api.getInfo().title(environment.getProperty("spring.application.name")).version("v1");
      api.getInfo().description(GROWING_LISTS);
      api.setServers(List.of(new Server().url("/")));
      api.schemaRequirement(
          "operator", new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("basic"));
      api.setSecurity(List.of(new SecurityRequirement().addList("operator")));
      List<Operation> operations =
          api.getPaths().values().stream().flatMap(path -> path.readOperations().stream()).toList();
      operations.forEach(OpenApiConventions::describeRequest);
      operations.forEach(OpenApiConventions::describeResponses);
      addProblemSchemas(api);
      Set<String> requests = requestSchemas(operations);
      api.getComponents()
          .getSchemas()
          .forEach(
              (name, schema) ->
                  RecordSchemas.markFields(name, schema, requests.contains(SCHEMAS + name)));
    };
  }

  private static Set<String> requestSchemas(List<Operation> operations) {
    return operations.stream()
        .map(Operation::getRequestBody)
        .filter(Objects::nonNull)
        .flatMap(body -> body.getContent().values().stream())
        .map(media -> media.getSchema().get$ref())
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }

  /**
   * springdoc lets an optional parameter be null, which no URL can express, and describes a
   * free-form body as an object without fields.
   */
  private static void describeRequest(Operation operation) {
    Stream.ofNullable(operation.getParameters())
        .flatMap(List::stream)
        .<Schema<?>>map(Parameter::getSchema)
        .flatMap(schema -> Stream.ofNullable(schema.getTypes()))
        .forEach(types -> types.remove("null"));
    Stream.ofNullable(operation.getRequestBody())
        .flatMap(body -> body.getContent().values().stream())
        .<Schema<?>>map(MediaType::getSchema)
        .filter(
            schema -> Set.of("object").equals(schema.getTypes()) && schema.getProperties() == null)
        .forEach(schema -> schema.setAdditionalProperties(true));
  }

  private static void describeResponses(Operation operation) {
    operation
        .getResponses()
        .addApiResponse("4XX", new ApiResponse().description("The request was rejected"))
        .addApiResponse("default", new ApiResponse().description("The request failed"))
        .forEach(
            (status, response) -> {
              Content content = response.getContent();
              if (!status.startsWith("2")) {
                response.setContent(
                    new Content()
                        .addMediaType(
                            "application/problem+json",
                            new MediaType().schema(new Schema<>().$ref("Problem"))));
              } else if (content != null && content.containsKey("*/*")) {
                content.addMediaType("application/json", content.remove("*/*"));
              }
            });
  }

  private static void addProblemSchemas(OpenAPI api) {
    Schema<?> field = withStrings("field", "message");
    field.setRequired(List.of("field", "message"));
    Schema<?> errors = ofType("array");
    errors.setItems(new Schema<>().$ref("InvalidField"));
    Schema<?> problem = withStrings("type", "title", "detail", "instance");
    problem.setDescription("RFC 9457. Some types add further fields.");
    problem.addProperty("status", ofType("integer"));
    problem.addProperty("errors", errors);
    problem.setRequired(List.of("title", "status"));
    problem.setAdditionalProperties(true);
    api.schema("Problem", problem).schema("InvalidField", field);
  }

  private static Schema<?> withStrings(String... names) {
    Schema<?> object = ofType("object");
    for (String name : names) {
      object.addProperty(name, ofType("string"));
    }
    return object;
  }
}
