package id.kabar.orders.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Binds the JSON body to a record and validates it. Unlike {@code @Valid @RequestBody}, which stops
 * at the first value of a wrong type, it reports wrong types, unknown fields and constraint
 * violations in one response.
 */
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface ValidBody {

  /** The request attribute with the warnings, a list of {@link InvalidField}; absent if none. */
  String WARNINGS = "id.kabar.orders.warnings";

  /** Reads only the record's own valid fields, for an endpoint that accepts any body. */
  boolean optional() default false;

  /** Fields that are optional in the record but required by this endpoint. */
  String[] require() default {};
}
