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

  /** Fields that are optional in the record but required by this endpoint. */
  String[] require() default {};
}
