package id.kabar.orders.values.receipt;

import org.hibernate.annotations.Immutable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** Stores template data in a json column. */
@Immutable
public class DataColumn extends JsonColumn<JsonNode> {

  DataColumn() {
    super(new TypeReference<>() {});
  }
}
