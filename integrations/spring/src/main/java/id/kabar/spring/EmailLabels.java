package id.kabar.spring;

import org.jspecify.annotations.Nullable;

/**
 * What Kabar records about an email besides its content. A blank value counts as absent.
 *
 * @param kind a name such as {@code receipt}, of {@code a-z}, {@code 0-9}, {@code -} and {@code _}
 * @param reference lets support find and read the email, so never set it for a sign-in link
 * @param key each recipient gets one email per kind and key; at most 183 characters, without
 *     personal data
 * @param secret gives the email priority and an expiry
 */
public record EmailLabels(
    @Nullable String kind, @Nullable String reference, @Nullable String key, boolean secret) {

  public static final EmailLabels NONE = new EmailLabels(null, null, null, false);

  public static EmailLabels ofKind(String kind) {
    return new EmailLabels(kind, null, null, false);
  }

  public EmailLabels withReference(String reference) {
    return new EmailLabels(kind, reference, key, secret);
  }

  public EmailLabels withKey(String key) {
    return new EmailLabels(kind, reference, key, secret);
  }

  public EmailLabels asSecret() {
    return new EmailLabels(kind, reference, key, true);
  }
}
