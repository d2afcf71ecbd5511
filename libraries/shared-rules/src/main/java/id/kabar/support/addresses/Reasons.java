package id.kabar.support.addresses;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps addresses out of the reasons that operators, shops and providers give. A reason is masked
 * before it is stored or logged, and again when it is read, because versions up to 0.3.0 stored it
 * as typed.
 */
public final class Reasons {

  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:\"[^\"]{1,64}\"|[^\\s<>()\\[\\],;:\"@]{1,256})(?:@|%40)[^\\s<>()\\[\\],;:\"'`]+");

  private Reasons() {}

  /** Replaces each address with {@code ***@***}, which leaves nothing to erase. */
  public static String masked(String reason) {
    return ADDRESS.matcher(reason).replaceAll("***@***");
  }

  public static @Nullable String maskedOrNull(@Nullable String reason) {
    return reason == null ? null : masked(reason);
  }
}
