<?php

declare(strict_types=1);

namespace KabarEmails;

/** Tells the site on which the plugin was first activated from a copy of it. */
final class Site
{
    private const OPTION = 'kabar_emails_site';

    public function __construct(private readonly Database $db)
    {
    }

    public function register(string $file): void
    {
        register_activation_hook($file, $this->install(...));
        // A network runs the activation hook only for its main site.
        add_action('init', fn () => $this->isInstalled() || $this->install(), 1);
        // Replacing the plugin's files runs no hook.
        add_action('admin_init', fn () => wp_doing_ajax() || $this->db->attempt($this->db->addOutcomeColumn(...)));
    }

    /** If not, the plugin leaves every email to WordPress. */
    public function usesKabar(): bool
    {
        return $this->isInstalled() && !$this->isCopy() && !$this->hasOldPlugin();
    }

    public function isInstalled(): bool
    {
        return is_array(get_option(self::OPTION));
    }

    public function isCopy(): bool
    {
        return get_option(self::OPTION)['id'] !== $this->id();
    }

    public function hasOldPlugin(): bool
    {
        return class_exists('Kabar\Plugin', false);
    }

    public function confirmMove(): void
    {
        update_option(self::OPTION, ['id' => $this->id()] + get_option(self::OPTION));
    }

    public function id(): string
    {
        $isStaging = wp_get_environment_type() !== 'production' || get_option('wpstg_is_staging_site') === 'true';
        return $this->liveId() . ($isStaging ? '-staging' : '');
    }

    /** A keyed hash, from which nobody who reads Kabar's keys can guess the text. */
    public function hash(string $text): string
    {
        return substr(hash_hmac('sha256', $text, get_option(self::OPTION)['secret']), 0, 20);
    }

    /** A hash, because cloning tools rewrite every address that they find in the database. */
    private function liveId(): string
    {
        // The stored value, because WP_HOME and the filters of multilingual plugins can differ in each request.
        $home = wp_load_alloptions()['home'] ?? get_option('home');
        $address = preg_replace('~^https?://|/+$~', '', strtolower($home));
        return substr(hash('sha256', "$address {$GLOBALS['wpdb']->prefix}"), 0, 12);
    }

    /** Stores the id of a live site, so that a staging site is a copy even if the plugin is first activated there. */
    private function install(): void
    {
        $this->db->attempt(function (): void {
            $this->db->createTables();
            add_option(self::OPTION, ['id' => $this->liveId(), 'secret' => bin2hex(random_bytes(16))], '', true);
            $this->db->addOutcomeColumn(); // last, because the plugin works without it
        });
    }
}
