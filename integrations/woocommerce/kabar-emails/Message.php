<?php

declare(strict_types=1);

namespace KabarEmails;

use LengthException;
use PHPMailer\PHPMailer\PHPMailer;
use UnexpectedValueException;
use WC_Email;

/** An email as wp_mail would send it, after the filters that plugins use to change it. */
final class Message
{
    private const MAX_TEXT_BYTES = 1_048_576;
    private const MAX_FILE_BYTES = 5_242_880;
    private const MAX_FILES = 20;
    private const KEPT_HEADERS = ['List-Unsubscribe', 'List-Unsubscribe-Post', 'In-Reply-To', 'References'];

    /** @var array<string, mixed> the arguments of wp_mail, by name */
    private readonly array $mail;

    /** @var ?array<string, mixed> */
    private ?array $content = null;

    /** @param list<mixed> $arguments those of wp_mail */
    public function __construct(private readonly WC_Email $email, private readonly array $arguments)
    {
        [$to, $subject, $message, $headers, $attachments, $embeds] = $arguments + [3 => '', [], []];
        $given = compact('to', 'subject', 'message', 'headers', 'attachments', 'embeds');
        $filtered = (array) apply_filters('wp_mail', $given);
        $this->mail = array_filter($filtered, fn (mixed $value): bool => $value !== null) + $given;
    }

    /** @return list<string> the bare addresses of To, Cc and Bcc, each once */
    public function recipients(): array
    {
        $mailboxes = self::mailboxes([...(array) $this->mail['to'], ...$this->header('Cc'), ...$this->header('Bcc')]);
        $addresses = array_column($mailboxes, 1);
        return array_values(array_intersect_key($addresses, array_unique(array_map(strtolower(...), $addresses))));
    }

    /**
     * @return array<string, mixed> the fields `message` and `attachments` of a row
     * @throws LengthException|UnexpectedValueException if Kabar cannot send it as it is
     */
    public function content(): array
    {
        return $this->content ??= ['message' => $this->message(), 'attachments' => $this->files()];
    }

    /** Sends it to one recipient, who may be the only one without a row. */
    public function sendWithWordPress(string $to): bool
    {
        $headers = preg_grep('/^\s*b?cc\s*:/i', self::lines($this->mail['headers']), PREG_GREP_INVERT);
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

    /** @return array<string, mixed> */
    private function message(): array
    {
        $subject = trim(str_replace(["\r", "\n"], '', (string) $this->mail['subject']));
        $type = trim(explode(';', $this->header('Content-Type')[0] ?? 'text/plain')[0]);
        $body = (string) $this->mail['message'];
        $alternative = $this->textPart();
        $isHtml = apply_filters('wp_mail_content_type', $type) !== 'text/plain' || $alternative !== '';
        [$text, $html] = $isHtml ? [$alternative, $body] : [$body, ''];

        if ($subject === '' || trim($body) === '') {
            throw new UnexpectedValueException('Its subject or body is empty.');
        }
        if (strlen($subject) + strlen($text) + strlen($html) > self::MAX_TEXT_BYTES) {
            throw new LengthException('Its subject and bodies are larger than 1 MiB.');
        }
        preg_match_all('/\ssrc=["\']?cid:([^"\'\s>]+)/i', $html, $shown);
        if (array_diff($shown[1], array_keys(self::lines($this->mail['embeds'])))) {
            throw new UnexpectedValueException("It shows an image that a plugin adds only to WordPress's mailer.");
        }

        $fromName = self::mailboxes($this->header('From'))[0][0] ?? '';
        [$replyName, $replyAddress] = self::mailboxes($this->header('Reply-To'))[0] ?? ['', ''];
        $headers = array_map(fn (string $name): string => $this->header($name)[0] ?? '', self::KEPT_HEADERS);
        return array_filter([
            'subject' => $subject,
            'text' => $text,
            'html' => $html,
            'fromName' => (string) apply_filters('wp_mail_from_name', $fromName ?: 'WordPress'),
            'replyTo' => $replyName ? '"' . addcslashes($replyName, '"\\') . "\" <$replyAddress>" : $replyAddress,
            'headers' => array_filter(array_combine(self::KEPT_HEADERS, $headers)),
        ], fn (mixed $value): bool => $value !== '' && $value !== []);
    }

    /** WooCommerce adds a multipart email's text only when WordPress has set up its mailer. */
    private function textPart(): string
    {
        require_once ABSPATH . WPINC . '/PHPMailer/PHPMailer.php';
        $mailer = new PHPMailer();
        $this->email->sending = true;
        $this->email->handle_multipart($mailer);
        return (string) $mailer->AltBody;
    }

    /** @return list<array<string, string>> */
    private function files(): array
    {
        $files = [];
        $bytes = 0;
        foreach (['attachments', 'embeds'] as $list) {
            foreach (self::lines($this->mail[$list]) as $key => $path) {
                if (!is_file($path) || !is_readable($path)) {
                    continue; // as WordPress does
                }
                $bytes += filesize($path);
                if (!filesize($path) || $bytes > self::MAX_FILE_BYTES || count($files) === self::MAX_FILES) {
                    throw new LengthException('It has an empty file, more than 20 files, or more than 5 MiB of files.');
                }
                $files[] = [
                    'name' => $list === 'attachments' && is_string($key) && $key !== '' ? $key : wp_basename($path),
                    'contentType' => PHPMailer::filenameToType($path),
                    'content' => base64_encode(file_get_contents($path)),
                ] + ($list === 'embeds' ? ['contentId' => (string) $key] : []);
            }
        }
        return $files;
    }

    /** @return list<string> the values of a header */
    private function header(string $name): array
    {
        $lines = preg_grep("/^\s*$name\s*:/i", self::lines($this->mail['headers']));
        return array_values(array_map(fn (string $line): string => trim(explode(':', $line, 2)[1]), $lines));
    }

    /**
     * @param list<mixed> $lists of comma-separated mailboxes
     * @return list<array{string, string}> the name and address of each valid one
     */
    private static function mailboxes(array $lists): array
    {
        $mailboxes = [];
        foreach (explode(',', implode(',', $lists)) as $mailbox) {
            [, $name, $address] = preg_match('/(.*)<(.+)>/', $mailbox, $parts) ? $parts : ['', '', $mailbox];
            if (is_email(trim($address))) {
                $mailboxes[] = [trim($name, " \t\""), trim($address)];
            }
        }
        return $mailboxes;
    }

    /** @return array<string> wp_mail takes each list as an array, or as lines of text */
    private static function lines(mixed $list): array
    {
        return array_filter(is_array($list) ? $list : preg_split('/\r?\n/', (string) $list), is_string(...));
    }
}
