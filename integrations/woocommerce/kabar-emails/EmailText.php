<?php

declare(strict_types=1);

namespace KabarEmails;

/** Describes a record of Emails, as plain text. */
final class EmailText
{
    public static function time(object $email): string
    {
        return (string) wp_date(wc_date_format() . ' ' . wc_time_format(), (int) $email->created_at);
    }

    public static function state(object $email): string
    {
        return $email->state === 'kabar' ? self::delivery($email) : match ($email->delivery ?: $email->state) {
            /* translators: %s: the name of a plugin */
            'blocked' => sprintf(__('Not sent: %s was set to block all emails.', 'kabar-emails'), $email->reason),
            'other' => __("Left to another plugin, which has replaced WooCommerce's mailer.", 'kabar-emails'),
            'sent' => __('Sent without Kabar.', 'kabar-emails') . " $email->reason",
            'failed' => __('WordPress failed to send it.', 'kabar-emails') . " $email->reason",
            default => __('WordPress began to send it, with an unknown outcome.', 'kabar-emails') . " $email->reason",
        };
    }

    /** For an email that needs attention. It is empty if there is nothing to do. */
    public static function nextStep(object $email): string
    {
        return match ($email->delivery ?: $email->state) {
            'sent', 'other', 'unknown' => '',
            'waiting', 'accepted' => __('Do not resend it: it is still queued.', 'kabar-emails'),
            Emails::TOO_OLD => sprintf(
                /* translators: %s: a shell command */
                __('Do not resend it. After the upgrade of Kabar, "%s" sends it.', 'kabar-emails'),
                Problem::RETRY_COMMAND,
            ),
            'rejected' => __('Correct the order, and send its details under "Order actions".', 'kabar-emails'),
            'attention OUTCOME_UNKNOWN', 'sending' => __('Ask the recipient whether it arrived.', 'kabar-emails'),
            default => match (true) {
                $email->state !== 'kabar' => __('If it is still needed, use "Order actions".', 'kabar-emails'),
                in_array($email->delivery, ['failed', 'attention REJECTED'], true) =>
                    __('Correct the address if it is wrong, and resend the email on the support page.', 'kabar-emails'),
                default => __('Resend it on the support page.', 'kabar-emails'),
            },
        };
    }

    private static function delivery(object $email): string
    {
        [$delivery, $reason] = explode(' ', "$email->delivery ");
        /* translators: %s: a date and time */
        $delay = $email->is_late ? sprintf(__('Delayed since %s.', 'kabar-emails'), self::time($email)) . ' ' : '';
        $stale = $email->has_row ? '' : __('This was the last report; the support page is current.', 'kabar-emails');
        return trim(match ($delivery) {
            'waiting' => $delay . __('Waiting for Kabar.', 'kabar-emails'),
            'accepted' => $delay . __('Kabar has it, but has not reported it as sent.', 'kabar-emails'),
            'sent' => $email->reason === 'failed'
                ? __('Sent after a failure, possibly to another address. See the support page.', 'kabar-emails')
                : __('Sent by Kabar.', 'kabar-emails'),
            'rejected' => $email->delivery === Emails::TOO_OLD
                ? __('Not sent: Kabar was too old for this plugin.', 'kabar-emails')
                : __('Not sent: Kabar rejected it.', 'kabar-emails') . " $email->error$stale",
            'failed' => __('Not delivered: it bounced, or the provider dropped it.', 'kabar-emails') . " $stale",
            'attention' => self::reason($reason) . " $stale",
            'discarded' => __('Discarded in Kabar, or expired.', 'kabar-emails'),
            'erased' => __("The customer's data was erased, so Kabar has stopped trying.", 'kabar-emails'),
            default => __('Its outcome is unknown here. Look it up on the support page.', 'kabar-emails'),
        });
    }

    private static function reason(string $code): string
    {
        return match ($code) {
            'OUTCOME_UNKNOWN' => __('It may have been sent.', 'kabar-emails'),
            'REJECTED' => __('Not sent: the mail server rejected it.', 'kabar-emails')
                . ' ' . __('The address may not exist, or its mailbox may be full.', 'kabar-emails'),
            'CREDENTIALS_REFUSED' => __("Not sent: the mail server rejected Kabar's account.", 'kabar-emails'),
            'PROVIDER_UNAVAILABLE' => __('Not sent: the mail server was unavailable for too long.', 'kabar-emails'),
            /* translators: %s: a code, such as UNEXPECTED */
            default => sprintf(__('Not sent (%s). The support page shows why.', 'kabar-emails'), $code),
        };
    }
}
