package id.kabar.notification.provider;

import id.kabar.support.addresses.Reasons;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A server's reply, a provider's category or a stored failure, read with the table {@link Meaning}.
 * It may quote a private message, so it does not expose its text.
 */
public final class Reply {

  /** Part of stored failures, so it must not change. */
  public static final String COMMON = "other recipients got the same reply";

  private static final int MAX_LENGTH = 4_000;

  private static final Pattern TEMPORARY = Pattern.compile("(?i:smtp;? ?)?4(\\d\\d\\b|\\.)");

  private final String text;
  private final Set<Meaning> matches = EnumSet.allOf(Meaning.class);

  /** Masks addresses, so that a customer named quota@example.com matches no row. */
  public Reply(String reply) {
    String start = reply.substring(0, Math.min(reply.length(), MAX_LENGTH));
    this.text = Reasons.masked(start).replaceAll("[_\\s]+", " ").strip();
    matches.removeIf(row -> !row.isIn(text));
  }

  /** The first matching row. The last row matches every reply. */
  public Meaning meaning() {
    return matches.iterator().next();
  }

  public boolean blames(Meaning.Blame blame) {
    return meaning().blame() == blame;
  }

  /** Whether any of these rows matches, even if an earlier one does. */
  public boolean names(Meaning... rows) {
    return Stream.of(rows).anyMatch(matches::contains);
  }

  boolean isHttp() {
    return text.startsWith("HTTP ");
  }

  boolean isTemporary() {
    return TEMPORARY.matcher(text).lookingAt();
  }

  boolean failedAt(Stage... stages) {
    return Stream.of(stages).map(Stage::tag).anyMatch(text::contains);
  }
}
