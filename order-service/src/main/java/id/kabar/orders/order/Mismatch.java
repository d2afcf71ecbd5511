package id.kabar.orders.order;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A request names something that is already recorded, but with other values. */
public final class Mismatch extends OrderRejection {

  /** What the request conflicts with. */
  public enum Subject {
    ORDER_NUMBER,
    PAYMENT,
    CUSTOMER,
    REFERENCE,
    EMAIL_KEY
  }

  /** The message completes a sentence that starts with the field. */
  public record Difference(String field, String message) {

    /** Null is the default brand. */
    public static List<Difference> ofBrand(@Nullable String given, @Nullable String recorded) {
      return Objects.equals(given, recorded)
          ? List.of()
          : List.of(
              of(
                  "brand",
                  requireNonNullElse(given, "omitted"),
                  requireNonNullElse(recorded, "the default brand")));
    }

    public static Difference of(String field, Object given, Object recorded) {
      return new Difference(field, "is " + given + ", but " + recorded + " is recorded");
    }
  }

  public final Subject subject;
  public final List<Difference> differences;

  private Mismatch(Subject subject, String message, List<Difference> differences) {
    super(message);
    this.subject = subject;
    this.differences = differences;
  }

  public static Mismatch numberTaken() {
    return new Mismatch(
        Subject.ORDER_NUMBER,
        "Another order has this orderNumber. Find it with GET /orders?orderNumber=, or pay it with POST /payments.",
        List.of());
  }

  /** Throws unless the list is empty. */
  public static void requireNone(Subject subject, String summary, List<Difference> differences) {
    if (!differences.isEmpty()) {
      String list =
          differences.stream().map(it -> it.field() + " " + it.message()).collect(joining("; "));
      throw new Mismatch(subject, summary + ": " + list + ". Nothing was changed.", differences);
    }
  }
}
