package id.kabar.orders.api;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An identifier that PostgreSQL can store and an email can show. Unlike {@link Cosmetic} text it is
 * never repaired, because two identifiers could become one.
 */
@Constraint(validatedBy = PlainText.Check.class)
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
public @interface PlainText {

  /** The maximum length in code points. */
  int max();

  String message() default
      "must be one line of at most {max} characters, without control characters";

  Class<?>[] groups() default {};

  Class<? extends Payload>[] payload() default {};

  /** Accepts null. */
  class Check implements ConstraintValidator<PlainText, String> {

    private static final Pattern CONTROL = Pattern.compile("[[\\p{Cc}\\p{Cs}]&&[^\\t\\r\\n]]");
    private static final Pattern LINE_BREAK = Pattern.compile("\\R");

    private int max;

    @Override
    public void initialize(PlainText constraint) {
      max = constraint.max();
    }

    @Override
    public boolean isValid(@Nullable String text, ConstraintValidatorContext context) {
      return text == null
          || (text.codePointCount(0, text.length()) <= max
              && !CONTROL.matcher(text).find()
              && !LINE_BREAK.matcher(text).find());
    }
  }
}
