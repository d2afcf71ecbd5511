<?php

declare(strict_types=1);

namespace KabarEmails;

/** Decides whether this site uses Kabar: it must be installed, tested, and no copy of the shop. */
final class Site
{
    private const OPTION = 'kabar_emails_site';
    private const SUPPORT_URL = 'kabar_emails_support_url';

    /** If not, the plugin leaves every email to WordPress. */
    public function usesKabar(): bool
    {
        return $this->isInstalled() && !$this->awaitsTest() && !$this->isCopy();
    }

    public function isInstalled(): bool
    {
        return $this->get('schema') >= Schema::VERSION;
    }

    /** Stores the id of a live site, so that a staging site is a copy even if the plugin is first activated there. */
    public function markInstalled(): void
    {
        $first = ['id' => $this->liveId(), 'secret' => bin2hex(random_bytes(16)), 'awaits_test' => true];
        $this->set(['schema' => Schema::VERSION] + ($this->get('secret') ? [] : $first));
    }

    /** Is false after an upgrade from 2.0.0, which had no test. */
    public function awaitsTest(): bool
    {
        return (bool) $this->get('awaits_test');
    }

    public function markTested(): void
    {
        $this->set(['awaits_test' => false]);
    }

    public function isCopy(): bool
    {
        return $this->get('id') !== $this->id();
    }

    public function isConfirmedCopy(): bool
    {
        return $this->isCopy() && $this->get('copy') === $this->id();
    }

    public function confirmMove(): void
    {
        $this->set(['id' => $this->id(), 'copy' => null]);
    }

    public function confirmCopy(): void
    {
        $this->set(['copy' => $this->id()]);
    }

    public function supportUrl(): string
    {
        return (string) (get_option(self::SUPPORT_URL) ?: (defined('KABAR_SUPPORT_URL') ? KABAR_SUPPORT_URL : ''));
    }

    public function setSupportUrl(string $url): void
    {
        update_option(self::SUPPORT_URL, $url, false);
    }

    public function id(): string
    {
        $isStaging = wp_get_environment_type() !== 'production' || get_option('wpstg_is_staging_site') === 'true';
        return $this->liveId() . ($isStaging ? '-staging' : '');
    }

    /** A keyed hash, from which nobody who reads Kabar's keys can guess the text. */
    public function hash(string $text): string
    {
        return substr(hash_hmac('sha256', $text, (string) $this->get('secret')), 0, 20);
    }

    /** A hash, because cloning tools rewrite every address that they find in the database. */
    private function liveId(): string
    {
        // The stored value, because WP_HOME and the filters of multilingual plugins can differ in each request.
        $home = wp_load_alloptions()['home'] ?? get_option('home');
        $address = preg_replace('~^https?://|/+$~', '', strtolower($home));
        return substr(hash('sha256', "$address {$GLOBALS['wpdb']->prefix}"), 0, 12);
    }

    private function get(string $name): mixed
    {
        return get_option(self::OPTION, [])[$name] ?? null;
    }

    /** @param array<string, mixed> $values */
    private function set(array $values): void
    {
        update_option(self::OPTION, $values + get_option(self::OPTION, []), true);
    }
}
