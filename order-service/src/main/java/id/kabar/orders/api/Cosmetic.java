package id.kabar.orders.api;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field that only affects how an email looks. A value that breaks its rules is repaired or
 * dropped with a warning, and never rejects the request.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Cosmetic {

  /** The maximum length of text, in code points. */
  int max() default Integer.MAX_VALUE;

  Form form() default Form.LINE;

  /** Replaces missing text in a field that cannot be absent. */
  String orElse() default "";

  /** What a text field holds. */
  enum Form {
    LINE,
    LINES,
    URL
  }
}
