package id.kabar.orders;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Programs written for a released version go on working. */
@WholeService
class ReleasedApiIT {

  @Autowired Shop shop;

  @ParameterizedTest
  @ValueSource(strings = {"2577262", "48e5e04"})
  void keepsReleasedRoutesParametersAndFields(String release) throws IOException {
    try (InputStream released =
        requireNonNull(getClass().getResourceAsStream("/released/" + release + "-api.txt"))) {
      List<String> offered = new String(released.readAllBytes(), UTF_8).lines().toList();

      assertThat(offers(shop.get("/v3/api-docs").json())).containsAll(offered);
    }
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
