package id.kabar.orders.email;

/** What a recorded email is made from. {@link EmailRequest#content} reads it from the row. */
sealed interface Content {

  /** Data for the templates of its kind. */
  record Template(boolean expired) implements Content {}

  /** What the shop has written, which is stored beside the event. */
  record Message() implements Content {}
}
