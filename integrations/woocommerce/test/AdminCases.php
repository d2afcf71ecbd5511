<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use WP_REST_Request;

/** What wp-admin shows must be true. The cases write Kabar's columns themselves. */
final class AdminCases extends CaseSet
{
    protected function checkAMailServerThatIsDown(): void
    {
        $this->request(self::payTwice(...));
        $this->sql("update {prefix}rows set status = 'done'");
        $this->expect(['', []], [$this->notices(), $this->notes()]);

        $this->sql('update {prefix}rows set created_at = created_at - interval 10 minute');
        $this->sql('update {prefix}kabar_emails set created_at = created_at - 600');
        $this->expectTexts(['Customers are not getting', 'None is lost', "#{$this->orderId()}<"], $this->notices());
        $this->expectTexts(['Delayed since', 'customer0@example.com', 'store@example.com'], $this->orderPage());
        $this->expect('critical', $this->health()['status']);

        $this->sql("update {prefix}rows set outcome = concat('sent ', uuid())");
        $this->expect(['', 5], [$this->notices(), substr_count($this->orderPage(), 'Sent by Kabar.')]);
    }

    protected function checkARefusedAddressUntilItsResendIsSent(): void
    {
        $this->step('note');
        $this->sql("update {prefix}rows set status = 'done', outcome = concat('attention ', uuid(), ' REJECTED')");
        $this->expectTexts(['were not delivered', "#{$this->orderId()}<"], $this->notices());
        $this->expectNoText('notice-error', $this->notices());
        $advice = ['address may not exist', 'mailbox may be full', 'resend the email on the support page'];
        $this->expectTexts($advice, $this->orderPage());
        $this->expectText('customer0@example.com', $this->statusPage());
        $this->sql("update {prefix}rows set outcome = concat('sent ', uuid())");
        $this->expect('', $this->notices());
        $this->expectText('possibly to another address', $this->orderPage());

        $this->sql("update {prefix}rows set outcome = concat('failed ', uuid())");
        $this->request(Story::sweep(...));
        $this->expectText('were not delivered', $this->notices());
    }

    protected function checkOutcomesOutlastTheirRows(): void
    {
        $this->step('pay');
        $this->sql("update {prefix}rows set status = 'done',
            outcome = elt(id, 'sent id', 'failed id', 'attention id REJECTED', 'attention id OUTCOME_UNKNOWN')");
        $this->request(Story::sweep(...));
        // Other emails get their ids, as in a table that was created anew.
        $this->sql("update {prefix}rows set outcome = 'sent id', created_at = created_at + interval 8 day");
        $this->sql('delete from {prefix}rows where id > 2');
        $page = $this->orderPage();
        $this->expectTexts(['it bounced', 'server rejected it', 'may have been sent', 'outcome is unknown'], $page);
        $this->expect([1, 4], [substr_count($page, 'Sent by Kabar.'), substr_count($page, 'Hide from notices')]);
        $this->press('undelivered');
        $this->expect('', $this->notices());
    }

    protected function checkAButtonConfirmsOnlyTheOrdersOfItsNotice(): void
    {
        $pages = [];
        foreach (['card', 'reopened'] as $story) {
            $this->step('completed', $story);
            $this->sql("update {prefix}rows set status = 'failed'");
            $this->sql("update {prefix}kabar_changes set state = 'expired'");
            $pages[] = $this->notices();
        }
        $this->press('undelivered', $pages[0]);
        $this->press('expired', $pages[0]);
        preg_match_all('/>#(\d+)</', $this->notices(), $named);
        $this->expect(array_fill(0, 2, (string) $this->orderId('reopened')), $named[1]);
    }

    protected function checkAManualEmailIsNotCalledSent(): void
    {
        $this->page(function (): void {
            $order = self::order('card');
            $_POST['wc_order_action'] = 'send_order_details';
            \WC_Meta_Box_Order_Actions::save($order->get_id(), $order);
            rest_do_request(new WP_REST_Request('POST', "/wc/v3/orders/{$order->get_id()}/actions/send_order_details"));
        });
        $note = 'An email to the customer was requested. The box "Kabar" shows its delivery.';
        $this->expect([$note, $note], array_map(html_entity_decode(...), $this->notes()));
    }

    protected function checkWpMailSmtpBlocksOnlyWithDoNotSend(): void
    {
        $this->request(fn () => Installation::activate('wp-mail-smtp/wp_mail_smtp.php'));
        $set = fn (bool $on): mixed => $this->request(
            fn () => \WPMailSMTP\Options::init()->set(['general' => ['do_not_send' => $on]], false, false),
        );
        $this->expectBlocking('WP Mail SMTP', fn () => $set(true), fn () => $set(false));
    }

    protected function checkDisableEmailsBlocks(): void
    {
        $plugin = 'disable-emails/disable-emails.php';
        // It defines wp_mail, so it must be loaded before WordPress does.
        $on = fn (): bool => update_option('active_plugins', [$plugin, ...get_option('active_plugins')]);
        $off = fn () => deactivate_plugins($plugin);
        $this->expectBlocking('Disable Emails', fn () => $this->request($on), fn () => $this->page($off));
    }

    protected function checkFluentSmtpBlocksOnlyWhileSendingIsDisabled(): void
    {
        $this->request(fn () => Installation::activate('fluent-smtp/fluent-smtp.php'));
        $set = fn (string $on): mixed => $this->request(
            fn () => (new \FluentMail\App\Models\Settings())->updateMiscSettings(['simulate_emails' => $on]),
        );
        $this->expectBlocking('FluentSMTP', fn () => $set('yes'), fn () => $set('no'));
        $this->step('note', constants: ['FLUENTMAIL_SIMULATE_EMAILS' => true]);
        $this->expect(['customer_note'], $this->rows());
    }

    protected function checkACrashedOrderSaysThatItsEmailsFollow(): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $this->expectText('emails follow', $page = $this->orderPage());
        $this->expectNoText('No email is recorded', $page);
        $this->step('cancelled'); // the sweep now skips them
        $this->expectNoText('emails follow', $this->orderPage());
    }

    protected function checkNoticesAppearOnlyWhereSomeoneCanAct(): void
    {
        $this->step('note', 'reopened');
        $this->sql("update {prefix}rows set status = 'failed'");
        $this->request(self::erase(...));
        $this->expect('', $this->notices(fn () => set_current_screen('upload')));
        $this->expectText('notice-warning inline', $this->notices(function (): void {
            set_current_screen('woocommerce_page_wc-admin');
            $GLOBALS['plugin_page'] = 'wc-admin';
        }));
        $forManager = $this->notices(fn () => wp_get_current_user()->set_role('shop_manager'));
        $this->expectText('were not delivered', $forManager);
        $this->expectNoText('kabar erase', $forManager);
    }

    protected function checkTheExportAndThePrivacyText(): void
    {
        $this->step('pay');
        $this->step('note', 'reopened');
        $exporters = fn (): array => apply_filters('wp_privacy_personal_data_exporters', []);
        $export = $this->request(fn (): array => $exporters()['kabar-emails']['callback']('Customer0@example.com', 1));
        $recipients = array_map(fn (array $item): string => $item['data'][2]['value'], $export['data']);
        $this->expect([array_fill(0, 2, 'customer0@example.com'), true], [$recipients, $export['done']]);
        $this->expectText('Our delivery service', $this->page(function (): void {
            add_filter('wp_doing_ajax', '__return_true'); // otherwise other plugins redirect to their setup
            do_action('admin_init');
            echo json_encode(\WP_Privacy_Policy_Content::get_suggested_policy_text());
        }));
    }

    protected function checkUninstallingLosesNoEmail(): void
    {
        $this->step('note');
        $this->crashAfterTheFirstRow('card', 'pay');
        $this->uninstall();
        $this->expect([null], $this->sql('select recipient from {prefix}kabar_emails'));
        $this->request(fn () => Installation::activate(Installation::PLUGIN));
        $this->request(Story::sweep(...));
        $this->uninstall();
        $this->expect(1 + count(self::PAID), count($this->keys()));
        $this->expect([], $this->sql("show tables like '{prefix}kabar%'"));
        $this->expect([], $this->sql("select option_name from {prefix}options
            where option_name like 'kabar%' or option_value like '%kabar_emails_sweep%'"));
    }

    protected function checkTheTranslationTemplateHasEveryText(): void
    {
        $folder = dirname(__DIR__) . '/kabar-emails';
        $code = implode(array_map(file_get_contents(...), glob("$folder/*.php")));
        preg_match_all('/(?:__|\b_n)\(([\'"])(.+?)\1, \'/', $code, $used);
        preg_match_all('/^msgid "(.+)"$/m', file_get_contents("$folder/languages/kabar-emails.pot"), $listed);
        $listed = array_map(stripslashes(...), $listed[1]);
        $this->expect([[], []], [array_diff($used[2], $listed), array_diff($listed, $used[2])]);
    }

    protected function checkPreWpMailIsNamedAndNeverRun(): void
    {
        $this->expect(0, $this->request(function (): int {
            add_filter('pre_wp_mail', '__return_false');
            Story::step('pay', self::order('card'));
            return did_filter('pre_wp_mail') + did_action('phpmailer_init');
        }));
        $this->expect(self::PAID, $this->rows());
        $this->expectText('for Kabar: Dokan<', $this->statusPage(fn (): bool => add_filter('pre_wp_mail', 'dokan')));
    }

    protected function checkErasureDeletesWhatWaits(): void
    {
        $this->step('pay');
        $this->sql('delete from {prefix}kabar_emails where outbox_id = 1'); // as after a crash
        $this->step('refund-item', constants: self::DEFERRED);
        $this->crashBeforeTheFirstRow('card', 'completed');
        $this->step('note', 'reopened');
        $this->sql("insert into {prefix}rows (type, payload) values ('email', 'no JSON')");
        $this->page(function (): void {
            update_option('woocommerce_erasure_request_removes_order_data', 'yes');
            foreach (apply_filters('wp_privacy_personal_data_erasers', []) as $eraser) {
                $eraser['callback']('Customer0@example.com', 1);
            }
        });
        $this->runQueue();
        $this->request(Story::sweep(...));
        $this->expect([null, 'customer_note'], $this->rows());
        $recipients = 'select recipient from {prefix}kabar_emails where recipient is not null';
        $this->expect(['customer7@example.com'], $this->sql($recipients));
        $this->expect(4, substr_count($this->orderPage(), 'data was erased'));
        $this->expectText("kabar erase --address 'Customer0@example.com'", html_entity_decode($this->notices()));
        $this->press('erased');
        $this->expect('', $this->notices());

        $this->request(fn (): bool => self::order('reopened')->delete(true));
        $this->expect([], $this->sql($recipients));
    }

    protected function checkErasureStopsAJobThatWaitsForTheLock(): void
    {
        $this->step('pay', constants: self::DEFERRED);
        $this->runQueue(function (): void {
            add_filter('query', $erase = function (string $sql) use (&$erase): string {
                str_contains($sql, "get_lock('kabar-") && remove_filter('query', $erase) && self::erase();
                return $sql;
            });
        });
        $this->request(Story::sweep(...));
        $this->expect([], $this->rows());
    }

    protected function checkErasureLeavesNoAddressOnAConfirmedCopy(): void
    {
        $this->request(fn (): bool => add_option('wpstg_is_staging_site', 'true'));
        $this->press('copy');
        $this->request(self::erase(...));
        $this->expect([], $this->sql("select option_name from {prefix}options where option_value like '%customer0@%'"));
    }

    protected function checkWooCommercesTestEmailHasNoReferenceAndIsNotCalledSent(): void
    {
        $this->expectText('was requested', $this->page(function (): void {
            $request = new WP_REST_Request('POST', '/wc-admin-email/settings/email/send-preview');
            $request->set_query_params([
                'type' => 'WC_Email_Customer_Completed_Order',
                'email' => 'staff@example.com',
                'nonce' => wp_create_nonce('email-preview-nonce'),
            ]);
            echo rest_do_request($request)->get_data()['message'];
        }));
        $row = json_decode($this->sql('select payload from {prefix}rows')[0], true);
        $this->expect([], array_intersect(['reference', 'customerEmail'], array_keys($row)));
    }

    protected function checkTheStatusPage(): void
    {
        $page = $this->statusPage();
        $this->expectTexts(['grant select', 'EMAIL_ALLOWED_SENDERS=shop@example.com', 'SMTP_ENVELOPE_ONLY'], $page);
        $this->expectTexts(['secrets/shop.sql', 'ORDERS_SHOP_OUTBOX_URL=jdbc:mysql:', 'kabar@localhost'], $page);
        $this->expect(0, preg_match('/identified by (?!NEW_PASSWORD)|PASSWORD=/', $page));
        $this->press('support', $page, 'https://support.test/#1');
        $this->expectText("href=\"https://support.test/#{$this->orderId()}\"", $this->orderPage());
    }

    private static function erase(): void
    {
        apply_filters('wp_privacy_personal_data_erasers', [])['kabar-emails']['callback']('customer0@example.com', 1);
    }

    private function expectBlocking(string $name, callable $block, callable $allow): void
    {
        $this->crashBeforeTheFirstRow('card', 'pay');
        $block();
        $this->request(Story::sweep(...));
        $this->expectTexts(['were dropped', "#{$this->orderId()}<"], $this->notices());
        $this->step('note');
        $this->expectText("<code>$name</code>", $this->notices());
        $this->expect('killed', $this->request(function (): void {
            Request::dieAtWrite(1, "kabar_changes set state = 'stored', pending");
            Story::step('completed', self::order('card'));
        }));
        $allow();
        $this->request(Story::sweep(...));
        $this->expect([[], [], []], [$this->rows(), $this->mailbox(), $this->notes()]);
        $this->expect(5 + 1 + 2, substr_count($this->orderPage(), "Not sent: $name"));
        $this->press('dropped');
        $this->step('note');
        $this->expect([['customer_note'], ''], [$this->rows(), $this->notices()]);
    }
}
