package id.kabar.notification.oauth;

/** The issuer provided no token. The message has the cause. */
public final class TokenUnavailable extends RuntimeException {

  private final boolean permanent;

  TokenUnavailable(String cause, boolean permanent) {
    super(cause);
    this.permanent = permanent;
  }

  /** Whether a setting is wrong: the issuer rejected the request, or is not trusted. */
  public boolean isPermanent() {
    return permanent;
  }
}
