<?php

declare(strict_types=1);

namespace KabarEmails;

defined('ABSPATH') || exit;

/** Shows the problems on every admin page and in Site Health. */
final class Notices
{
    public function __construct(private readonly Site $site, private readonly Problems $problems)
    {
    }

    public function register(): void
    {
        add_action('admin_notices', $this->show(...));
        add_filter('site_status_tests', function (array $tests): array {
            $tests['direct']['kabar_emails'] = ['label' => 'Kabar', 'test' => $this->siteHealth(...)];
            return $tests;
        });
    }

    private function show(): void
    {
        $link = ($GLOBALS['plugin_page'] ?? '') === StatusPage::SLUG ? '' : $this->link();
        foreach (current_user_can('manage_woocommerce') ? $this->problems->all() : [] as $problem) {
            $level = $problem->isCritical() ? 'error' : 'warning';
            printf('<div class="notice notice-%s">%s</div>', esc_attr($level), wp_kses_post($problem->html($link)));
        }
    }

    /** @return array<string, mixed> */
    private function siteHealth(): array
    {
        $problems = $this->problems->all();
        $isCritical = array_filter($problems, fn (Problem $problem): bool => $problem->isCritical());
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
