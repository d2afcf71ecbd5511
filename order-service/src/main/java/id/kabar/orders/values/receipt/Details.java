package id.kabar.orders.values.receipt;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.api.Fields;
import java.util.List;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;

/** The items and the template data of one parcel or refund. Its amounts need not add up. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Details(@Nullable List<Item> items, @Nullable JsonNode data) {

  public static final Details NONE = new Details(null, null);

  /** Returns the repaired details, or null if there are none. */
  public static @Nullable Details of(
      @Nullable List<Item> items, @Nullable JsonNode data, Fields fields) {
    List<Item> shown =
        Items.shortened(Items.repaired(items, fields), JsonColumn.bytesOf(data), fields);
    return shown == null && data == null ? null : new Details(shown, data);
  }

  @Override
  public String toString() {
    return "(details)";
  }

  /** Stores details in a json column. */
  @Immutable
  public static class Column extends JsonColumn<Details> {
    Column() {
      super(new TypeReference<>() {});
    }
  }
}
