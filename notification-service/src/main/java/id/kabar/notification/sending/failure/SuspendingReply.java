package id.kabar.notification.sending.failure;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reply for which sending is suspended, as every instance recognizes it.
 *
 * @param ofCalls from {@code failed_call}. Only these identify the reply to a private email, whose
 *     stored text lacks that email's words.
 * @param ofStoredText for replies without a signature in that table, which stores none for a reply
 *     that names its cause
 */
public record SuspendingReply(Set<Signature> ofCalls, Signature ofStoredText) {

  public boolean isSameAs(@Nullable Signature signature, String storedText) {
    return (signature != null && ofCalls.contains(signature))
        || ofStoredText.equals(Signature.of(storedText));
  }
}
