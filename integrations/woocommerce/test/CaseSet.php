<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use Throwable;
use WC_Order;

/** Runs each of its methods check… in a fresh shop. */
abstract class CaseSet
{
    protected const PAID = [
        'customer_paid_for_order', 'customer_processing_order', 'dokan_vendor_new_order', 'new_order', 'new_order',
    ];

    protected const DEFERRED = ['DEFER_EMAILS' => true];

    /** Kabar does not read this table. */
    protected const OUTBOX = '{prefix}rows';

    protected string $sender = '';
    private string $case = '';

    /** @var array<string, true> by case */
    private array $failed = [];

    public function __construct(protected readonly Installation $site)
    {
    }

    public function run(): bool
    {
        $cases = preg_grep('/^check.*(' . getenv('CASES') . ')/', get_class_methods($this));
        foreach ($cases as $this->case) {
            $this->sender = 'case' . bin2hex(random_bytes(6));
            $this->site->restoreTables(true);
            $this->sql('create table {prefix}rows like kabar_outbox');
            try {
                $this->{$this->case}();
            } catch (Throwable $failure) {
                $this->expect('no exception', $failure->getMessage());
            }
        }
        [$name, $total] = [substr(strrchr(static::class, '\\'), 1), count($cases)];
        printf("%s %s: %d of %d passed\n", $this->site->storage, $name, $total - count($this->failed), $total);
        return !$this->failed;
    }

    /** Runs WooCommerce's jobs for deferred emails. */
    protected function runQueue(?callable $before = null): void
    {
        $this->request(function () use ($before): void {
            $before && $before();
            $jobs = ['group' => 'woocommerce-emails', 'status' => 'pending', 'per_page' => -1];
            array_map(\ActionScheduler::runner()->process_action(...), as_get_scheduled_actions($jobs, 'ids'));
        }, self::DEFERRED);
    }

    /** @param array<string, mixed> $constants */
    protected function step(string $step, string $story = 'card', array $constants = []): void
    {
        $this->request(fn () => Story::step($step, self::order($story)), $constants);
    }

    protected static function order(string $story): WC_Order
    {
        return wc_get_order(array_search($story, get_option('check_orders'), true));
    }

    /** The second payment has loaded the order before the first one saves it. */
    protected static function payTwice(): void
    {
        $id = self::order('card')->get_id();
        foreach ([new WC_Order($id), new WC_Order($id)] as $order) {
            Request::run(fn () => Story::step('pay', $order));
        }
    }

    protected function crashBeforeTheFirstRow(string $story, string $step): void
    {
        $this->expect('killed', $this->request(function () use ($story, $step): void {
            Request::dieAtWrite(1, 'insert into \w+rows');
            Story::step($step, self::order($story));
        }));
    }

    /** Leaves a row without a record. */
    protected function crashAfterTheFirstRow(string $story, string $step): void
    {
        $this->expect('killed', $this->request(function () use ($story, $step): void {
            Request::dieAtWrite(1, 'insert ignore into \w+kabar_emails');
            Story::step($step, self::order($story));
        }));
    }

    /** Kills PHP before any action of a change has run, and then sweeps. */
    protected function crashOnceStored(string $story, string $step, int $change): void
    {
        $this->sql('delete from {prefix}rows');
        $this->expect('killed', $this->request(function () use ($story, $step, $change): void {
            Request::dieAtWrite($change, "kabar_changes set state = 'stored', pending");
            Story::step($step, self::order($story));
        }));
        $this->request(Story::sweep(...));
    }

    /** @param array<string, mixed> $constants */
    protected function request(callable $work, array $constants = []): mixed
    {
        return $this->site->request(function () use ($work): mixed {
            $table = str_replace('{prefix}', $GLOBALS['wpdb']->base_prefix, static::OUTBOX);
            add_filter('query', fn (string $sql): string => str_replace(' kabar_outbox ', " $table ", $sql), 1);
            add_filter('woocommerce_email_from_name', fn (): string => $this->sender);
            return $work();
        }, $constants);
    }

    protected function uninstall(): void
    {
        $this->page(fn () => deactivate_plugins(Installation::PLUGIN));
        $this->page(fn () => uninstall_plugin(Installation::PLUGIN));
    }

    /** @return list<string> the first column */
    protected function sql(string $sql): array
    {
        return $this->site->database(fn (\wpdb $db): array => $db->get_col(str_replace('{prefix}', $db->prefix, $sql)));
    }

    /** @return list<string> the sorted email ids */
    protected function rows(): array
    {
        return $this->sql("select substr(json_value(payload, '$.kind'), 4) from {prefix}rows order by 1");
    }

    /** @return list<array<string, mixed>> what has arrived */
    protected function mailbox(): array
    {
        return $this->site->mailpit->mailbox($this->sender);
    }

    /** @return list<string> Kabar's keys */
    protected function keys(): array
    {
        return $this->sql("select distinct json_value(payload, '$.key') from {prefix}rows order by 1");
    }

    /** @return list<string> the order's notes about emails */
    protected function notes(): array
    {
        return $this->sql("select comment_content from {prefix}comments join {prefix}commentmeta using (comment_id)
            where meta_value = 'email_notification' and comment_post_id = {$this->orderId()}");
    }

    protected function orderId(string $story = 'card'): int
    {
        $orders = $this->sql("select option_value from {prefix}options where option_name = 'check_orders'");
        return array_search($story, unserialize($orders[0]), true);
    }

    protected function statusPage(?callable $before = null): string
    {
        return $this->page(function () use ($before): void {
            $before && $before();
            $GLOBALS['menu'] = $GLOBALS['submenu'] = [];
            do_action('admin_menu', '');
            $page = get_plugin_page_hookname('kabar-emails', 'woocommerce');
            do_action("load-$page");
            do_action($page);
        });
    }

    protected function notices(?callable $before = null): string
    {
        $all = $this->page(function () use ($before): void {
            $before && $before();
            do_action('admin_notices');
        });
        preg_match_all('~<div[^>]*><p><strong>Kabar Emails:.*?</div>~s', $all, $notices);
        return implode($notices[0]);
    }

    protected function orderPage(): string
    {
        return $this->page(function (): void {
            set_current_screen(wc_get_page_screen_id('shop-order'));
            $order = self::order('card');
            $shown = $this->site->storage === 'hpos' ? $order : get_post($order->get_id());
            do_action('add_meta_boxes', get_current_screen()->id, $shown);
            $GLOBALS['wp_meta_boxes'][get_current_screen()->id]['side']['high']['kabar-emails']['callback']($shown);
        }, ['KABAR_SUPPORT_URL' => 'https://kabar.test']);
    }

    /** @return array<string, mixed> */
    protected function health(): array
    {
        $tests = fn (): array => apply_filters('site_status_tests', []);
        return $this->request(fn (): array => $tests()['direct']['kabar_emails']['test']());
    }

    /** Follows a button's link or submits a form, by default in a notice. */
    protected function press(string $command, ?string $page = null, ?string $input = null): void
    {
        if (!preg_match("/=\"([^\"]*command=$command&[^\"]*)/", $page ?? $this->notices(), $link)) {
            $this->expect("a button for $command", 'none');
            return;
        }
        $this->page(function () use ($link, $input): void {
            parse_str(parse_url(html_entity_decode($link[1]), PHP_URL_QUERY), $_GET);
            $_REQUEST = $_GET + ['item' => $input];
            add_filter('wp_redirect', fn (): never => exit);
            do_action("admin_post_{$_GET['action']}");
        });
    }

    /** @param array<string, mixed> $constants */
    protected function page(callable $show, array $constants = []): string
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

    /** @param list<string> $parts */
    protected function expectTexts(array $parts, string $text): void
    {
        array_map(fn (string $part) => $this->expectText($part, $text), $parts);
    }

    protected function expectNoText(string $part, string $text): void
    {
        $this->expect("no $part", str_contains($text, $part) ? $text : "no $part");
    }

    protected function expectText(string $part, string $text): void
    {
        $this->expect($part, str_contains($text, $part) ? $part : $text);
    }

    protected function expect(mixed $expected, mixed $actual): void
    {
        if ($expected !== $actual) {
            printf("  %s: expected %s, but got %s\n", $this->case, json_encode($expected), json_encode($actual));
            $this->failed[$this->case] = true;
        }
    }
}
