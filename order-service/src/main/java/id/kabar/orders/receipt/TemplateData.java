package id.kabar.orders.receipt;

import jakarta.validation.Constraint;
import jakarta.validation.ConstraintValidator;
import jakarta.validation.ConstraintValidatorContext;
import jakarta.validation.Payload;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Free-form JSON that PostgreSQL and notification-service can both parse. */
@Constraint(validatedBy = TemplateData.Check.class)
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
public @interface TemplateData {

  String message() default
      "must be at most 32 KB and 10 levels deep, with numbers of at most 100 digits and without NUL characters or unpaired surrogates";

  Class<?>[] groups() default {};

  Class<? extends Payload>[] payload() default {};

  /** Accepts null. */
  class Check implements ConstraintValidator<TemplateData, JsonNode> {

    private static final int MAX_BYTES = 32 * 1024;
    private static final int MAX_LEVELS = 10;
    private static final int MAX_DIGITS = 100;
    private static final Pattern NOT_STORABLE = Pattern.compile("[\\x00\\p{Cs}]");

    @Override
    public boolean isValid(@Nullable JsonNode data, ConstraintValidatorContext context) {
      return data == null || (isStorable(data, 1) && JsonColumn.bytesOf(data) <= MAX_BYTES);
    }

    private static boolean isStorable(JsonNode node, int level) {
      if (node.isContainer()) {
        return level <= MAX_LEVELS
            && node.propertyNames().stream().noneMatch(NOT_STORABLE.asPredicate())
            && node.valueStream().allMatch(child -> isStorable(child, level + 1));
      }
      if (node.isNumber()) {
        BigDecimal number = node.decimalValue();
        return number.precision() <= MAX_DIGITS && Math.abs((long) number.scale()) <= MAX_DIGITS;
      }
      return !node.isString() || !NOT_STORABLE.matcher(node.stringValue()).find();
    }
  }
}
