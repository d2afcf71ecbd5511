<?php

declare(strict_types=1);

namespace KabarEmails\Test;

/** The owner hears of an outage and only of an outage, and no email goes through both Kabar and WordPress. */
final class OutageCases extends CaseSet
{
    private const STOPPED = '[Tea & Co.] Order emails are not going out';
    private const RESUMED = '[Tea & Co.] Order emails are going out again';

    private const SEND = "update {prefix}rows set status = 'done', error = null, outcome = 'sent id'";

    protected function checkKabarIsDown(): void
    {
        $this->step('pay');
        $this->expect([], $this->alertsAfter(12));
        $this->expect([self::STOPPED], $this->alertsAfter(4));
        $this->expectTexts(['notice-error', 'will arrive after them'], $notices = $this->notices());
        $this->press('bypass', $notices);
        $this->step('note');
        $this->expect([self::STOPPED], $this->alertsAfter(120));
        $this->expect([self::PAID, 1], [$this->rows(), count($this->mailbox())]);

        $this->sql(self::SEND);
        $this->alertsAfter(1);
        $this->expect([self::STOPPED, self::RESUMED], $this->alertsAfter(1));
        $this->expectText('Switch back', $this->alerts()[1]['text']);
        $this->press('resume');
        $this->step('note');
        $this->expect([6, 1, ''], [count($this->rows()), count($this->mailbox()), $this->notices()]);
        $this->expect([self::STOPPED, self::RESUMED, self::STOPPED], $this->alertsAfter(16));
    }

    protected function checkAMailServersOutageDoesNotOfferWordPress(): void
    {
        $this->step('pay');
        $this->sql("update {prefix}rows set status = 'done'");
        $this->alertsAfter(16);
        $this->expectTexts(['notice-error', 'Kabar has them'], $notices = $this->notices());
        $this->expectNoText('Let WordPress send', $notices);
        $this->expectNoText('let WordPress send', $this->alerts()[0]['text']);
        $this->expectTexts(['Let WordPress send', 'WordPress does not retry'], $this->statusPage());
    }

    protected function checkAProvidersOutageEndsOnlyWithASentEmail(): void
    {
        $this->step('pay');
        $this->sql("update {prefix}rows set status = 'done'");
        $this->expect([self::STOPPED], $this->alertsAfter(16));
        $this->sql("update {prefix}rows set outcome = 'discarded id'");
        $this->expect([self::STOPPED], $this->alertsAfter(1));
        $this->step('note');
        $this->sql(self::SEND . ' where outcome is null');
        $this->expect([self::STOPPED, self::RESUMED], $this->alertsAfter(1));
    }

    protected function checkAnAlertIsRetriedAndConcurrentJobsSendItOnce(): void
    {
        $this->step('note');
        $this->expect([], $this->alertsAfter(16, fn (): bool => add_filter('pre_wp_mail', '__return_false')));
        $this->expect([], $this->alertsAfter(0));
        $due = fn (): bool => update_option('kabar_emails_alert', ['retry_at' => 1] + get_option('kabar_emails_alert'));
        $this->request($due);
        // The second job runs when the first has decided to send, and has stored nothing yet.
        $this->expect([self::STOPPED], $this->alertsAfter(0, function (): void {
            [$start, $wait] = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
            $other = new Request(fn () => fread($wait, 1) && Story::sweep());
            Request::onWrite(function (string $sql) use ($start, &$other): void {
                if ($other && str_contains($sql, 'kabar_emails_alert')) {
                    fwrite($start, '.');
                    $other->result();
                    $other = null;
                }
            });
        }));
    }

    protected function checkFullMailboxesAreNoOutage(): void
    {
        $this->step('note');
        $this->sql("update {prefix}rows set status = 'done'");
        $this->expect([], $this->alertsAfter(60)); // a quiet shop
        $this->step('note', 'reopened');
        $this->step('note', 'pickup');
        $this->sql("update {prefix}rows set status = 'done', outcome = if(id = 3, 'sent id', null)");
        $this->expect([], $this->alertsAfter(60));
        $this->expectTexts(['are delayed', "#{$this->orderId()}<"], $notices = $this->notices());
        $this->expectNoText('notice-error', $notices);
        $this->press('delayed', $notices);
        $this->expect('', $this->notices());
    }

    protected function checkMailboxesThatAreKnownToBeFullAreNoSecondRecipient(): void
    {
        $notes = fn (string ...$stories): array => array_map(fn (string $it) => $this->step('note', $it), $stories);
        $notes('card', 'reopened', 'pickup');
        $this->sql("update {prefix}rows set status = 'done', outcome = if(id = 3, 'sent id', null)");
        $this->alertsAfter(1);
        $notes('card', 'reopened');
        $this->sql("update {prefix}rows set status = 'done'");
        $this->expect([], $this->alertsAfter(16));
        $notes('card'); // an unread row is not the mailbox's fault
        $this->expect([self::STOPPED], $this->alertsAfter(16));
    }

    protected function checkADismissedDelayStillNeedsOnlyASecondRecipient(): void
    {
        $this->step('note');
        $this->sql("update {prefix}rows set status = 'done'");
        $this->alertsAfter(6);
        $this->press('delayed');
        $this->step('note', 'reopened');
        $this->sql("update {prefix}rows set status = 'done'");
        $this->expect([self::STOPPED], $this->alertsAfter(16));
    }

    protected function checkAnUnsentTestIsASecondRecipient(): void
    {
        $this->step('note');
        $this->press('test', $this->statusPage(), 'owner@example.com');
        $this->sql("update {prefix}rows set status = 'done'");
        $this->expect([self::STOPPED], $this->alertsAfter(16));
    }

    protected function checkAStoredRejectionByAnOldKabarAwaitsItsRetry(): void
    {
        $this->step('note');
        $this->sql("update {prefix}rows set status = 'failed', error = 'message.mime is not a known field'");
        $this->sql("update {prefix}kabar_emails set delivery = 'rejected KABAR_TOO_OLD', unseen = true");
        $this->expectTexts(['still unsent', '--retry-all', "#{$this->orderId()}<"], $notices = $this->notices());
        $this->expectNoText('were not delivered', $notices);
        $this->expectText('Do not resend it. After the upgrade', $this->orderPage());

        $this->step('note');
        $this->sql(self::SEND);
        $this->expect([2, [], ''], [count($this->keys()), $this->mailbox(), $this->notices()]);
    }

    protected function checkARowWithoutARecordStaysWithKabar(): void
    {
        $this->crashAfterTheFirstRow('reopened', 'pay');
        $this->sql('delete from {prefix}kabar_choices'); // version 2.1 stored none
        $this->crashAfterTheFirstRow('card', 'pay');
        $keys = $this->keys();
        $this->sql(self::SEND . ', payload = null where id = 2');
        $this->press('bypass', $this->statusPage());
        $this->request(Story::sweep(...));
        $this->expect([[null, ...$keys], 8], [$this->keys(), count($this->mailbox())]);
    }

    protected function checkAnEmailThatWordPressBeganGetsNoRow(): void
    {
        $this->press('bypass', $this->statusPage());
        $this->expect('killed', $this->request(function (): void {
            Request::dieAtWrite(2, 'kabar_emails set state');
            Story::step('pay', self::order('card'));
        }));
        $this->press('resume');
        $this->alertsAfter(6);
        $this->expect([3, 2], [count($this->rows()), count($this->mailbox())]);
        $this->expectText('WordPress may not have sent them', $this->notices());
    }

    /** @return list<string> the subjects of all alerts, once that time has passed and WP-Cron has run */
    private function alertsAfter(int $minutes, ?callable $before = null): array
    {
        $this->sql("update {prefix}rows set created_at = created_at - interval $minutes minute");
        $this->sql("update {prefix}kabar_emails set created_at = created_at - 60 * $minutes");
        $this->request(function () use ($minutes, $before): void {
            $alert = get_option('kabar_emails_alert');
            if ($alert['since'] ?? 0) {
                update_option('kabar_emails_alert', ['since' => $alert['since'] - 60 * $minutes] + $alert);
            }
            add_filter('wp_mail_from_name', fn (): string => strrev($this->sender), 1);
            $before && $before();
            Story::sweep();
        });
        return array_column($this->alerts(), 'subject');
    }

    /** @return list<array<string, mixed>> oldest first */
    private function alerts(): array
    {
        $toAdministrator = fn (array $email): bool => $email['to'] === 'staff@example.com';
        return array_reverse(array_filter($this->site->mailpit->mailbox(strrev($this->sender)), $toAdministrator));
    }
}
