package id.kabar.notification.sending;

import id.kabar.notification.provider.BounceReason;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.sending.failure.FailureClassifier;
import id.kabar.operators.Reasons;
import java.util.Locale;
import java.util.regex.Pattern;

/** Keeps the content of a confidential email out of the failures that are stored and logged. */
final class SecretFailures {

  private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

  private SecretFailures() {}

  /** A spam filter may quote a link or the subject. What the reply means is decided first. */
  static FailureReport withoutContent(FailureReport report, Email email) {
    return switch (report.stage()) {
      case CONNECT, TLS, LOGIN, SENDER, RECIPIENT -> report;
      case PREPARE, DATA, END_OF_DATA, HTTP_REQUEST ->
          report
              .withHint(FailureClassifier.classify(report))
              .withText(BounceReason.detail(masked(report.text(), email), report.masked()));
    };
  }

  /** Also masks every word with a digit, because the reply may encode what it quotes. */
  private static String masked(String reply, Email email) {
    String content = (email.subject() + email.text() + email.html()).toLowerCase(Locale.ROOT);
    return WORD.matcher(Reasons.masked(reply))
        .replaceAll(
            word ->
                (word.group().chars().anyMatch(Character::isDigit)
                        || content.contains(word.group().toLowerCase(Locale.ROOT)))
                    ? "***"
                    : word.group());
  }
}
