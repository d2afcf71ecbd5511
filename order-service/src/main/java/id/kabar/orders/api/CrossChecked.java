package id.kabar.orders.api;

/** A request with rules that span several fields. */
public interface CrossChecked {

  /** Called after each field was validated on its own. A field that has an error may be null. */
  void crossCheck(Fields fields);
}
