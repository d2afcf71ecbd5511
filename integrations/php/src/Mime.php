<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Symfony\Component\Mailer\SentMessage;
use Symfony\Component\Mime\Email;
use Symfony\Component\Mime\Header\UnstructuredHeader;
use Symfony\Component\Mime\Message;
use Symfony\Component\Mime\Part\SMimePart;
use Symfony\Component\Mime\RawMessage;

/** @internal An email as Symfony writes it, separated from its X-Kabar-* headers. */
final class Mime
{
    private const MAX_BYTES = 7 * 1024 * 1024;
    private const MAX_HEADER_BYTES = 256 * 1024;
    // A signature that covers one of Kabar's headers is invalid without that header.
    private const REMOVED = '/^(x-kabar-|dkim-signature:.*[=:\s]x-kabar-)/is';

    public readonly string $bytes;
    /** @var array<string, string> by the rest of the name, in lower case */
    public readonly array $kabarHeaders;
    /** Whether Kabar takes these bytes */
    public readonly bool $isAcceptable;
    private readonly RawMessage $email;

    public function __construct(SentMessage $message)
    {
        $this->email = $message->getOriginalMessage();
        foreach ($this->email instanceof Email ? $this->email->getAttachments() : [] as $part) {
            serialize($part); // stores a stream's content in the part, because the fallback cannot read it again
        }
        $bytes = $message->toString();
        $end = preg_match('/\n\K\r?\n/', $bytes, $blank, PREG_OFFSET_CAPTURE) ? $blank[0][1] : strlen($bytes);
        $headers = preg_split('/(?<=\n)(?![ \t])/', substr($bytes, 0, $end), flags: PREG_SPLIT_NO_EMPTY);
        $kept = implode(preg_grep(self::REMOVED, $headers, PREG_GREP_INVERT));
        $this->bytes = substr_replace($bytes, $kept, 0, $end);
        $this->isAcceptable = strlen($this->bytes) <= self::MAX_BYTES && strlen($kept) <= self::MAX_HEADER_BYTES
            && count(preg_grep('/^content-type:/i', $headers)) <= 1
            && !preg_grep('/^[!-9;-~]+[ \t]*:/', $headers, PREG_GREP_INVERT);

        $values = [];
        foreach (preg_grep('/^x-kabar-\w+:/i', $headers) as $header) {
            [$name, $encoded] = explode(':', $header, 2);
            $values[strtolower(substr($name, strlen('x-kabar-')))] ??= $this->email instanceof Message
                ? self::header($this->email, $name)
                : trim(mb_decode_mimeheader($encoded));
        }
        $this->kabarHeaders = $values;
    }

    /** Returns the value as the application gave it, or an empty string. */
    public static function header(Message $email, string $name): string
    {
        $header = $email->getHeaders()->get($name);
        return trim($header instanceof UnstructuredHeader ? $header->getValue() : $header?->getBodyAsString() ?? '');
    }

    /** Transports for HTTP APIs need the email's objects, but an S/MIME body can be read only once. */
    public function forFallback(): RawMessage
    {
        if (!$this->email instanceof Message || $this->email->getBody() instanceof SMimePart) {
            return new RawMessage($this->bytes);
        }
        $email = clone $this->email;
        foreach ($this->email->getHeaders()->all() as $header) {
            if (preg_match(self::REMOVED, $header->toString())) {
                $email->getHeaders()->remove($header->getName());
            }
        }
        return $email;
    }
}
