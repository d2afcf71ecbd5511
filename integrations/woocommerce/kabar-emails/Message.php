<?php

declare(strict_types=1);

namespace KabarEmails;

use LengthException;
use PHPMailer\PHPMailer\Exception as MailerException;
use PHPMailer\PHPMailer\PHPMailer;
use UnexpectedValueException;
use WC_Email;

defined('ABSPATH') || exit;

// phpcs:disable WordPress.NamingConventions.PrefixAllGlobals -- it runs the hooks of WordPress and WooCommerce

/** An email as wp_mail would send it, after the filters that plugins use to change it. */
final class Message
{
    private const MAX_BYTES = 7 * 1024 * 1024;

    /** PHPMailer writes these itself. */
    private const STANDARD_HEADERS = '/^\s*(from|cc|bcc|reply-to|content-type|mime-version|x-mailer)\s*:/i';

    /** @var array<string, mixed> the arguments of wp_mail, by name */
    private readonly array $mail;

    private ?string $mime = null;

    /** @param list<mixed> $arguments those of wp_mail */
    public function __construct(private readonly WC_Email $email, private readonly array $arguments)
    {
        [$to, $subject, $message, $headers, $attachments, $embeds] = $arguments + [3 => '', [], []];
        $given = compact('to', 'subject', 'message', 'headers', 'attachments', 'embeds');
        $filtered = (array) apply_filters('wp_mail', $given);
        $this->mail = array_filter($filtered, fn (mixed $value): bool => $value !== null) + $given;
    }

    /** The From address, which a mail plugin may replace. */
    public static function sender(string $address): string
    {
        return (string) apply_filters('wp_mail_from', $address) ?: 'wordpress@' . self::host();
    }

    /** @return list<string> the bare addresses of To, Cc and Bcc, each once */
    public function recipients(): array
    {
        $mailboxes = self::mailboxes([...(array) $this->mail['to'], ...$this->header('Cc'), ...$this->header('Bcc')]);
        $addresses = array_column($mailboxes, 1);
        return array_values(array_intersect_key($addresses, array_unique(array_map(strtolower(...), $addresses))));
    }

    /** @throws LengthException|UnexpectedValueException if Kabar cannot send it as it is */
    public function mime(): string
    {
        return $this->mime ??= $this->write();
    }

    /** Sends it to one recipient, who may be the only one without a row. */
    public function sendWithWordPress(string $to): bool
    {
        $headers = preg_grep('/^\s*b?cc\s*:/i', $this->headers(), PREG_GREP_INVERT);
        $filtered = fn (): array => ['to' => $to, 'headers' => $headers] + $this->mail;
        add_filter('wp_mail', $filtered, PHP_INT_MAX);
        $this->email->sending = true; // makes WooCommerce add the text part
        try {
            return (bool) wp_mail(...$this->arguments);
        } finally {
            $this->email->sending = false;
            remove_filter('wp_mail', $filtered, PHP_INT_MAX);
        }
    }

    /** Uses its own mailer, because mail plugins replace both wp_mail and WordPress's. */
    private function write(): string
    {
        class_exists(PHPMailer::class, false) || require_once ABSPATH . WPINC . '/PHPMailer/PHPMailer.php';
        class_exists(MailerException::class, false) || require_once ABSPATH . WPINC . '/PHPMailer/Exception.php';
        $mailer = new PHPMailer(); // without exceptions, it skips a bad header or file, as WordPress does
        $mailer->isSMTP(); // only selects the format, which has no Bcc header
        $mailer->Hostname = self::host();
        $this->setContent($mailer);
        $this->addFiles($mailer);
        $validator = PHPMailer::$validator;
        PHPMailer::$validator = fn (): bool => true; // Kabar repairs a sender, and reports a recipient that it rejects
        try {
            $this->addHeaders($mailer);
            // If it cannot read a file that it has accepted, preSend succeeds with an empty body.
            if (!$mailer->preSend() || $mailer->isError()) {
                throw new UnexpectedValueException(esc_html($mailer->ErrorInfo));
            }
        } finally {
            PHPMailer::$validator = $validator;
        }
        $mime = PHPMailer::normalizeBreaks($mailer->getSentMIMEMessage());
        self::requireSize(strlen($mime));
        return $mime;
    }

    private function setContent(PHPMailer $mailer): void
    {
        $type = $this->header('Content-Type')[0] ?? 'text/plain';
        $charset = preg_match('/charset="?([\w-]+)/i', $type, $found) ? $found[1] : get_bloginfo('charset');
        $mailer->ContentType = apply_filters('wp_mail_content_type', trim(explode(';', $type)[0]));
        $mailer->CharSet = apply_filters('wp_mail_charset', $charset);
        $mailer->Subject = (string) $this->mail['subject'];
        $mailer->Body = (string) $this->mail['message'];
        $this->email->sending = true;
        $this->email->handle_multipart($mailer); // adds the text part, as it would in phpmailer_init
    }

    private function addFiles(PHPMailer $mailer): void
    {
        foreach (self::lines($this->mail['attachments']) as $name => $path) {
            $mailer->addAttachment($path, is_string($name) ? $name : '');
        }
        foreach (array_filter(self::lines($this->mail['embeds'])) as $id => $path) {
            $image = ['path' => $path, 'cid' => (string) $id, 'name' => wp_basename($path)];
            $image += ['encoding' => 'base64', 'type' => '', 'disposition' => 'inline'];
            $image = array_intersect_key(apply_filters('wp_mail_embed_args', $image), $image);
            // In any other encoding, the conversion of line ends would damage the image.
            $mailer->addEmbeddedImage(...['encoding' => 'base64'] + $image);
        }
        [$paths, $ids] = [array_column($mailer->getAttachments(), 0), array_column($mailer->getAttachments(), 7)];
        self::requireSize(array_sum(array_map(filesize(...), $paths))); // before they are read into memory
        preg_match_all('/\ssrc=["\']?cid:([^"\'\s>]+)/i', $mailer->Body, $shown);
        if (array_diff($shown[1], $ids)) {
            $reason = __("It shows an image that a plugin adds only to WordPress's mailer.", 'kabar-emails');
            throw new UnexpectedValueException(esc_html($reason));
        }
    }

    private function addHeaders(PHPMailer $mailer): void
    {
        [$name, $address] = self::mailbox($this->header('From')[0] ?? '');
        $mailer->From = self::sender($address);
        $mailer->FromName = (string) apply_filters('wp_mail_from_name', $name ?: 'WordPress');
        $lists = [
            [$mailer->addAddress(...), (array) $this->mail['to']],
            [$mailer->addCC(...), $this->header('Cc')],
            [$mailer->addBCC(...), $this->header('Bcc')],
            [$mailer->addReplyTo(...), $this->header('Reply-To')],
        ];
        foreach ($lists as [$add, $list]) {
            foreach (self::mailboxes($list) as [$name, $address]) {
                $add($address, $name);
            }
        }
        $headers = preg_grep('/^\s*[!-9;-~]+\s*:/', $this->headers());
        foreach (preg_grep(self::STANDARD_HEADERS, $headers, PREG_GREP_INVERT) as $header) {
            $mailer->addCustomHeader($header);
        }
    }

    private static function requireSize(int $bytes): void
    {
        if ($bytes > self::MAX_BYTES) {
            throw new LengthException(esc_html__('With its encoded files, it is larger than 7 MiB.', 'kabar-emails'));
        }
    }

    private static function host(): string
    {
        return (string) wp_parse_url(home_url(), PHP_URL_HOST);
    }

    /** @return array<string> one line each, also if a plugin has put WooCommerce's lines into a list */
    private function headers(): array
    {
        return self::lines(implode("\n", self::lines($this->mail['headers'])));
    }

    /** @return list<string> the values of a header */
    private function header(string $name): array
    {
        $lines = preg_grep("/^\s*$name\s*:/i", $this->headers());
        return array_values(array_map(fn (string $line): string => trim(explode(':', $line, 2)[1]), $lines));
    }

    /**
     * @param list<mixed> $lists of comma-separated mailboxes
     * @return list<array{string, string}> the name and address of each valid one
     */
    private static function mailboxes(array $lists): array
    {
        $mailboxes = array_map(self::mailbox(...), explode(',', implode(',', $lists)));
        return array_values(array_filter($mailboxes, fn (array $mailbox): bool => (bool) is_email($mailbox[1])));
    }

    /** @return array{string, string} its name and address */
    private static function mailbox(string $text): array
    {
        [, $name, $address] = preg_match('/(.*)<(.*)>/', $text, $parts) ? $parts : ['', '', $text];
        return [trim($name, " \t\""), trim($address)];
    }

    /** @return array<string> wp_mail takes each list as an array, or as lines of text */
    private static function lines(mixed $list): array
    {
        return array_filter(is_array($list) ? $list : preg_split('/\r?\n/', (string) $list), is_string(...));
    }
}
