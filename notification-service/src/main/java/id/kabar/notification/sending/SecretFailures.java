package id.kabar.notification.sending;

import id.kabar.notification.content.templates.DerivedBodies;
import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.conversion.NotConvertible;
import id.kabar.notification.sending.failure.Diagnosis;
import id.kabar.support.addresses.Reasons;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Keeps the content of a confidential email out of the failures that are stored and logged. */
final class SecretFailures {

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

  private SecretFailures() {}

  /** A spam filter may quote a link or the subject. */
  static Diagnosis withoutContent(Diagnosis diagnosis, Outgoing email) {
    FailureReport report = diagnosis.report();
    return switch (report.stage()) {
      case CONNECT, TLS, LOGIN, SENDER, RECIPIENT -> diagnosis;
      case PREPARE, DATA, END_OF_DATA, HTTP_REQUEST ->
          diagnosis.storedAs(BounceReason.detail(masked(report.text(), email), diagnosis.reply()));
    };
  }

  /** Also masks every word with a digit, because the reply may encode what it quotes. */
  private static String masked(String reply, Outgoing email) {
    Predicate<String> inContent = wordsOf(email);
    return WORD.matcher(Reasons.masked(reply))
        .replaceAll(
            word ->
                (word.group().chars().anyMatch(Character::isDigit)
                        || inContent.test(word.group().toLowerCase(Locale.ROOT)))
                    ? "***"
                    : word.group());
  }

  private static Predicate<String> wordsOf(Outgoing outgoing) {
    try {
      Email email =
          switch (outgoing) {
            case Email built -> built;
            case RawEmail raw ->
                new RenderWarnings()
                    .during(() -> DerivedBodies.CONVERTER.convert(raw)); // discards them
          };
      return (email.subject() + email.text() + email.html()).toLowerCase(Locale.ROOT)::contains;
    } catch (NotConvertible unreadable) {
      return _ -> true;
    }
  }
}
