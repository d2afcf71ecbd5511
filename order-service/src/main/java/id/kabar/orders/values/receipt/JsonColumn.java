package id.kabar.orders.values.receipt;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.persistence.AttributeConverter;
import java.util.List;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Maps a value to a json column. The converters are immutable, so Hibernate makes no copies for
 * dirty checking.
 */
abstract class JsonColumn<T> implements AttributeConverter<T, String> {

  static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  private final TypeReference<T> type;

  JsonColumn(TypeReference<T> type) {
    this.type = type;
  }

  static int bytesOf(@Nullable Object value) {
    return value == null ? 0 : JSON.writeValueAsString(value).getBytes(UTF_8).length;
  }

  @Override
  public @Nullable String convertToDatabaseColumn(@Nullable T value) {
    return value == null ? null : JSON.writeValueAsString(value);
  }

  @Override
  public @Nullable T convertToEntityAttribute(@Nullable String column) {
    return column == null ? null : JSON.readValue(column, type);
  }

  @Immutable
  static class AdjustmentList extends JsonColumn<List<Adjustment>> {
    AdjustmentList() {
      super(new TypeReference<>() {});
    }
  }

  @Immutable
  static class ItemList extends JsonColumn<List<Item>> {
    ItemList() {
      super(new TypeReference<>() {});
    }
  }
}
