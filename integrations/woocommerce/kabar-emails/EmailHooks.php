<?php

declare(strict_types=1);

namespace KabarEmails;

use Throwable;
use WC_Email;
use WC_Email_Customer_Refunded_Order;
use WC_Emails;
use WC_Order;
use WC_Order_Refund;
use WP_Hook;

defined('ABSPATH') || exit;

// phpcs:disable WordPress.NamingConventions.PrefixAllGlobals -- it runs the hooks of WordPress and WooCommerce

/**
 * The callbacks that would write an action's emails at one moment, and the emails that were suppressed.
 * Plugins suppress an email for a single request with hooks and filters, so the sweep must not use only its own.
 *
 * An email callback belongs to a WC_Email, or to a class with "Email" in its name. Such classes decide which email
 * is written: WC_Subscriptions_Email, for example, replaces WooCommerce's emails for a renewal.
 */
final class EmailHooks
{
    private const QUEUE = 'WC_Emails::queue_transactional_email';

    /**
     * @param array<string, list<array{string, int, int}>> $callbacks by hook: name, priority and number of arguments
     * @param array<string, int> $runs how often the request had run each hook; Dokan mails only the first order
     * @param list<string> $disabled email ids
     */
    public function __construct(
        public readonly array $callbacks,
        public readonly array $runs,
        public readonly array $disabled,
    ) {
    }

    /** @return array<string, self> by action, for those with email callbacks */
    public static function of(Change $change, WC_Order $order, ?WC_Order_Refund $refund = null): array
    {
        $all = [];
        foreach (array_keys($change->actions()) as $action) {
            if (array_filter(array_column(self::hooked($action), 0))) {
                $all[$action] = self::capture($action, $order, $refund);
            }
        }
        return $all;
    }

    /** Whether WooCommerce writes the emails in a later request. */
    public function areDeferred(): bool
    {
        return in_array(self::QUEUE, array_column(array_merge(...array_values($this->callbacks)), 0), true);
    }

    /** Whether a notification is running now, which a replay would run again. */
    public function areNotifying(): bool
    {
        return (bool) array_filter(preg_grep('/_notification$/', array_keys($this->runs)), doing_action(...));
    }

    /**
     * Runs the action with only the recorded callbacks, so that it changes no stock and calls no gateway.
     *
     * @param list<mixed> $arguments
     * @param list<string> $outdated the ids of further emails to leave out
     */
    public function replay(string $action, array $arguments, array $outdated): void
    {
        global $wp_filter, $wp_actions;
        $hooks = array_unique([...self::hooksOf($action), ...array_keys($this->callbacks)]);
        $before = [];
        foreach ($hooks as $hook) {
            $before[$hook] = [$wp_filter[$hook] ?? new WP_Hook(), did_action($hook)];
            $wp_filter[$hook] = $this->recorded($hook, $hook !== $action);
            $wp_actions[$hook] = $this->runs[$hook] ?? 0;
        }
        $disable = fn (): bool => false;
        $disabled = [...$this->disabled, ...$outdated];
        foreach ($disabled as $id) {
            add_filter("woocommerce_email_enabled_$id", $disable, PHP_INT_MAX);
        }
        try {
            do_action($action, ...$arguments);
        } finally {
            foreach ($disabled as $id) {
                remove_filter("woocommerce_email_enabled_$id", $disable, PHP_INT_MAX);
            }
            foreach ($before as $hook => $state) {
                [$wp_filter[$hook], $wp_actions[$hook]] = $state;
            }
        }
    }

    private static function capture(string $action, WC_Order $order, ?WC_Order_Refund $refund): self
    {
        $callbacks = $runs = $disabled = [];
        foreach (self::hooksOf($action) as $hook) {
            $runs[$hook] = did_action($hook);
            foreach (self::hooked($hook) as [$name, $priority, $arity, $callback]) {
                if ($name) {
                    $callbacks[$hook][] = [$name, $priority, $arity];
                }
                if (is_array($callback) && $callback[0] instanceof WC_Email) {
                    $disabled[] = self::idIfDisabled(clone $callback[0], $action, $order, $refund);
                }
            }
        }
        return new self($callbacks, $runs, array_values(array_filter($disabled)));
    }

    /** Sets up the email as its trigger would. */
    private static function idIfDisabled(WC_Email $email, string $action, WC_Order $order, mixed $refund): ?string
    {
        $email->object = $order;
        if ($email instanceof WC_Email_Customer_Refunded_Order) {
            $email->refund = $refund;
            $email->partial_refund = $action === Change::PARTIAL_REFUND;
            $email->id = $email->partial_refund ? 'customer_partially_refunded_order' : 'customer_refunded_order';
        }
        // The customer's address also stands in for one that only the trigger knows.
        $to = ($email->is_customer_email() ? '' : $email->recipient) ?: $order->get_billing_email();
        try {
            $isSent = $email->is_enabled()
                && (!$to || apply_filters("woocommerce_email_recipient_$email->id", $to, $order, $email))
                && apply_filters('woocommerce_mail_callback', 'wp_mail', $email, self::class) === 'wp_mail';
            return $isSent ? null : (string) $email->id;
        } catch (Throwable) {
            return null; // a filter needs more of the trigger's setup, so it decides when the email is written
        }
    }

    /** A notification keeps its other callbacks, which set the email's language, for example. */
    private function recorded(string $hook, bool $isNotification): WP_Hook
    {
        $recorded = new WP_Hook();
        $current = [];
        foreach (self::hooked($hook) as [$name, $priority, $arity, $callback]) {
            $current[$name] = $callback;
            if (!$name && $isNotification) {
                $recorded->add_filter($hook, $callback, $priority, $arity);
            }
        }
        foreach ($this->callbacks[$hook] ?? [] as [$name, $priority, $arity]) {
            [$owner, $method] = explode('::', $name);
            $callback = $name === self::QUEUE
                ? fn (mixed ...$arguments) => WC_Emails::send_queued_transactional_email($hook, $arguments)
                : $current[$name] ?? [WC_Emails::instance()->emails[$owner] ?? $owner, $method];
            if (is_callable($callback)) { // its plugin may have been deactivated
                $recorded->add_filter($hook, $callback, $priority, $arity);
            }
        }
        return $recorded;
    }

    /** @return list<string> the action and its notifications, such as ACTION_renewal_notification */
    private static function hooksOf(string $action): array
    {
        WC_Emails::instance(); // hooks the emails
        $pattern = '/^' . preg_quote($action, '/') . '(_[a-z]+)?_notification$/';
        return [$action, ...preg_grep($pattern, array_keys($GLOBALS['wp_filter']))];
    }

    /** @return list<array{string, int, int, mixed}> name, priority, number of arguments and callback */
    private static function hooked(string $hook): array
    {
        $all = [];
        foreach ($GLOBALS['wp_filter'][$hook]->callbacks ?? [] as $priority => $entries) {
            foreach ($entries as ['function' => $callback, 'accepted_args' => $arity]) {
                $all[] = [self::name($callback), (int) $priority, (int) $arity, $callback];
            }
        }
        return $all;
    }

    /** @return string a name that is the same in every request, or '' if it is no email callback */
    private static function name(mixed $callback): string
    {
        $parts = is_string($callback) ? explode('::', $callback) : $callback;
        [$owner, $method] = is_array($parts) && count($parts) === 2 ? $parts : ['', ''];
        if ($owner instanceof WC_Email) { // one class may have several instances
            return (array_search($owner, WC_Emails::instance()->emails, true) ?: $owner::class) . "::$method";
        }
        $class = is_object($owner) ? $owner::class : $owner;
        return $method && preg_match('/email[^\\\\]*$/i', $class) ? "$class::$method" : '';
    }
}
