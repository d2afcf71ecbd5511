package id.kabar.model;

import id.kabar.model.SimulatedProvider.Message;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that the emails of an order arrive in an order that makes sense to its customer. */
final class EmailOrder {

  /** The kinds that must not precede a kind, in whichever order their reports arrived. */
  private static final Map<String, Set<String>> LATER_KINDS =
      Map.of(
          "confirmation", Set.of("receipt", "paid-cancellation"),
          "cancellation", Set.of("receipt", "paid-cancellation"),
          "receipt", Set.of("refund", "paid-cancellation"));

  private final World world;
  private final Shop shop;
  private final Faults faults;

  EmailOrder(World world, Shop shop, Faults faults) {
    this.world = world;
    this.shop = shop;
    this.faults = faults;
  }

  /** Limit: an email that was lost, withheld or sent again can arrive out of order. */
  void check(Message message) {
    EmailName email = message.email();
    List<EmailName> earlier =
        world.provider.accepted().stream()
            .takeWhile(each -> !each.equals(message))
            .map(Message::email)
            .filter(each -> each.customer().equals(email.customer()))
            .toList();
    if (earlier.contains(email)
        || faults.mayHaveDelayed(email)
        || !world.relay.emails().containsKey(message.key())) {
      return;
    }
    for (EmailName other : earlier) {
      // Limit: until a lost report is repeated, Kabar orders later ones as if it had not been made.
      Guarantee.EMAILS_KEEP_THEIR_ORDER.require(
          !mustPrecede(email, other) || faults.of(other).contains(Faults.Fault.REPORT_LOST),
          () -> email + " arrived after " + other);
    }
  }

  private boolean mustPrecede(EmailName email, EmailName other) {
    List<EmailName> events = List.copyOf(world.relay.emails().values());
    return LATER_KINDS.getOrDefault(email.kind(), Set.of()).contains(other.kind())
        || events.indexOf(email) < events.indexOf(other)
        || (wasReportedBefore(shop.reportOf(email), shop.reportOf(other))
            && !awaitedLatePayment(email, events.subList(0, events.indexOf(other) + 1)));
  }

  /** Kabar cannot know that a cancelled order was paid until its payment arrives. */
  private boolean awaitedLatePayment(EmailName email, List<EmailName> eventsSoFar) {
    return email.kind().equals("paid-cancellation")
        && shop.reportOf(email).customer.all(Report.Type.PAYMENT).stream()
            .allMatch(payment -> payment.outOfTurn && !eventsSoFar.contains(payment.email));
  }

  private static boolean wasReportedBefore(Report report, Report other) {
    return !report.outOfTurn && report.position() < other.position();
  }
}
