package id.kabar.testservers;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares a service's OpenAPI description with what the last release offered. */
public final class ReleasedApi {

  private ReleasedApi() {}

  /** Returns the release's routes, parameters and fields that the description lacks. */
  public static List<String> missingFrom(JsonNode description) throws IOException {
    var file = new ClassPathResource("released/c608971-openapi.json");
    Set<String> missing = offers(JsonMapper.shared().readTree(file.getContentAsByteArray()));
    missing.removeAll(offers(description));
    return List.copyOf(missing);
  }

  /** A line for each route, parameter and field. */
  private static Set<String> offers(JsonNode description) {
    Set<String> offers = new TreeSet<>();
    description
        .get("paths")
        .forEachEntry(
            (path, operations) ->
                operations.forEachEntry(
                    (method, operation) -> {
                      String route = path + " " + method;
                      offers.add(route);
                      operation
                          .path("parameters")
                          .forEach(it -> offers.add(route + " takes " + it.get("name").asString()));
                      addFields(
                          offers, route + " reads", operation.path("requestBody"), description);
                      operation
                          .path("responses")
                          .forEachEntry(
                              (status, answer) ->
                                  addFields(
                                      offers, route + " answers " + status, answer, description));
                    }));
    return offers;
  }

  private static void addFields(
      Set<String> offers, String prefix, JsonNode part, JsonNode description) {
    JsonNode reference = part.path("$ref");
    if (reference.isString()) {
      addFields(offers, prefix, description.at(reference.asString().substring(1)), description);
      return;
    }
    part.path("properties")
        .forEachEntry(
            (name, field) -> {
              if (offers.add(prefix + " " + name)) { // else a type that contains itself
                addFields(offers, prefix + " " + name, field, description);
              }
            });
    for (String inner : new String[] {"schema", "items"}) {
      if (part.has(inner)) {
        addFields(offers, prefix, part.get(inner), description);
      }
    }
    for (String several : new String[] {"content", "allOf", "anyOf", "oneOf"}) {
      part.path(several).forEach(it -> addFields(offers, prefix, it, description));
    }
  }
}
