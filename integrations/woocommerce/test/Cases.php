<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use WC_Email;
use WC_Order;

/** Tries what the stories leave out, and crashes at chosen moments. Kabar does not read these rows. */
final class Cases extends CaseSet
{
    protected function checkOtherEmailsStayWithWordPress(): void
    {
        $this->request(function (): void {
            Story::step('pay', self::order('card'));
            WC()->mailer()->emails['WC_Email_Customer_Reset_Password']->trigger('vendor1', 'key');
        });
        $this->expect(self::PAID, $this->rows());
        $this->expect(['vendor1@example.com' => ''], array_column($this->mailbox(), 'text', 'to'));
        $this->expect('good', $this->health()['status']);
    }

    protected function checkWordPressSendsALargeEmailOnce(): void
    {
        $this->request(function (): void {
            $file = wp_upload_bits('large.txt', null, str_repeat('x', 5_500_000))['file'];
            $attach = fn (array $files, string $id): array => $id === 'customer_processing_order' ? [$file] : $files;
            add_filter('woocommerce_email_attachments', $attach, 200, 2);
            self::payTwice();
            unlink($file);
        });
        $this->expect(array_values(array_diff(self::PAID, ['customer_processing_order'])), $this->rows());
        $this->expect([true], array_map(fn (array $email): bool => $email['text'] && $email['html'], $this->mailbox()));
        $this->expectText('larger than 7 MiB', $this->orderPage());
        $this->expectText('did not go through Kabar', $this->notices());
        $this->expect(1, count($this->notes())); // WooCommerce's own, for the email that WordPress did send
        $this->press('wordpress');
        $this->expect('', $this->notices());
    }

    protected function checkWordPressSendsWithoutTheTables(): void
    {
        $this->sql('drop table {prefix}rows');
        $this->request(self::payTwice(...));
        $this->expect(count(self::PAID), count($this->mailbox()));
        $this->expectText('If a table is missing', $this->notices());

        $this->sql('drop table {prefix}kabar_emails, {prefix}kabar_changes');
        $this->request(fn () => Story::step('refund-manually', self::order('card')));
        $this->expect(count(self::PAID) + 3, count($this->mailbox())); // with Cc and Bcc
    }

    protected function checkFiltersAndImages(): void
    {
        $this->request(function (): void {
            $logo = ABSPATH . 'wp-includes/images/w-logo-blue.png';
            add_filter('wp_mail', fn (array $mail): array => [
                'message' => '<img src="cid:logo">',
                'headers' => [$mail['headers'], 'Bcc: Copy <copy@example.com>', 'references: <1@shop.test>', 'X-A: 1'],
                'embeds' => did_action('woocommerce_email_sent') ? [] : ['logo' => $logo],
            ] + $mail);
            Story::step('note', self::order('card'));
            Story::step('note', self::order('card'));
        });
        $rows = array_map(json_decode(...), $this->sql('select payload from {prefix}rows'));
        $this->expect(['customer0@example.com', 'copy@example.com'], array_column($rows, 'to'));
        $this->expect(['customer0@example.com'], array_column($rows, 'customerEmail'));
        $mime = base64_decode($rows[1]->message->mime);
        foreach (['references: <1@shop.test>', 'X-A: 1', 'Content-ID: <logo>', 'To: customer0@example.com'] as $line) {
            $this->expectText("\r\n$line\r\n", $mime);
        }
        $this->expect(false, str_contains($mime, 'copy@example.com'));
        $this->expect(2, count($this->mailbox())); // the second note, whose image is unknown
    }

    protected function checkAnImageArrivesWholeInAnyEncoding(): void
    {
        $logo = "{$this->site->folder}/wp-includes/images/w-logo-blue.png"; // a PNG has a bare LF in its signature
        foreach (['binary', '8bit'] as $encoding) {
            $this->request(function () use ($logo, $encoding): void {
                add_filter('wp_mail', fn (array $mail): array => ['embeds' => ['logo' => $logo]] + $mail);
                add_filter('wp_mail_embed_args', fn (array $image): array => ['encoding' => $encoding] + $image);
                Story::step('note', self::order('card'));
            });
        }
        $encoded = chunk_split(base64_encode(file_get_contents($logo)));
        $hasLogo = fn (string $row): bool => str_contains(base64_decode(json_decode($row)->message->mime), $encoded);
        $this->expect([true, true], array_map($hasLogo, $this->sql('select payload from {prefix}rows')));
    }

    protected function checkAWorkerOutlivesItsConnection(): void
    {
        $this->request(function (): void {
            $order = self::order('card');
            add_filter('woocommerce_mail_callback_params', function (array $mail): array {
                $other = new \wpdb(DB_USER, DB_PASSWORD, DB_NAME, DB_HOST);
                $other->query("kill {$GLOBALS['wpdb']->dbh->thread_id}");
                return $mail;
            });
            Story::step('pay', $order);
        });
        $this->request(Story::sweep(...));
        $this->expect([self::PAID, []], [$this->rows(), $this->mailbox()]);
    }

    protected function checkWordPressSendsInAReadOnlyTransaction(): void
    {
        $this->request(function (): void {
            $order = self::order('card');
            $GLOBALS['wpdb']->suppress_errors(); // those of WooCommerce's and other plugins' writes
            $GLOBALS['wpdb']->query('start transaction read only');
            WC()->mailer()->emails['WC_Email_Customer_Note']->trigger(['order_id' => $order->get_id()]);
        });
        $this->expect([[], 1], [$this->rows(), count($this->mailbox())]);
    }

    protected function checkAFileThatVanishesLeavesNoEmptyEmail(): void
    {
        $this->request(function (): void {
            $file = wp_upload_bits('terms.txt', null, 'Terms')['file'];
            add_filter('woocommerce_email_attachments', fn (): array => [$file], 200);
            add_filter('wp_mail_from', function (string $from) use ($file): string {
                is_file($file) && unlink($file); // after the mailer has accepted it
                return $from;
            });
            Story::step('note', self::order('card'));
        });
        $this->expect([], $this->sql("select from_base64(json_value(payload, '$.message.mime')) from {prefix}rows"));
        $this->expectText('Your parcel is on its way', implode(array_column($this->mailbox(), 'html')));
    }

    protected function checkACopyHandsNothingOver(): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $this->sql("update {prefix}options set option_value = 'http://shop.test/staging' where option_name = 'home'");
        $this->request(Story::sweep(...));
        $this->request(fn () => Story::step('on-hold', self::order('Multibanco')));
        $this->expect([], $this->rows());
        $this->expect(4, count($this->mailbox()));
        $this->expectText('treated as a copy', $this->notices());

        $this->press('copy');
        $this->request(Story::sweep(...));
        $this->expect([[], ''], [$this->rows(), $this->notices()]);

        $this->press('live', $this->statusPage());
        $this->request(Story::sweep(...));
        $this->expect(self::PAID, $this->rows());
    }

    protected function checkACopyFromBeforeTheActivationHandsNothingOver(): void
    {
        $staging = ['WP_ENVIRONMENT_TYPE' => 'staging'];
        $this->sql("delete from {prefix}options where option_name = 'kabar_emails_site'");
        $this->request(Installation::skipTest(...), $staging);
        $this->request(fn () => Story::step('note', self::order('card')), $staging);
        $this->expect([[], 1], [$this->rows(), count($this->mailbox())]);

        $this->request(fn () => add_option('wpstg_is_staging_site', 'true') && delete_option('kabar_emails_site'));
        $this->request(Installation::skipTest(...));
        $this->request(fn () => Story::step('note', self::order('card')));
        $this->expect([[], 2], [$this->rows(), count($this->mailbox())]);

        $this->expectText('treated as a copy', $this->notices());
        $this->press('live');
        $this->request(fn () => Story::step('note', self::order('card')));
        $this->expect(['customer_note'], $this->rows());
    }

    protected function checkAnAddressThatFollowsTheRequestIsNoCopy(): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $this->request(Story::sweep(...), ['WP_HOME' => 'https://localhost']);
        $this->expect(self::PAID, $this->rows());
    }

    protected function checkDeferredEmails(): void
    {
        $deferred = ['DEFER_EMAILS' => true];
        $unfinished = "select count(*) from {prefix}kabar_changes where state <> 'done'";
        $this->request(self::payTwice(...), $deferred);
        $this->expect([[], ['2']], [$this->rows(), $this->sql($unfinished)]);
        $this->runQueue();
        $this->expect([self::PAID, ['0']], [$this->rows(), $this->sql($unfinished)]);

        $this->sql('delete from {prefix}rows');
        $this->request(fn () => Story::step('refund-item', self::order('card')), $deferred);
        $this->request(Story::sweep(...), $deferred);
        $this->expect(array_fill(0, 3, 'customer_partially_refunded_order'), $this->rows());
        $this->runQueue();
        $this->expect([3, ['0']], [count($this->rows()), $this->sql($unfinished)]);
    }

    protected function checkAnOvertakenRequestRepeatsNothing(): void
    {
        $this->request(function (): void {
            $needsItsTrigger = fn (bool $on, WC_Order $order, WC_Email $email): bool => strlen($email->recipient) > 0;
            add_filter('woocommerce_email_enabled_customer_processing_order', $needsItsTrigger, 10, 3);
            add_action('woocommerce_payment_complete', fn (int $id) => Story::step('completed', wc_get_order($id)));
            self::payTwice();
        });
        $this->expect(1, array_count_values($this->rows())['customer_processing_order']);
        $this->expect(1, array_count_values($this->rows())['customer_completed_order']);
    }

    protected function checkARequestAfterACrashLosesNoInvoice(): void
    {
        $this->request(function (): void {
            $id = self::order('card')->get_id();
            [$first, $second] = [new WC_Order($id), new WC_Order($id)];
            Request::run(function () use ($first): void {
                add_action('wpo_wcpdf_before_attachment_creation', fn (): bool => posix_kill(getmypid(), SIGKILL));
                Story::step('pay', $first);
            });
            Request::run(fn () => Story::step('pay', $second));
        });
        $this->request(Story::sweep(...));
        $this->expect(self::PAID, $this->rows());
        $this->expect(['1'], $this->sql("select count(*) from {prefix}rows
            where from_base64(json_value(payload, '$.message.mime')) like '%application/pdf%'"));
        $this->expect([], $this->notes());
    }

    protected function checkAChangeThatWasNotStoredIsNotMailed(): void
    {
        $this->expect('killed', $this->request(function (): void {
            $order = self::order('card');
            Request::dieAtWrite(1, "'wc-completed'");
            $order->update_status('completed');
        }));
        $this->request(Story::sweep(...));
        $this->expect([], $this->rows());
    }

    protected function checkANewOrderWithAStatus(): void
    {
        $this->expect('killed', $this->request(function (): void {
            $order = new WC_Order();
            $order->set_props(['billing_email' => 'new@example.com', 'status' => 'on-hold']);
            Request::dieAtWrite(1, 'insert into \w+rows');
            $order->save();
        }));
        $this->request(Story::sweep(...));
        $this->expect(['customer_on_hold_order', 'new_order', 'new_order'], $this->rows());
    }

    protected function checkTheSweepSendsNoSuppressedEmail(): void
    {
        $this->request(fn () => Story::step('on-hold', self::order('chargeback won')));
        $this->crashOnceStored('chargeback won', 'won', 1);
        $this->expect(['dokan_vendor_completed_order'], $this->rows());
        $this->crashOnceStored('imported', 'import', 1);
        $this->expect([], $this->rows());
        $this->crashOnceStored('renewal', 'pay', 1);
        $this->expect(['customer_processing_renewal_order', 'new_renewal_order'], $this->rows());
        $this->request(fn () => Story::step('pay', self::order('two vendors')));
        $this->crashOnceStored('two vendors', 'completed', 2); // the customer gets none for a vendor's part
        $this->expect(['customer_completed_order', 'dokan_vendor_completed_order'], $this->rows());
    }

    protected function checkTheSweepSendsNoEmailWhoseRecipientOrMailerWasRemoved(): void
    {
        $this->expect('killed', $this->request(function (): void {
            add_filter('woocommerce_email_recipient_customer_processing_order', '__return_empty_string');
            add_filter('woocommerce_email_recipient_dokan_vendor_new_order', '__return_empty_string');
            $drop = fn (mixed $send, WC_Email $email): mixed => $email->id === 'new_order' ? '__return_true' : $send;
            add_filter('woocommerce_mail_callback', $drop, 10, 2);
            Request::dieAtWrite(1, "kabar_changes set state = 'stored', pending");
            Story::step('pay', self::order('card'));
        }));
        $this->request(Story::sweep(...));
        $this->expect([['customer_paid_for_order'], [], ''], [$this->rows(), $this->mailbox(), $this->notices()]);
    }

    protected function checkTheSweepSendsNoDeferredEmailThatIsVetoed(): void
    {
        $this->request(fn () => Story::step('pay', self::order('card')), ['DEFER_EMAILS' => true]);
        $this->request(fn () => Story::step('on-hold', self::order('Multibanco')), ['DEFER_EMAILS' => true]);
        $this->request(function (): void {
            $allow = fn (bool $allowed, string $action): bool => !str_contains($action, 'processing');
            add_filter('woocommerce_allow_send_queued_transactional_email', $allow, 10, 2);
            Story::sweep();
        }, ['DEFER_EMAILS' => true]);
        $this->expect(['customer_on_hold_order', 'dokan_vendor_new_order', 'new_order', 'new_order'], $this->rows());
    }

    protected function checkAStatusThatIsReplacedDuringTheSaveIsNotMailed(): void
    {
        $this->request(function (): void {
            add_action('woocommerce_update_order', function (int $id, WC_Order $order): void {
                $order->has_status('processing') && $order->update_status('completed');
            }, 10, 2);
            $lock = fn (int $id): string => 'kabar-' . md5(DB_NAME . " {$GLOBALS['wpdb']->prefix} $id");
            add_action('woocommerce_payment_complete', function (int $id) use ($lock): void {
                update_option('check_unlocked', $GLOBALS['wpdb']->get_var("select is_free_lock('{$lock($id)}')"));
            });
            self::payTwice();
        });
        $written = $this->rows();
        $this->expect(1, array_count_values($written)['customer_completed_order']);
        $this->expect('1', $this->request(fn (): mixed => get_option('check_unlocked')));
        $this->request(Story::sweep(...));
        $this->expect($written, $this->rows());
    }

    protected function checkTheSweepSendsNoOutdatedStatusToTheCustomer(): void
    {
        foreach (['card' => 'failed', 'Multibanco' => 'on-hold'] as $story => $step) {
            $this->crashBeforeTheFirstRow($story, $step);
            $this->request(fn () => Story::step('pay', self::order($story)));
        }
        $this->sql('delete from {prefix}rows');
        $this->request(Story::sweep(...));
        $toStaff = ['dokan_vendor_new_order', 'failed_order', 'new_order', 'new_order'];
        $this->expect($toStaff, $this->rows());
    }

    protected function checkTheSweepSkipsATrashedOrder(): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $this->request(fn (): bool => self::order('card')->delete());
        $this->request(Story::sweep(...));
        $this->expect([[], ['done']], [$this->rows(), $this->sql('select distinct state from {prefix}kabar_changes')]);
    }

    protected function checkAnOldRecordGetsANoticeAndNoEmail(): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $this->sql('update {prefix}kabar_changes set created_at = created_at - 8 * 86400');
        $this->request(Story::sweep(...));
        $this->expect([], $this->rows());
        $this->expectText('more than 7 days ago', $this->notices());
        $this->press('expired');
        $this->expect('', $this->notices());
    }

    protected function checkARefundIsMailedOnlyIfConfirmed(): void
    {
        foreach (['Called the gateway', 'update \w+kabar_changes'] as $moment) {
            $this->expect('killed', $this->request(function () use ($moment): void {
                $order = self::order('card');
                Request::dieAtWrite(1, $moment);
                Story::step('refund-item', $order);
            }));
            $this->request(Story::sweep(...));
            $this->expect($moment === 'Called the gateway' ? 0 : 3, count($this->rows()));
        }
        $this->expectText('Check whether the money was returned', $this->notices());
        $this->press('refunds');
        $this->expect('', $this->notices());
    }

    protected function checkProblemsAreShown(): void
    {
        $this->request(fn () => Story::step('pay', self::order('card')));
        $this->crashBeforeTheFirstRow('Multibanco', 'on-hold');
        $this->sql('update {prefix}kabar_changes set created_at = created_at - 901');
        $this->sql('update {prefix}rows set created_at = created_at - interval 6 minute');
        $this->sql('update {prefix}kabar_emails set created_at = created_at - 360');
        $this->sql("update {prefix}rows set status = 'failed', error = '<b>Invalid' limit 1");
        foreach (['were not delivered', 'until Kabar reads them', 'check that WP-Cron runs'] as $text) {
            $this->expectText($text, $this->notices());
            $this->expectText($text, $this->health()['description']);
        }
        $this->expect('critical', $this->health()['status']);
        foreach (['rejected it. &lt;b&gt;Invalid', 'Waiting for Kabar', 'href="https://kabar.test/#'] as $text) {
            $this->expectText($text, $this->orderPage());
        }
    }

    protected function checkErasureNamesTheCommand(): void
    {
        $erasers = fn (): array => apply_filters('wp_privacy_personal_data_erasers', []);
        $erase = fn (): array => $erasers()['kabar-emails']['callback']("o'neil@example.com", 1);
        $message = html_entity_decode($this->request($erase)['messages'][0]);
        $this->expectText("kabar erase --address 'o'\\''neil@example.com'", $message);
    }

    protected function checkANoticeNamesADisabledEmail(): void
    {
        $this->request(fn () => update_option('woocommerce_customer_completed_order_settings', ['enabled' => 'no']));
        $title = $this->request(fn (): string => __('Completed order', 'woocommerce'));
        $this->expectText("<code>$title</code>", $this->notices());
        $this->press('disabled');
        $this->expect('', $this->notices());
    }

    protected function checkAnOlderTableGainsTheOutcomes(): void
    {
        $this->sql('alter table {prefix}rows drop column outcome');
        $this->request(fn () => Story::step('pay', self::order('card')));
        $this->expectText('Waiting for Kabar.', $this->orderPage());

        $this->page(fn () => do_action('admin_init'));
        $this->sql("update {prefix}rows set status = 'done',
            outcome = concat(elt(id, 'sent', 'failed', 'discarded', 'erased'), ' ', uuid())");
        $page = $this->orderPage();
        foreach (['Sent by Kabar.', 'it bounced', 'Discarded in Kabar', 'was erased', 'Kabar has it'] as $text) {
            $this->expectText($text, $page);
        }
    }
}
