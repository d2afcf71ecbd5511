<?php

declare(strict_types=1);

namespace KabarEmails;

defined('ABSPATH') || exit;

/** Shows the problems in Site Health and on the pages where the shop is run, to those who can act on them. */
final class Notices
{
    public function __construct(private readonly Site $site, private readonly Problems $problems)
    {
    }

    public function register(): void
    {
        add_action('admin_notices', fn () => $this->isShopPage() && $this->show());
        // WooCommerce > Home hides what is printed from the priority -9999 on, and every notice that is not inline.
        add_action('admin_notices', fn () => $this->isHome() && $this->show('inline'), -10000);
        add_filter('site_status_tests', function (array $tests): array {
            $tests['direct']['kabar_emails'] = ['label' => 'Kabar', 'test' => $this->siteHealth(...)];
            return $tests;
        });
    }

    private function isShopPage(): bool
    {
        $screens = ['dashboard', 'plugins', 'erase-personal-data', 'edit-shop_order', 'shop_order'];
        return in_array(get_current_screen()?->id, $screens, true)
            || in_array($GLOBALS['plugin_page'] ?? '', [StatusPage::SLUG, 'wc-orders', 'wc-settings'], true);
    }

    private function isHome(): bool
    {
        // phpcs:ignore WordPress.Security -- it only compares the page's address
        return ($GLOBALS['plugin_page'] ?? '') === 'wc-admin' && ($_GET['path'] ?? '/') === '/';
    }

    private function show(string $class = ''): void
    {
        $link = ($GLOBALS['plugin_page'] ?? '') === StatusPage::SLUG ? '' : $this->link();
        $problems = current_user_can('manage_woocommerce') ? $this->problems->all() : [];
        foreach (array_filter($problems, fn (Problem $problem): bool => $problem->concernsUser()) as $problem) {
            $classes = trim(($problem->isOutage() ? 'notice-error' : 'notice-warning') . " $class");
            printf('<div class="notice %s">%s</div>', esc_attr($classes), wp_kses_post($problem->html($link)));
        }
    }

    /** @return array<string, mixed> */
    private function siteHealth(): array
    {
        $problems = $this->problems->all();
        $isCritical = array_filter($problems, fn (Problem $problem): bool => $problem->isOutage());
        return [
            'test' => 'kabar_emails',
            'label' => match (true) {
                (bool) $problems => esc_html__('Order emails need attention', 'kabar-emails'),
                $this->site->usesKabar() => esc_html__('Order emails are handed to Kabar', 'kabar-emails'),
                default => esc_html__('This copy of the shop hands nothing to Kabar', 'kabar-emails'),
            },
            'status' => $isCritical ? 'critical' : ($problems ? 'recommended' : 'good'),
            'badge' => ['label' => 'Kabar', 'color' => 'blue'],
            'description' => implode(array_map(fn (Problem $problem): string => $problem->html(), $problems))
                ?: '<p>' . esc_html__('No email needs attention.', 'kabar-emails') . '</p>',
            'actions' => $this->link(),
        ];
    }

    private function link(): string
    {
        return Links::to(StatusPage::url(), __('Open the status page', 'kabar-emails'), 'button button-small');
    }
}
