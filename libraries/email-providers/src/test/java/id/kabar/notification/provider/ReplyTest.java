package id.kabar.notification.provider;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplyTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          RECIPIENT | 550 5.1.1 Rejected, see https://spam.example.net/why
          RECIPIENT | 550 5.2.1 Mailbox disabled by policy
          RECIPIENT | 550 5.2.1 Blocked for inactivity
          RECIPIENT | 550 5.2.1 Gone
          RECIPIENT | 550 Host not found
          RECIPIENT | 552 Mailbox size limit reached
          RECIPIENT | 552 Disk quota used up
          RECIPIENT | 550 <dmarc@sender.example>: no_such_user
          SENDER    | 554 5.7.1 Recipient address rejected: Domain toko.example is past its limit
          SENDER    | 550 5.5.0 Mailbox unavailable. Message limit reached
          SENDER    | 550 5.5.0 Mailbox unavailable by policy
          SENDER    | 550 Too many invalid recipients
          SENDER    | 550 Sender's domain has no MX record
          SENDER    | 550 Sender mailbox does not exist
          SENDER    | 550 Your mailbox is full
          SENDER    | 550 This account was disabled for sending
          SENDER    | 550 5.1.1 Your host is on a blocklist
          SENDER    | 550 Invalid domain in HELO
          SENDER    | 550 Host not found in reverse DNS
          SENDER    | 554 5.7.1 No
          MESSAGE   | 554 5.7.1 Spam: You have been unsubscribed
          MESSAGE   | 554 Two DKIM-Signature headers
          MESSAGE   | 552 5.3.4 Over the daily limit of one email
          NOBODY    | 550 Mailbox unavailable
          NOBODY    | 550 5.0.0 Mailbox unavailable
          NOBODY    | 552 Account is over quota
          NOBODY    | 451 4.7.1 Try again later
          NOBODY    | 550 Rejected by 10.5.1.1
          """)
  void firstMatchingRowSaysWhomAReplyBlames(Meaning.Blame blame, String reply) {
    assertThat(new Reply(reply).meaning().blame()).isEqualTo(blame);
  }
}
