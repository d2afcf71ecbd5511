package id.kabar.notification.provider.bounces;

import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.bounces.ImapFolder.Section;
import id.kabar.notification.provider.bounces.ImapFolder.Throttled;
import id.kabar.notification.provider.bounces.Watchdog.Stalled;
import id.kabar.notification.provider.smtp.SmtpLogins;
import id.kabar.notification.settings.SslBundleSetting;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.FolderNotFoundException;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.InternetHeaders;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.util.MailConnectException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.stereotype.Component;

/**
 * Reads the bounces in a mailbox without changing it. Of any other message, it downloads only the
 * sender and the content type.
 */
@Component
public class BounceMailbox {

  /** The status and the returned headers precede the returned body. */
  private static final int MAX_BOUNCE_BYTES = 256 * 1024;

  private static final int MAX_HEADER_BYTES = 4 * 1024;
  private static final int PAGE_SIZE = 500;
  private static final Pattern MAIL_SYSTEM = Pattern.compile("(?i)mailer-daemon|postmaster@");

  /**
   * How far the mailbox has been read.
   *
   * @param passedOver the messages up to {@code uid} that the server has failed to return, in order
   */
  public record Position(long uidValidity, long uid, List<Long> passedOver) {
    public static final Position START = new Position(-1, 0, List.of());

    public Position withoutRetries() {
      return new Position(uidValidity, uid, List.of());
    }

    /** The position once the unread messages up to {@code last} are read or passed over. */
    private Position after(long last, List<Long> failed) {
      return new Position(
          uidValidity,
          Math.max(uid, last),
          Stream.concat(
                  failed.stream().filter(each -> each <= last),
                  passedOver.stream().filter(each -> each > last))
              .toList());
    }

    private long firstUnread() {
      return passedOver.isEmpty() ? uid + 1 : passedOver.getFirst();
    }

    private boolean isUnread(long other) {
      return other > uid || Collections.binarySearch(passedOver, other) >= 0;
    }
  }

  /** The message adds the server's words to the summary, which has none of them. */
  public static final class Unreadable extends Exception {
    private static final long serialVersionUID = 1L;

    private final String summary;
    private final transient @Nullable Position reached;

    public Unreadable(String summary, Exception cause) {
      this(summary, cause, null);
    }

    private Unreadable(String summary, Exception cause, @Nullable Position reached) {
      super(summary + " " + NestedExceptionUtils.getMostSpecificCause(cause).getMessage(), cause);
      this.summary = summary;
      this.reached = reached;
    }

    public String summary() {
      return summary;
    }

    /** How far the mailbox was read before the failure. */
    public Optional<Position> reached() {
      return Optional.ofNullable(reached);
    }

    /** Whether an early retry could make the server block the client, or block it for longer. */
    public boolean needsBackoff() {
      return getCause() instanceof AuthenticationFailedException || getCause() instanceof Throttled;
    }
  }

  private final @Nullable ImapServer server;
  private final LongSupplier nanoTime;

  @Autowired
  BounceMailbox(BounceSettings settings, SmtpLogins logins, SslBundles bundles) {
    this(settings, logins, bundles, System::nanoTime);
  }

  BounceMailbox(
      BounceSettings settings, SmtpLogins logins, SslBundles bundles, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    server =
        settings.url().isEmpty()
            ? null
            : new ImapServer(
                settings,
                logins.create(ImapServer.TIMEOUT),
                SslBundleSetting.resolve(
                    bundles, "email.bounces.ssl-bundle", settings.sslBundle()));
  }

  public boolean isConfigured() {
    return server != null;
  }

  /**
   * Reads the messages that are unread at a position, and have arrived since a time.
   *
   * @param reports receives an empty value for a bounce that is not about an email of Kabar, or
   *     that is not in the standard format
   */
  public Position read(Position from, Instant since, Consumer<Optional<DeliveryReport>> reports)
      throws Unreadable {
    Position reached = null;
    try (var folder = new ImapFolder(Objects.requireNonNull(server), new Watchdog(nanoTime))) {
      Position known =
          from.uidValidity == folder.uidValidity()
              ? from
              : new Position(folder.uidValidity(), 0, List.of());
      // The search knows only days, and those of the server's time zone.
      List<Long> uids =
          folder.search(known.firstUnread(), since.minusSeconds(86_400)).stream()
              .filter(known::isUnread)
              .toList();
      for (List<Long> page : uids.stream().gather(Gatherers.windowFixed(PAGE_SIZE)).toList()) {
        for (Section head :
            folder.fetch(page, "HEADER.FIELDS (CONTENT-TYPE FROM)", MAX_HEADER_BYTES)) {
          if (!head.arrival().isBefore(since)) {
            readIfBounce(folder, head, reports);
          }
          reached = known.after(head.uid(), folder.passedOver());
        }
      }
      long last = uids.stream().reduce(known.uid, Math::max);
      return new Position(folder.uidValidity(), last, folder.passedOver());
    } catch (MessagingException | EmailNotSent e) {
      String summary =
          Objects.requireNonNull(server)
              .linkFailure()
              .map(cause -> "The server is unreachable: " + cause + ".")
              .orElse(summaryOf(e));
      throw new Unreadable(summary, e, reached);
    }
  }

  private static void readIfBounce(
      ImapFolder folder, Section head, Consumer<Optional<DeliveryReport>> reports)
      throws MessagingException {
    var headers = new InternetHeaders(head.bytes().toByteArrayInputStream());
    if (Bounce.hasType(Bounce.field(headers, "Content-Type"))) {
      for (Section message : folder.fetch(List.of(head.uid()), "", MAX_BOUNCE_BYTES)) {
        reports.accept(reportIn(message));
      }
    } else if (MAIL_SYSTEM.matcher(Bounce.field(headers, "From")).find()) {
      reports.accept(Optional.empty());
    }
  }

  private static Optional<DeliveryReport> reportIn(Section message) {
    try {
      return Bounce.parse(message.bytes().getNewBytes()).toReport(message.arrival());
    } catch (MessagingException | IOException | RuntimeException malformed) {
      return Optional.empty(); // anyone can write to the mailbox, and the caller counts it
    }
  }

  private static String summaryOf(Exception failure) {
    return switch (failure) {
      case AuthenticationFailedException _ -> "The server rejected the login.";
      case Throttled _ -> "The server is limiting requests.";
      case Stalled _ -> "The server did not complete its response.";
      case FolderNotFoundException _ -> "The folder does not exist.";
      case EmailNotSent _ -> "No OAuth 2.0 token was issued.";
      case MailConnectException _ -> "The server is unreachable.";
      case Exception e when isOfTls(e) -> "The TLS handshake failed.";
      default -> "The server did not respond as expected.";
    };
  }

  private static boolean isOfTls(@Nullable Throwable failure) {
    return failure != null && (failure instanceof SSLException || isOfTls(failure.getCause()));
  }
}
