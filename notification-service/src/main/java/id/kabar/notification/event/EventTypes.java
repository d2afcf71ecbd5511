package id.kabar.notification.event;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The CloudEvents types, as records have them and as this service stores them. */
public final class EventTypes {

  public static final String RECEIPT = "id.kabar.OrderPaid.v1";

  /** The type of a requested email in records and in order-service, whatever its kind. */
  public static final String REQUESTED = "id.kabar.EmailRequested.v1";

  private static final String REQUESTED_PREFIX = REQUESTED + "/";

  private EventTypes() {}

  /** Returns whether this is the plain or the qualified type of a requested email. */
  public static boolean isRequested(@Nullable String type) {
    return type != null && (type.equals(REQUESTED) || type.startsWith(REQUESTED_PREFIX));
  }

  /** Returns the qualified type, under which this service stores requested emails of a kind. */
  public static String requestedType(String kind) {
    return REQUESTED_PREFIX + kind;
  }

  /** Returns the type that this service stores for an event with this type and {@code kind}. */
  public static String qualifiedType(String type, @Nullable String kind) {
    return type.equals(REQUESTED) && kind != null ? requestedType(kind) : type;
  }

  /** Returns the type as records and order-service have it. */
  public static String plainType(String type) {
    return isRequested(type) ? REQUESTED : type;
  }

  /** Returns the kind in the qualified type of a requested email. */
  public static Optional<String> requestedKind(String type) {
    return type.startsWith(REQUESTED_PREFIX)
        ? Optional.of(type.substring(REQUESTED_PREFIX.length()))
        : Optional.empty();
  }
}
