<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use ReflectionMethod;
use WC_Background_Emailer as Emailer;
use WC_Email;
use WC_Order;

/** Tries what the stories leave out, and crashes at chosen moments. Kabar does not read these rows. */
final class Cases
{
    private const PAID = [
        'customer_paid_for_order', 'customer_processing_order', 'dokan_vendor_new_order', 'new_order', 'new_order',
    ];

    private string $sender = '';
    private bool $passed = true;

    public function __construct(private readonly Installation $site)
    {
    }

    public function run(): bool
    {
        $cases = preg_grep('/^check/', get_class_methods($this));
        foreach ($cases as $case) {
            $this->sender = 'case' . bin2hex(random_bytes(6));
            $this->site->restoreTables(true);
            $this->sql('create table {prefix}rows like kabar_outbox');
            $this->$case();
        }
        printf("%s cases: %d %s\n", $this->site->storage, count($cases), $this->passed ? 'passed' : 'with failures');
        return $this->passed;
    }

    private function checkOtherEmailsStayWithWordPress(): void
    {
        $this->request(function (): void {
            Story::step('pay', self::order('card'));
            WC()->mailer()->emails['WC_Email_Customer_Reset_Password']->trigger('vendor1', 'key');
        });
        $this->expect(self::PAID, $this->rows());
        $this->expect(['vendor1@example.com' => ''], array_column($this->mailbox(), 'text', 'to'));
        $this->expect('good', $this->health()['status']);
    }

    private function checkWordPressSendsALargeEmailOnce(): void
    {
        $this->request(function (): void {
            $file = wp_upload_bits('large.txt', null, str_repeat('x', 5_242_881))['file'];
            $attach = fn (array $files, string $id): array => $id === 'customer_processing_order' ? [$file] : $files;
            add_filter('woocommerce_email_attachments', $attach, 200, 2);
            self::payTwice();
            unlink($file);
        });
        $this->expect(array_values(array_diff(self::PAID, ['customer_processing_order'])), $this->rows());
        $this->expect([true], array_map(fn (array $email): bool => $email['text'] && $email['html'], $this->mailbox()));
        $this->expectText('more than 5 MiB of files', $this->orderPage());
        $this->expectText('were sent without Kabar', $this->notices());
        $this->press('wordpress');
        $this->expect('', $this->notices());
    }

    private function checkWordPressSendsWithoutTheTables(): void
    {
        $this->sql('drop table {prefix}rows');
        $this->request(self::payTwice(...));
        $this->expect(count(self::PAID), count($this->mailbox()));
        $this->expectText('If a table is missing', $this->notices());

        $this->sql('drop table {prefix}kabar_emails, {prefix}kabar_changes');
        $this->request(fn () => Story::step('refund-manually', self::order('card')));
        $this->expect(count(self::PAID) + 3, count($this->mailbox())); // with Cc and Bcc
    }

    private function checkFiltersAndImages(): void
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
        $this->expect(['References' => '<1@shop.test>'], (array) $rows[0]->message->headers);
        $this->expect('logo', $rows[0]->attachments[0]->contentId);
        $this->expect(2, count($this->mailbox())); // the second note, whose image is unknown
    }

    private function checkACopyHandsNothingOver(): void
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
        $this->expect(self::PAID, $this->rows());
    }

    private function checkACopyFromBeforeTheActivationHandsNothingOver(): void
    {
        $staging = ['WP_ENVIRONMENT_TYPE' => 'staging'];
        $this->sql("delete from {prefix}options where option_name = 'kabar_emails_site'");
        $this->request(fn () => Story::step('note', self::order('card')), $staging);
        $this->expect([[], 1], [$this->rows(), count($this->mailbox())]);

        $this->request(fn () => add_option('wpstg_is_staging_site', 'true') && delete_option('kabar_emails_site'));
        $this->request(fn () => Story::step('note', self::order('card')));
        $this->expect([[], 2], [$this->rows(), count($this->mailbox())]);

        $this->expectText('treated as a copy', $this->notices());
        $this->press('copy');
        $this->request(fn () => Story::step('note', self::order('card')));
        $this->expect(['customer_note'], $this->rows());
    }

    private function checkAnAddressThatFollowsTheRequestIsNoCopy(): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $this->request(Story::sweep(...), ['WP_HOME' => 'https://localhost']);
        $this->expect(self::PAID, $this->rows());
    }

    private function checkDeferredEmails(): void
    {
        $deferred = ['DEFER_EMAILS' => true];
        $runQueue = fn () => (new ReflectionMethod(Emailer::class, 'handle'))->invoke(new Emailer());
        $unfinished = "select count(*) from {prefix}kabar_changes where state <> 'done'";
        $this->request(self::payTwice(...), $deferred);
        $this->expect([[], ['2']], [$this->rows(), $this->sql($unfinished)]);
        $this->request($runQueue, $deferred);
        $this->expect([self::PAID, ['0']], [$this->rows(), $this->sql($unfinished)]);

        $this->sql('delete from {prefix}rows');
        $this->request(fn () => Story::step('refund-item', self::order('card')), $deferred);
        $this->request(Story::sweep(...), $deferred);
        $this->expect(array_fill(0, 3, 'customer_partially_refunded_order'), $this->rows());
        $this->request($runQueue, $deferred);
        $this->expect([3, ['0']], [count($this->rows()), $this->sql($unfinished)]);
    }

    private function checkAnOvertakenRequestRepeatsNothing(): void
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

    private function checkARequestAfterACrashLosesNoInvoice(): void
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
        $this->expect(['1'], $this->sql("select count(*) from {prefix}rows where payload like '%application/pdf%'"));
    }

    private function checkAChangeThatWasNotStoredIsNotMailed(): void
    {
        $this->expect('killed', $this->request(function (): void {
            $order = self::order('card');
            Request::dieAtWrite(1, "'wc-completed'");
            $order->update_status('completed');
        }));
        $this->request(Story::sweep(...));
        $this->expect([], $this->rows());
    }

    private function checkANewOrderWithAStatus(): void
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

    private function checkTheSweepSendsNoSuppressedEmail(): void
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

    private function checkTheSweepSendsNoEmailWhoseRecipientOrMailerWasRemoved(): void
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

    private function checkTheSweepSendsNoDeferredEmailThatIsVetoed(): void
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

    private function checkAStatusThatIsReplacedDuringTheSaveIsNotMailed(): void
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

    private function checkTheSweepSendsNoOutdatedStatusToTheCustomer(): void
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

    private function checkTheSweepSkipsATrashedOrder(): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $this->request(fn (): bool => self::order('card')->delete());
        $this->request(Story::sweep(...));
        $this->expect([[], ['done']], [$this->rows(), $this->sql('select distinct state from {prefix}kabar_changes')]);
    }

    private function checkAnOldRecordGetsANoticeAndNoEmail(): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $this->sql('update {prefix}kabar_changes set created_at = created_at - 8 * 86400');
        $this->request(Story::sweep(...));
        $this->expect([], $this->rows());
        $this->expectText('more than 7 days ago', $this->notices());
        $this->press('expired');
        $this->expect('', $this->notices());
    }

    private function checkARefundIsMailedOnlyIfConfirmed(): void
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

    private function checkProblemsAreShown(): void
    {
        $this->request(fn () => Story::step('pay', self::order('card')));
        $this->crashBeforeTheFirstRow('Multibanco', 'on-hold');
        $this->sql('update {prefix}kabar_changes set created_at = created_at - 901');
        $this->sql('update {prefix}rows set created_at = created_at - interval 6 minute');
        $this->sql("update {prefix}rows set status = 'failed', error = '<b>Invalid' limit 1");
        foreach (['has rejected: 1.', 'more than 5 minutes for Kabar: 4.', 'Check that WP-Cron runs'] as $text) {
            $this->expectText($text, $this->notices());
            $this->expectText($text, $this->health()['description']);
        }
        $this->expect('critical', $this->health()['status']);
        foreach (['Rejected by Kabar: &lt;b&gt;Invalid', 'Waiting for Kabar', 'href="https://kabar.test/#'] as $text) {
            $this->expectText($text, $this->orderPage());
        }
    }

    private function checkErasureNamesTheCommand(): void
    {
        $erasers = fn (): array => apply_filters('wp_privacy_personal_data_erasers', []);
        $erase = fn (): array => $erasers()['kabar-emails']['callback']("o'neil@example.com", 1);
        $message = html_entity_decode($this->request($erase)['messages'][0]);
        $this->expectText("kabar erase --address 'o'\\''neil@example.com'", $message);
    }

    private function checkTheUpgrade(): void
    {
        $this->request(function (): void {
            class_alias(self::class, 'Kabar\Plugin'); // the class of the plugin of 0.4.0
            Story::step('pay', self::order('card'));
            update_option('woocommerce_customer_completed_order_settings', ['enabled' => 'no']);
        });
        $this->expect([[], count(self::PAID)], [$this->rows(), count($this->mailbox())]);
        $this->expectText('Emails: Completed order.', $this->notices());
        $this->press('disabled');
        $this->expect('', $this->notices());
    }

    private function checkAnOlderTableGainsTheOutcomes(): void
    {
        $this->sql('alter table {prefix}rows drop column outcome');
        $this->request(fn () => Story::step('pay', self::order('card')));
        $this->expectText('Waiting for Kabar.', $this->orderPage());

        $this->page(fn () => do_action('admin_init'));
        $this->sql("update {prefix}rows set status = 'done',
            outcome = concat(elt(id, 'sent', 'failed', 'discarded', 'erased'), ' ', uuid())");
        $page = $this->orderPage();
        foreach (['Sent by Kabar.', 'it bounced', 'Discarded in Kabar', 'was erased', 'Handed to Kabar.'] as $text) {
            $this->expectText($text, $page);
        }
    }

    private static function order(string $story): WC_Order
    {
        return wc_get_order(array_search($story, get_option('check_orders'), true));
    }

    /** The second payment has loaded the order before the first one saves it. */
    private static function payTwice(): void
    {
        $id = self::order('card')->get_id();
        foreach ([new WC_Order($id), new WC_Order($id)] as $order) {
            Request::run(fn () => Story::step('pay', $order));
        }
    }

    private function crashBeforeTheFirstRow(string $story, string $step): void
    {
        $this->expect('killed', $this->request(function () use ($story, $step): void {
            Request::dieAtWrite(1, 'insert into \w+rows');
            Story::step($step, self::order($story));
        }));
    }

    /** Kills PHP before any action of a change has run, and then sweeps. */
    private function crashOnceStored(string $story, string $step, int $change): void
    {
        $this->sql('delete from {prefix}rows');
        $this->expect('killed', $this->request(function () use ($story, $step, $change): void {
            Request::dieAtWrite($change, "kabar_changes set state = 'stored', pending");
            Story::step($step, self::order($story));
        }));
        $this->request(Story::sweep(...));
    }

    /** @param array<string, mixed> $constants */
    private function request(callable $work, array $constants = []): mixed
    {
        return $this->site->request(function () use ($work): mixed {
            $table = "{$GLOBALS['wpdb']->prefix}rows";
            add_filter('query', fn (string $sql): string => str_replace(' kabar_outbox ', " $table ", $sql), 1);
            add_filter('woocommerce_email_from_name', fn (): string => $this->sender);
            return $work();
        }, $constants);
    }

    /** @return list<string> the first column */
    private function sql(string $sql): array
    {
        return $this->site->database(fn (\wpdb $db): array => $db->get_col(str_replace('{prefix}', $db->prefix, $sql)));
    }

    /** @return list<string> the sorted email ids */
    private function rows(): array
    {
        return $this->sql("select substr(json_value(payload, '$.kind'), 4) from {prefix}rows order by 1");
    }

    /** @return list<array<string, mixed>> what WordPress has sent */
    private function mailbox(): array
    {
        return $this->site->mailpit->mailbox($this->sender);
    }

    private function notices(): string
    {
        $all = $this->page(fn () => do_action('admin_notices'));
        return implode(preg_match_all('~Kabar Emails:.*?</div>~s', $all, $notices) ? $notices[0] : []);
    }

    private function orderPage(): string
    {
        return $this->page(function (): void {
            set_current_screen(wc_get_page_screen_id('shop-order'));
            $order = self::order('card');
            $shown = $this->site->storage === 'hpos' ? $order : get_post($order->get_id());
            do_action('add_meta_boxes', get_current_screen()->id, $shown);
            $GLOBALS['wp_meta_boxes'][get_current_screen()->id]['side']['default']['kabar-emails']['callback']($shown);
        }, ['KABAR_SUPPORT_URL' => 'https://kabar.test']);
    }

    /** @return array<string, mixed> */
    private function health(): array
    {
        $tests = fn (): array => apply_filters('site_status_tests', []);
        return $this->request(fn (): array => $tests()['direct']['kabar_emails']['test']());
    }

    /** Follows the link of a notice's button. */
    private function press(string $problem): void
    {
        if (!preg_match("/href=\"([^\"]*problem=$problem&[^\"]*)/", $this->notices(), $link)) {
            $this->expect("a button for $problem", 'none');
            return;
        }
        $this->page(function () use ($link): void {
            parse_str(parse_url(html_entity_decode($link[1]), PHP_URL_QUERY), $_GET);
            $_REQUEST = $_GET;
            add_filter('wp_redirect', fn (): never => exit);
            do_action("admin_post_{$_GET['action']}");
        });
    }

    /** @param array<string, mixed> $constants */
    private function page(callable $show, array $constants = []): string
    {
        return (string) $this->request(function () use ($show): string {
            require_once ABSPATH . 'wp-admin/includes/admin.php';
            wp_set_current_user(1);
            set_current_screen('dashboard');
            ob_start();
            $show();
            return ob_get_clean();
        }, $constants + ['WP_ADMIN' => true]);
    }

    private function expectText(string $part, string $text): void
    {
        $this->expect($part, str_contains($text, $part) ? $part : $text);
    }

    private function expect(mixed $expected, mixed $actual): void
    {
        if ($expected !== $actual) {
            $case = current(preg_grep('/^check/', array_column(debug_backtrace(), 'function')));
            printf("  %s: expected %s, but got %s\n", $case, json_encode($expected), json_encode($actual));
            $this->passed = false;
        }
    }
}
