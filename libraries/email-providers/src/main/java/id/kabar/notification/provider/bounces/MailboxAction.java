package id.kabar.notification.provider.bounces;

import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import java.time.Instant;
import java.util.UUID;

/** What a bounce message states. The name is stored, at the start of its report's id. */
public enum MailboxAction {
  FAILED,
  /** No report of a delivery follows it. */
  DELAYED,
  /** The email has failed at an address to which it was forwarded, and may have reached others. */
  FORWARDED;

  /** The id is the same whenever the message is read, even if the server has renumbered it. */
  public DeliveryReport report(UUID event, Instant arrival, ReportKind kind, String detail) {
    String id = idPrefix() + event + ":" + arrival.getEpochSecond();
    return new DeliveryReport(id, kind, arrival, "", event, detail);
  }

  public boolean isOfReport(String id) {
    return id.startsWith(idPrefix());
  }

  private String idPrefix() {
    return "mailbox:" + name() + ":";
  }
}
