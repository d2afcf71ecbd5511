<?php

declare(strict_types=1);

namespace KabarEmails\Test;

/** Turns the shop into the main site of a network, and adds a second shop. */
final class NetworkCases extends CaseSet
{
    private const NETWORK = ['MULTISITE' => true, 'SUBDOMAIN_INSTALL' => true];

    private string $host = 'shop.test';

    protected function checkReferencesTellTheSitesApart(): void
    {
        $this->createNetwork();
        [$new, $mailed, $crashed] = $this->request(fn (): array => array_map(function (): int {
            $order = wc_create_order();
            $order->set_billing_email('second@example.com');
            return $order->save();
        }, range(1, 3)));
        $this->request(function () use ($mailed, $crashed): void {
            Story::step('note', wc_get_order($mailed));
            update_option('kabar_emails_site', ['schema' => 2] + get_option('kabar_emails_site'));
            add_filter('option_kabar_emails_site', fn (array $site): array => ['schema' => PHP_INT_MAX] + $site);
            Request::dieAtWrite(1, 'insert ignore into \w+kabar_emails');
            Story::step('completed', wc_get_order($crashed));
        });
        $this->sql('drop table {prefix}2_kabar_choices'); // the site is now as version 2.1 would have left it
        $this->sql('delete from {prefix}rows');

        $this->request(function () use ($new, $mailed): void {
            array_map(fn (int $id) => Story::step('note', wc_get_order($id)), [$new, $new, $mailed]);
            Story::sweep();
        });
        $this->host = 'shop.test';
        $this->step('note');
        $this->expect(
            ["site2-$new", "site2-$new", "$mailed", "$crashed", "$crashed", "{$this->orderId()}"],
            $this->sql("select json_value(payload, '$.reference') from {prefix}rows order by id"),
        );
    }

    protected function checkOnlyTheNetworksAdministratorSeesTheStatementsAndUninstallsEverySite(): void
    {
        $this->createNetwork();
        $this->expectTexts(['grant select', 'jdbc:'], $this->statusPage());
        $page = $this->statusPage(fn () => wp_set_current_user(username_exists('vendor1'))->set_role('administrator'));
        $this->expectText('Send a test email', $page);
        $this->expect(0, preg_match('/grant select|jdbc:/', $page));

        $this->page(fn () => deactivate_plugins(Installation::PLUGIN));
        $this->host = 'shop.test';
        $this->step('note');
        $this->uninstall();
        $this->expect([['customer_note'], []], [$this->rows(), $this->sql("show tables like '{prefix}%kabar%'")]);
        $this->expect([], $this->sql("select option_name from {prefix}2_options where option_name like 'kabar%'"));
    }

    /** @param array<string, mixed> $constants */
    protected function request(callable $work, array $constants = []): mixed
    {
        $_SERVER['HTTP_HOST'] = $this->host;
        try {
            return parent::request($work, $constants + self::NETWORK);
        } finally {
            unset($_SERVER['HTTP_HOST']);
        }
    }

    /** Later requests go to the second site. */
    private function createNetwork(): void
    {
        $this->site->request(function (): void {
            require_once ABSPATH . 'wp-admin/includes/upgrade.php';
            foreach ($GLOBALS['wpdb']->tables('ms_global') as $name => $table) {
                $GLOBALS['wpdb']->$name = $table;
            }
            install_network();
            populate_network(1, 'shop.test', 'staff@example.com', 'Shops', '/', true);
        }, ['WP_INSTALLING' => true]);
        $this->host = 'shop.test';
        $second = ['domain' => 'two.shop.test', 'user_id' => 1];
        $this->request(fn () => wp_insert_site($second), ['WP_INSTALLING' => true]);
        $this->host = 'two.shop.test';
        $this->request(fn () => Installation::activate('woocommerce/woocommerce.php'));
        $this->request(function (): void {
            Installation::activate(Installation::PLUGIN);
            Installation::skipTest();
        });
    }
}
