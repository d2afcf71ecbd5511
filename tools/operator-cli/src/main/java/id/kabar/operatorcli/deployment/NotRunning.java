package id.kabar.operatorcli.deployment;

/** A command needs a running deployment, and found none. */
public final class NotRunning extends RuntimeException {

  public static final int EXIT_CODE = 3;

  public NotRunning(String message) {
    super(message);
  }
}
