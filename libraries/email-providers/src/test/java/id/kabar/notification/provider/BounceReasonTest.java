package id.kabar.notification.provider;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BounceReasonTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ADDRESS_UNKNOWN | RECIPIENT   | 550 | 5.1.1 <a@b.example>: Recipient address rejected: User unknown in local recipient table
          ADDRESS_UNKNOWN | RECIPIENT   | 550 | 5.1.10 RESOLVER.ADR.RecipientNotFound
          ADDRESS_UNKNOWN | RECIPIENT   | 550 | 5.7.1 No such user!
          ADDRESS_UNKNOWN | RECIPIENT   | 550 | The email account that you tried to reach does not exist
          ADDRESS_UNKNOWN | RECIPIENT   | 550 | 5.1.1 <spam@b.example>: rejected
          MAILBOX_FULL    | RECIPIENT   | 452 | 4.2.2 The recipient's inbox is out of storage space
          MAILBOX_FULL    | RECIPIENT   | 550 | Mailbox is full
          BLOCKED         | END_OF_DATA | 554 | 5.7.1 Message rejected as spam
                          | RECIPIENT   | 450 | 4.1.1 Recipient address rejected: User unknown
                          | RECIPIENT   | 550 | 5.1.0 <s@shop.example>: Sender address rejected: User unknown
                          | RECIPIENT   | 450 | 4.2.1 This mailbox is disabled
                          | RECIPIENT   | 550 | Requested action not taken: mailbox unavailable
                          | RECIPIENT   | 550 | 5.7.1 Access denied for 10.5.1.1
                          | RECIPIENT   | 550 | 5.7.1 Requested action not taken: mailbox unavailable
                          | RECIPIENT   | 550 | 5.5.0 Mailbox unavailable, try again later
                          | RECIPIENT   | 550 | 5.1.1 Mailbox unavailable: daily send limit reached
                          | RECIPIENT   | 550 | 5.2.1 The user is receiving mail at too high a rate
                          | RECIPIENT   | 550 | Account disabled
          MAILBOX_FULL    | RECIPIENT   | 550 | 5.1.1 Mailbox full
          MAILBOX_DISABLED| RECIPIENT   | 550 | 5.2.1 This mailbox is disabled
          MAILBOX_DISABLED| RECIPIENT   | 550 | 5.2.1 The account is inactive
          ADDRESS_UNKNOWN | RECIPIENT   | 550 | Host not found
          ADDRESS_UNKNOWN | RECIPIENT   | 550 | Unrouteable address
          ADDRESS_UNKNOWN | RECIPIENT   | 550 | 5.5.0 Not taken: mailbox unavailable
          ADDRESS_UNKNOWN | RECIPIENT   | 550 | 5.4.1 Recipient address rejected: Access denied
          ADDRESS_UNKNOWN | RECIPIENT   | 450 | 4.1.2 <a@b.example>: Recipient address rejected: Domain not found
          UNAUTHENTICATED | END_OF_DATA | 550 | 5.7.515 Access denied
                          | SENDER      | 550 | 5.1.1 User unknown
                          | END_OF_DATA | 552 | 5.3.4 Message size exceeds fixed limit
                          | END_OF_DATA | 554 | 5.2.2 mailbox full
          """)
  void readsSmtpReplies(@Nullable BounceReason reason, Stage stage, int code, String reply) {
    assertThat(BounceReason.of(FailureReport.smtp(stage, code, reply).masked()).orElse(null))
        .isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ADDRESS_UNKNOWN | 300                          | Invalid 'To' address: 'ani'.
          SUPPRESSED      | 406                          | You tried to send to recipient(s) that have been marked as inactive.
          ADDRESS_UNKNOWN | validation_error             | Invalid `to` field.
          ADDRESS_UNKNOWN | personalizations.0.to.0.email | Does not contain a valid address.
                          | from.email                   | Does not contain a valid address.
                          | not_found                    | Domain not found
                          | NotFoundException            | Configuration set does not exist.
                          | MessageRejected              | Email address is not verified.
          """)
  void readsApiResponses(@Nullable BounceReason reason, String name, String text) {
    assertThat(BounceReason.of(FailureReport.http(422, name, text).masked()).orElse(null))
        .isEqualTo(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ADDRESS_UNKNOWN | Permanent General         | smtp; 550 5.1.1 <ani@example.com>: gone
          ADDRESS_UNKNOWN | HardBounce                | smtp;550 no such user
          ADDRESS_UNKNOWN | BadEmailAddress           | ''
          ADDRESS_UNKNOWN | 5.0.0 Invalid Address     | 550 rejected
          ADDRESS_UNKNOWN | Invalid                   | Invalid
          MAILBOX_FULL    | Transient MailboxFull     | ''
          MAILBOX_FULL    | HardBounce                | smtp;552 5.2.2 try later
          MAILBOX_FULL    | 5.0.0 Mailbox Unavailable | 552 user is over quota
          SUPPRESSED      | Permanent Suppressed      | smtp; 550 5.1.1 on the suppression list
          SUPPRESSED      | Spam Reporting Address    | ''
          BLOCKED         | SpamNotification          | ''
          BLOCKED         | Transient ContentRejected | ''
          BLOCKED         | 5.7.1 Reputation          | ''
                          | Permanent General         | ''
                          | HardBounce                | smtp;550 5.7.1 relaying denied
                          | SoftBounce                | smtp;552 message too large
                          | 5.1.1 Invalid Address     | 550 5.1.1 sender verify failed
          MAILBOX_DISABLED| 5.2.1 Mailbox Unavailable | 550 5.2.1 disabled
          MAILBOX_DISABLED| Permanent General         | smtp; 550 5.2.1 disabled
          MAILBOX_FULL    | 5.2.2 Invalid Address     | 552 5.2.2 over quota
          BLOCKED         | 5.0.0 Invalid Address     | 550 your host is on a blacklist
          BLOCKED         | ''                        | 550 spam
          UNAUTHENTICATED | Permanent General         | smtp; 550 5.7.515 Access denied
          UNSUBSCRIBED    | Unsubscribed Address      | Unsubscribed Address
          UNSUBSCRIBED    | Permanent UnsubscribedRecipient | smtp; 550 5.1.1 suppressed
          UNSUBSCRIBED    | Permanent General         | 550 the recipient has opted out
                          | reached_daily_quota       | ''
          """)
  void reportKeepsTheReasonButNotTheReply(
      @Nullable BounceReason reason, String category, String reply) {
    String detail = BounceReason.detail(category, reply);

    assertThat(BounceReason.of("The email bounced: " + detail).orElse(null)).isEqualTo(reason);
    assertThat(detail).startsWith(category).doesNotContain("@");
  }

  @Test
  void categoryThatStatesTheReasonStaysAsItIs() {
    assertThat(BounceReason.detail("MailboxFull", "552 5.2.2")).isEqualTo("MailboxFull");
  }
}
