<?php

declare(strict_types=1);

namespace KabarEmails;

use Closure;
use ReflectionFunction;

/** What other plugins would do with an email in wp_mail, which the emails for Kabar never reach. */
final class MailPlugins
{
    /** @return string the name of the plugin that is set to block all emails, or '' */
    public static function blocker(): string
    {
        $smtp = function_exists('wp_mail_smtp') ? [wp_mail_smtp(), 'is_blocked'] : null;
        return match (true) {
            is_callable($smtp) && $smtp() => 'WP Mail SMTP',
            // It loads this class only if it has replaced wp_mail. Otherwise it warns that it blocks nothing.
            class_exists('webaware\disable_emails\PHPMailerMock', false) => 'Disable Emails',
            self::fluentSmtpBlocks() => 'FluentSMTP',
            default => '',
        };
    }

    /** @return list<string> the plugins, or else the files, that hook pre_wp_mail, in which some of them send */
    public static function bypassed(): array
    {
        $plugins = [];
        foreach (get_plugins() as $file => $plugin) {
            $plugins[explode('/', $file)[0]] = $plugin['Name'];
        }
        $names = [];
        foreach (array_merge(...$GLOBALS['wp_filter']['pre_wp_mail']->callbacks ?? []) as ['function' => $callback]) {
            if (is_callable($callback)) {
                $function = new ReflectionFunction(Closure::fromCallable($callback));
                $file = (string) $function->getFileName();
                $isCore = !$file || str_starts_with($file, ABSPATH . WPINC); // such as __return_false
                $names[] = $plugins[explode('/', plugin_basename($file))[0]]
                    ?? ($isCore ? "{$function->getName()}()" : str_replace(ABSPATH, '', $file));
            }
        }
        return array_values(array_unique($names));
    }

    /** Its setting blocks nothing if another plugin has replaced wp_mail first. */
    private static function fluentSmtpBlocks(): bool
    {
        return defined('FLUENTMAIL_PLUGIN_FILE')
            && (new ReflectionFunction('wp_mail'))->getFileName() === FLUENTMAIL_PLUGIN_FILE
            && ((get_option('fluentmail-settings')['misc']['simulate_emails'] ?? '') === 'yes'
                || (defined('FLUENTMAIL_SIMULATE_EMAILS') && FLUENTMAIL_SIMULATE_EMAILS));
    }
}
