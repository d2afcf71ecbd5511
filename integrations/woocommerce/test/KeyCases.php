<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use WC_Order;

/** Each email is handed over once: in any language, without the lock, after an upgrade, and after a pause. */
final class KeyCases extends CaseSet
{
    private const COMPLETED = ['customer_completed_order', 'dokan_vendor_completed_order'];

    protected function checkTitlesThatAreNotAscii(): void
    {
        $this->request(function (): void {
            add_filter('woocommerce_email_title', fn (): string => 'Reçu 注文 🍵');
            $unknownImage = fn (array $mail): array => ['message' => '<img src="cid:logo">'] + $mail;
            add_filter('wp_mail', $unknownImage); // so that WordPress sends them
            self::payTwice();
        });
        $this->expect([5, 5], [count($this->mailbox()), substr_count($this->orderPage(), 'Reçu 注文 🍵')]);
    }

    protected function checkTheTablesAndKeysOfTheLastVersion(): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $this->request(function (): void {
            ['id' => $id, 'secret' => $secret] = get_option('kabar_emails_site');
            update_option('kabar_emails_site', compact('id', 'secret'));
        });
        $this->sql('drop table {prefix}kabar_tokens, {prefix}kabar_choices');
        $this->sql('alter table {prefix}kabar_changes drop token, drop blocker, drop late_jobs');
        $this->sql('alter table {prefix}kabar_emails drop recipient, drop delivery, drop has_row,
            modify email_key varchar(190) character set ascii not null');

        $this->request(fn () => add_filter('woocommerce_email_title', fn (): string => 'Reçu') && Story::sweep());
        $this->expect(5, count(preg_grep('~^\w{12}/\d+/\w+/\w{20}/1$~', $this->keys())));
        $this->expect([5, ''], [substr_count($this->orderPage(), 'Reçu'), $this->notices()]);
    }

    /** The second request runs before the first has recorded its change, or before it has stored the status. */
    protected function checkRacingRequestsShareTheirKeysWithoutTheLock(): void
    {
        foreach (['card' => 'insert into \w+kabar_changes', 'reopened' => "'wc-processing'"] as $story => $moment) {
            $this->sql('delete from {prefix}rows');
            $this->request(function () use ($story, $moment): void {
                // Neither gets the lock, or sees the other's emails.
                $unseen = '/^select (get_lock|1 from \w+kabar_emails)/';
                add_filter('query', fn (string $sql): string => preg_match($unseen, $sql)
                    ? 'select 0 as taken limit ' . (int) str_contains($sql, 'get_lock') : $sql);
                $id = self::order($story)->get_id();
                [$first, $second] = [new WC_Order($id), new WC_Order($id)];
                [$start, $wait] = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
                $other = new Request(fn () => fread($wait, 1) && Story::step('pay', $second));
                Request::onWrite(function (string $sql) use ($moment, $start, &$other): void {
                    if ($other && preg_match("/$moment/", $sql)) {
                        fwrite($start, '.');
                        $other->result();
                        $other = null;
                    }
                });
                Story::step('pay', $first);
            });
            $this->expect(2, array_count_values($this->rows())['customer_processing_order']);
            $this->expect(count(self::PAID), count($this->keys()));
        }
    }

    protected function checkARestoredChangeKeepsItsKeys(): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $this->site->copyTables('', 'backup');
        $this->request(Story::sweep(...));
        $keys = $this->keys();
        $this->site->copyTables('backup', '');
        $this->request(Story::sweep(...));
        $this->expect([5, $keys], [count($keys), $this->keys()]);
    }

    protected function checkNewOrderOfACustomStatusGetsNewKeysAfterARestore(): void
    {
        $payDeposit = function (): void {
            register_post_status('wc-deposit');
            add_filter('wc_order_statuses', fn (array $all): array => $all + ['wc-deposit' => 'Deposit']);
            add_action('woocommerce_order_status_deposit', [WC()->mailer()->emails['WC_Email_New_Order'], 'trigger']);
            Story::step('deposit', self::order('card'));
        };
        $this->site->copyTables('', 'backup');
        $this->request($payDeposit);
        $keys = $this->keys();
        $this->site->copyTables('backup', '');
        $this->request($payDeposit);
        $this->expect([['new_order', 'new_order'], []], [$this->rows(), array_intersect($keys, $this->keys())]);
    }

    protected function checkTheSweepConfirmsNoCancelledOrRefundedOrder(): void
    {
        foreach (['card' => 'cancelled', 'reopened' => 'refunded'] as $story => $status) {
            $this->crashBeforeTheFirstRow($story, 'pay');
            $this->crashBeforeTheFirstRow($story, $status);
        }
        $this->request(Story::sweep(...));
        $this->expect([], array_intersect($this->rows(), self::PAID));
        $this->expect([], array_diff(['customer_cancelled_order', 'customer_refunded_order'], $this->rows()));
    }

    protected function checkAJobThatRanWithoutThePluginIsNotRepeated(): void
    {
        $this->step('pay', constants: self::DEFERRED);
        $this->withoutThePlugin($this->runQueue(...));
        $this->request(Story::sweep(...), self::DEFERRED);
        $this->expect([[], count(self::PAID)], [$this->rows(), count($this->mailbox())]);
        $this->expectText('while this plugin was inactive', $this->notices());
        $this->press('paused');
        $this->expect('', $this->notices());
    }

    protected function checkAJobThatOutlastsThePauseRunsOnce(): void
    {
        $this->step('pay', constants: self::DEFERRED);
        $this->withoutThePlugin(fn () => null);
        $this->runQueue();
        $this->request(Story::sweep(...), self::DEFERRED);
        $this->expect([self::PAID, [], ''], [$this->rows(), $this->mailbox(), $this->notices()]);
    }

    protected function checkAJobThatWasQueuedWithoutThePluginIsNotLost(): void
    {
        $this->step('pay');
        $this->step('completed', constants: self::DEFERRED);
        $this->runQueue();
        $this->step('processing');
        $this->sql('delete from {prefix}rows');
        $this->withoutThePlugin(fn () => $this->step('completed', constants: self::DEFERRED));
        $this->runQueue();
        $this->expect(self::COMPLETED, $this->rows());
    }

    private function withoutThePlugin(callable $work): void
    {
        $this->page(fn () => deactivate_plugins(Installation::PLUGIN));
        $work();
        $this->request(fn () => Installation::activate(Installation::PLUGIN));
    }
}
