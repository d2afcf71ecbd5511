package id.kabar.notification.event;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the inbox and the dead letters need to know about the kinds of email, which {@code content}
 * and plugins define.
 */
public interface KnownKinds {

  /**
   * Validates the value of a record.
   *
   * @param type the {@code ce_type} header
   * @throws UnreadableRecord if it is not a valid event of a registered kind
   */
  Envelope read(@Nullable String type, byte @Nullable [] value);

  /** The types under which emails of a kind are stored: requested ones, and those of its event. */
  Stream<String> typesOf(String name);

  /** Returns the shop's copies. Each is a separate email with a stable id of its own. */
  List<Envelope> shopCopies(Envelope original);
}
