package id.kabar.orders.email;

/** Who may see the content of an email. */
enum Visibility {
  /** Its recipient and support. */
  ORDINARY,
  /** Only its recipient. */
  PRIVATE,
  /** Only its recipient, and only until it expires. */
  SECRET;

  /** Requests, rows and events have two flags, and a secret message may have both. */
  static Visibility of(boolean secret, boolean isPrivate) {
    return secret ? SECRET : isPrivate ? PRIVATE : ORDINARY;
  }

  boolean isConfidential() {
    return this != ORDINARY;
  }
}
