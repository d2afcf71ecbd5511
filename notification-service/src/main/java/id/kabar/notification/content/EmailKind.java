package id.kabar.notification.content;

import java.util.Map;

/**
 * A kind of email, sent once for each event of one type. A bean of this type and its templates in
 * {@code email/LANGUAGE/NAME/} are all that a new kind needs.
 */
public interface EmailKind {

  /** The lowercase name in template folders, settings and the history, such as {@code refund}. */
  String name();

  /** The {@code ce_type} header of its events. */
  String eventType();

  /**
   * Returns the template variables that this kind adds to those of the order: text, booleans, lists
   * and maps, and {@link Money} and {@link java.time.Instant}, which are formatted for the
   * customer. Also called to validate each event, so it must depend on the event alone.
   *
   * @throws id.kabar.notification.event.UnreadableRecord if a required field is missing or invalid
   */
  Map<String, Object> variables(EventData event);

  /** A JSON object with this kind's own event fields, for previews and template validation. */
  String example();
}
