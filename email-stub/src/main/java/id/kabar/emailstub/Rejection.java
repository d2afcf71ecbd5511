package id.kabar.emailstub;

/** A call that cannot be served as it stands; the message says what to send instead. */
final class Rejection extends RuntimeException {

  private final int status;
  private final String type;
  private final String title;

  Rejection(String message) {
    this(400, "bad-request", "Bad request", message);
  }

  Rejection(int status, String type, String title, String message) {
    super(message);
    this.status = status;
    this.type = type;
    this.title = title;
  }

  StubResponse response() {
    return StubResponse.problem(status, type, title, String.valueOf(getMessage()));
  }
}
