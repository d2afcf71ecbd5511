<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use LengthException;
use Psr\Log\LoggerInterface;
use ReflectionMethod;
use Symfony\Component\Mime\Email;
use Symfony\Component\Mime\Message;
use Symfony\Component\Mime\Part\AbstractMultipartPart;
use Symfony\Component\Mime\Part\AbstractPart;
use Symfony\Component\Mime\Part\DataPart;
use Symfony\Component\Mime\RawMessage;

/** @internal Takes apart an email that has no usable MIME form, so that Kabar can rebuild it. */
final class Fields
{
    private const KEPT_HEADERS = ['List-Unsubscribe', 'List-Unsubscribe-Post', 'In-Reply-To', 'References', 'X-Track'];
    private const MAX_FILES = 20;
    private const MAX_FILE_BYTES = 5 * 1024 * 1024;
    private const MAX_TEXT_BYTES = 1024 * 1024;
    private const MAX_JSON_BYTES = 10 * 1024 * 1024 - 4096; // a row, less its labels and recipient

    /**
     * @return array<string, mixed> a row's message and attachments
     * @throws LengthException if Kabar cannot take those either
     */
    public static function of(RawMessage $email, LoggerInterface $logger): array
    {
        // Email overrides this method to build a body. A body that was set takes the place of its fields.
        if (!$email instanceof Email || (new ReflectionMethod(Message::class, 'getBody'))->invoke($email)) {
            throw new LengthException('it is raw, signed or encrypted MIME, and too large or malformed');
        }
        $texts = ['subject' => self::utf8($email->getSubject() ?? '', null)];
        $files = [];
        $bytes = 0;
        foreach (self::leaves($email->getBody()) as $part) {
            $content = $part->getBody();
            if (!$part instanceof DataPart) {
                $charset = $part->getPreparedHeaders()->getHeaderParameter('Content-Type', 'charset');
                $texts[$part->getMediaSubtype() === 'html' ? 'html' : 'text'] = self::utf8($content, $charset);
            } elseif ($content === '') {
                $logger->warning('Omitted an empty attachment, which Kabar does not accept.');
            } else {
                self::limit($bytes += strlen($content), self::MAX_FILE_BYTES, 'bytes of files');
                $files[] = array_filter([
                    'name' => $part->getFilename() ?: 'attachment',
                    'contentType' => $part->getContentType(),
                    'contentId' => $part->hasContentId() ? $part->getContentId() : null,
                    'content' => base64_encode($content),
                ]);
            }
        }
        self::limit(count($files), self::MAX_FILES, 'files');
        self::limit(strlen(implode($texts)), self::MAX_TEXT_BYTES, 'bytes of text');
        $headers = array_map(fn (string $name): string => Mime::header($email, $name), self::KEPT_HEADERS);
        $fields = array_filter([
            'message' => $texts + array_filter([
                'fromName' => ($email->getFrom()[0] ?? null)?->getName(),
                'replyTo' => ($email->getReplyTo()[0] ?? null)?->toString(),
                'headers' => array_filter(array_combine(self::KEPT_HEADERS, $headers)),
            ]),
            'attachments' => $files,
        ]);
        self::limit(strlen(Outbox::json($fields)), self::MAX_JSON_BYTES, 'bytes as JSON');
        $logger->warning('Kabar rebuilds an email from its text and files: its MIME form is too large or malformed.');
        return $fields;
    }

    /** @return list<AbstractPart> */
    private static function leaves(AbstractPart $part): array
    {
        return $part instanceof AbstractMultipartPart
            ? array_merge(...array_map(self::leaves(...), $part->getParts()))
            : [$part];
    }

    /** Replaces invalid bytes, and reads text in an unknown charset as UTF-8. */
    private static function utf8(string $bytes, ?string $charset): string
    {
        $text = preg_match('/^(utf-?8)?$/i', $charset ?? '') ? false : @iconv($charset, 'UTF-8//IGNORE', $bytes);
        return json_decode(Outbox::json($text ?: $bytes));
    }

    private static function limit(int $size, int $limit, string $unit): void
    {
        if ($size > $limit) {
            throw new LengthException("it has more than $limit $unit");
        }
    }
}
