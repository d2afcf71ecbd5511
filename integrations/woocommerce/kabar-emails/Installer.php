<?php

declare(strict_types=1);

namespace KabarEmails;

defined('ABSPATH') || exit;

/** Installs or upgrades the plugin on each site, at its activation or in the first request that needs it. */
final class Installer
{
    private const RETRY_AT = 'kabar_emails_install_at';

    private readonly Schema $schema;

    public function __construct(
        private readonly Database $db,
        private readonly Site $site,
        private readonly Changes $changes,
        private readonly References $references,
    ) {
        $this->schema = new Schema($db);
    }

    public function register(string $file): void
    {
        register_activation_hook($file, $this->activate(...));
        // Neither replacing the plugin's files nor adding a site to a network runs the activation hook.
        add_action('init', function (): void {
            if (!$this->site->isInstalled() && (int) get_option(self::RETRY_AT) <= time()) {
                $this->install((bool) get_option(self::RETRY_AT));
            }
        }, 1);
        add_action('admin_init', fn () => wp_doing_ajax() || $this->db->attempt($this->schema->addOutcomeColumn(...)));
        add_filter('wpmu_drop_tables', fn (array $tables, mixed $siteId): array
            => [...$tables, ...Schema::tables($GLOBALS['wpdb']->get_blog_prefix($siteId))], 10, 2);
    }

    private function activate(mixed $networkWide): void
    {
        $this->install(true);
        foreach ($networkWide && is_multisite() ? get_sites(['fields' => 'ids', 'number' => 0]) : [] as $id) {
            switch_to_blog($id);
            $this->install(true);
            restore_current_blog();
        }
    }

    private function install(bool $wasIdle): void
    {
        $this->db->lock(Database::SITE_LOCK, 15);
        $installed = $this->db->attempt(function () use ($wasIdle): bool {
            $this->schema->install();
            $wasIdle && $this->db->attempt($this->schema->repair(...));
            $this->site->isInstalled() || $this->references->keepThoseOfInterruptedOrders();
            $wasIdle && $this->changes->pauseDeferred();
            $this->site->markInstalled();
            return true;
        });
        $installed && $this->db->attempt($this->schema->addOutcomeColumn(...)); // the plugin also works without it
        $this->db->unlock(Database::SITE_LOCK);
        $installed ? delete_option(self::RETRY_AT) : update_option(self::RETRY_AT, time() + MINUTE_IN_SECONDS, false);
    }
}
