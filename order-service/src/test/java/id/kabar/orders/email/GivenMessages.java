package id.kabar.orders.email;

import id.kabar.orders.api.FieldReader;

/** Messages as requests carry them. */
public final class GivenMessages {

  private GivenMessages() {}

  /** Reads messages without a Spring context. */
  public static FieldReader<?> reader() {
    return new MessageReader();
  }
}
