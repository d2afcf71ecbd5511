<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use RuntimeException;

/** Cases whose rows a real Kabar reads. */
final class KabarCases extends CaseSet
{
    protected const OUTBOX = 'kabar_outbox';

    private const ROWS = 'kabar_outbox o join {prefix}kabar_emails e on e.outbox_id = o.id';

    protected function checkWordPressSendsUntilTheOwnerConfirmsTheTest(): void
    {
        $this->sql("delete from {prefix}options where option_name = 'kabar_emails_site'");
        $this->press('test', $this->statusPage(), 'jo..hn@example.com');
        $this->awaitKabar();
        $this->expectText('The setup is not finished', $this->notices());
        $this->step('note');
        $this->expect([false], array_column($this->mailbox(), 'byKabar'));

        $this->press('test', $this->statusPage(), 'owner@example.com');
        $this->awaitKabar();
        $this->request(Story::sweep(...));
        $this->step('note');
        $this->expect(2, count(array_keys(array_column($this->mailbox(), 'byKabar'), false, true)));
        $this->expectText('Confirm on the status page', $this->notices());
        $this->press('arrived', $this->statusPage());
        $this->step('note');
        $this->awaitKabar();
        $this->expectText('Sent by Kabar.', $this->orderPage());
        $this->expect('', $this->notices());
    }

    protected function checkChangesAfterARestoreAreMailed(): void
    {
        $this->site->copyTables('', 'backup');
        $mailboxes = [];
        foreach (['by mistake', 'after the restore'] as $time) {
            $this->site->copyTables('backup', '');
            array_map(fn (string $story) => $this->step('completed', $story), ['card', 'pickup', 'reopened']);
            $this->step('refund-manually');
            $this->awaitKabar();
            $mailboxes[$time] = array_count_values(array_column($this->mailbox(), 'to'));
            ksort($mailboxes[$time]);
        }
        $this->expect(1, $mailboxes['by mistake']['books@example.com']); // the refund's Cc
        $twice = array_map(fn (int $emails): int => 2 * $emails, $mailboxes['by mistake']);
        $this->expect($twice, $mailboxes['after the restore']);
    }

    protected function checkAnInvalidAddressCanBeHidden(): void
    {
        $this->request(function (): void {
            $order = self::order('card');
            $order->set_billing_email('jo..hn@example.com');
            Story::step('note', wc_get_order($order->save()));
        });
        $this->awaitKabar();
        $row = "select concat_ws(' ', status, error, processed_at, md5(payload)) from " . self::ROWS;
        $before = $this->sql($row);
        $this->expectText("#{$this->orderId()}<", $this->notices());
        $this->press('hide', $this->orderPage());
        $this->expect(['', $before], [$this->notices(), $this->sql($row)]);
        $this->expectText('Not sent: Kabar rejected it.', $this->orderPage());
    }

    private function awaitKabar(): void
    {
        $unfinished = 'select 1 from ' . self::ROWS . " where status <> 'failed' and outcome is null";
        for ($deadline = time() + 60; $this->sql($unfinished); usleep(300_000)) {
            time() < $deadline || throw new RuntimeException('Kabar has not finished the rows. Run "kabar doctor".');
        }
    }
}
