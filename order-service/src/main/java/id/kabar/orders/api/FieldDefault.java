package id.kabar.orders.api;

import org.jspecify.annotations.Nullable;

/**
 * The configured value of every request field of a type that a request omits.
 *
 * @param value null to require the field
 */
public record FieldDefault(Class<?> type, @Nullable Object value) {}
