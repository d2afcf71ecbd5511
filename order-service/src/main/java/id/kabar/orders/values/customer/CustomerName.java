package id.kabar.orders.values.customer;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;

/** A customer's name. {@link #toString()} hides it, which keeps it out of logs. */
public record CustomerName(@JsonValue String value) {

  public static final int MAX_LENGTH = 100;

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public CustomerName {}

  @Override
  public String toString() {
    return "(a name)";
  }
}
