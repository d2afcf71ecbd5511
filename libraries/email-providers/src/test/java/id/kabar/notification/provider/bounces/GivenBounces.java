package id.kabar.notification.provider.bounces;

import java.util.UUID;

/** Bounce messages about one email to Ani. */
final class GivenBounces {

  static final UUID EVENT = UUID.fromString("0190a3c2-7b1e-8f04-9c55-2d6e81b7a930");
  static final String RETURNED = "To: ani@example.com\nX-Kabar-Event-Id: " + EVENT + "\n";
  static final String UNKNOWN = status("ani@example.com", "failed", "5.1.1", "550 User unknown");

  private GivenBounces() {}

  static String status(String recipient, String action, String code, String reply) {
    return """
        Final-Recipient: rfc822; %s
        Action: %s
        Status: %s
        Diagnostic-Code: smtp;
         %s
        """
        .formatted(recipient, action, code, reply);
  }

  static String bounce(String statuses, String returned) {
    return """
        From: MAILER-DAEMON@mail.toko.example
        Content-Type: multipart/report; report-type=delivery-status;
         boundary="b"

        --b

        Your email was not delivered.
        --b
        Content-Type: message/delivery-status

        Reporting-MTA: dns; mail.toko.example

        %s
        --b
        Content-Type: message/rfc822

        %s
        --b--
        """
        .formatted(statuses, returned);
  }
}
