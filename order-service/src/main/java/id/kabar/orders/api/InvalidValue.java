package id.kabar.orders.api;

/** A field cannot have this value; the message ends a sentence that starts with the field. */
public final class InvalidValue extends RuntimeException {

  public InvalidValue(String message) {
    super(message);
  }
}
