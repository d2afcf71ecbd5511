package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EmailKind;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/** The kinds of email, wired without Spring. */
public final class GivenKinds {

  private GivenKinds() {}

  public static Stream<EmailKind> builtIn() {
    return Stream.of(
        new ConfirmationEmail(),
        new ReceiptEmail(),
        new RefundEmail(),
        new ShipmentEmail(),
        new TrackingEmail(),
        new CancellationEmail(),
        new PaidCancellationEmail());
  }

  public static CopyRecipients copies(Environment environment) {
    return new CopyRecipients(environment);
  }

  public static EmailKinds of(List<EmailKind> kinds, CopyRecipients copies) {
    return new EmailKinds(kinds, copies);
  }
}
