<?php

declare(strict_types=1);

namespace App\Mail;

use Doctrine\DBAL\Connection as Doctrine;
use Illuminate\Database\DatabaseManager as Laravel;
use LengthException;
use Psr\EventDispatcher\EventDispatcherInterface;
use Psr\Log\LoggerInterface;
use ReflectionMethod;
use SensitiveParameter;
use Symfony\Component\Mailer\Exception\TransportException;
use Symfony\Component\Mailer\SentMessage;
use Symfony\Component\Mailer\Transport\AbstractTransport;
use Symfony\Component\Mailer\Transport\Dsn;
use Symfony\Component\Mailer\Transport\TransportFactoryInterface;
use Symfony\Component\Mailer\Transport\TransportInterface;
use Symfony\Component\Mime\Email;
use Symfony\Component\Mime\Header\UnstructuredHeader;
use Symfony\Component\Mime\Message;
use Symfony\Component\Mime\Part\TextPart;
use Symfony\Component\Mime\RawMessage;
use Throwable;
use UnexpectedValueException;

/** Inserts one row per recipient into kabar_outbox, in the application's current transaction. */
final class KabarTransport extends AbstractTransport implements TransportFactoryInterface
{
    private const INSERT = "insert into kabar_outbox (type, payload) values ('email', ?)";
    private const KEPT_HEADERS = ['List-Unsubscribe', 'List-Unsubscribe-Post', 'In-Reply-To', 'References'];
    private const MAX_FILES = 20;
    private const MAX_FILE_BYTES = 5 * 1024 * 1024;
    private const MAX_TEXT_BYTES = 1024 * 1024;
    private const MAX_JSON_BYTES = 10 * 1024 * 1024 - 4096; // a row, less its key and recipient
    // Escapes all but ASCII, which every database encoding can store.
    private const JSON = JSON_INVALID_UTF8_SUBSTITUTE | JSON_UNESCAPED_SLASHES | JSON_THROW_ON_ERROR;

    /**
     * @param string $secret keys the hash of each recipient's address
     * @param ?TransportInterface $fallback sends what Kabar cannot take; without it, such an email throws
     */
    public function __construct(
        private readonly Laravel|Doctrine $database,
        #[SensitiveParameter] private readonly string $secret,
        private readonly ?TransportInterface $fallback,
        LoggerInterface $logger,
        ?EventDispatcherInterface $dispatcher = null,
    ) {
        parent::__construct($dispatcher, $logger);
    }

    public function supports(Dsn $dsn): bool
    {
        return $dsn->getScheme() === 'kabar';
    }

    public function create(Dsn $dsn): TransportInterface
    {
        return $this;
    }

    public function __toString(): string
    {
        return 'kabar://default';
    }

    protected function doSend(SentMessage $message): void
    {
        try {
            $fields = $this->fields($message->getOriginalMessage());
        } catch (LengthException | UnexpectedValueException $reason) {
            $this->useFallback($message, "Kabar cannot take this email: {$reason->getMessage()}.");
            return;
        }
        // Nested, so that a failed insert leaves no row and does not abort a PostgreSQL transaction.
        $insert = function (object $connection) use ($message, $fields): void {
            foreach ($this->recipients($message) as $recipient) {
                $payload = json_encode($recipient + $fields, self::JSON);
                $connection instanceof Doctrine
                    ? $connection->executeStatement(self::INSERT, [$payload])
                    // Laravel's own methods would copy the email into query logs and exceptions.
                    : $connection->getPdo()->prepare(self::INSERT)->execute([$payload]);
            }
        };
        $this->database instanceof Doctrine
            ? $this->database->transactional($insert)
            : $this->database->transaction($insert);
    }

    private function useFallback(SentMessage $message, string $reason): void
    {
        $fallback = $this->fallback ?? throw new TransportException("$reason Configure a fallback mailer.");
        $this->getLogger()->warning("$reason Using the fallback mailer.");
        $email = $message->getOriginalMessage(); // a clone of the application's
        foreach ($email instanceof Message ? preg_grep('/^x-kabar-/', $email->getHeaders()->getNames()) : [] as $name) {
            $email->getHeaders()->remove($name);
        }
        $database = $this->database;
        $inTransaction = $database instanceof Doctrine
            ? $database->isTransactionActive()
            : $database->transactionLevel() > 0;
        $send = function () use ($fallback, $email, $message, $inTransaction): void {
            try {
                $fallback->send($email, $message->getEnvelope());
            } catch (Throwable $failure) {
                if (!$inTransaction) {
                    throw $failure;
                }
                $this->getLogger()->error('The fallback mailer failed to send an email.', ['exception' => $failure]);
            }
        };
        $database instanceof Doctrine ? $send() : $database->afterCommit($send); // Doctrine has no such hook
    }

    /** @return array<array{key: string, to: string}> one entry per address */
    private function recipients(SentMessage $message): array
    {
        $key = self::header($message->getOriginalMessage(), 'X-Kabar-Key');
        $key = $key === '' ? bin2hex(random_bytes(16)) : $key;
        $recipients = [];
        foreach ($message->getEnvelope()->getRecipients() as $recipient) {
            $to = $recipient->getAddress();
            $hash = substr(hash_hmac('sha256', "kabar $key " . mb_strtolower($to), $this->secret), 0, 16);
            $recipients[$hash] ??= ['key' => "$key-$hash", 'to' => $to];
        }
        return $recipients;
    }

    /** @return array<string, mixed> what the rows of all recipients share */
    private function fields(RawMessage $email): array
    {
        // Email overrides this method to build a body. A body that was set takes the place of its fields.
        if (!$email instanceof Email || (new ReflectionMethod(Message::class, 'getBody'))->invoke($email)) {
            throw new UnexpectedValueException('it is raw, signed or encrypted MIME');
        }
        $fields = self::withoutBlanks([
            'kind' => self::header($email, 'X-Kabar-Kind'),
            'reference' => self::header($email, 'X-Kabar-Reference'),
            'customerEmail' => self::header($email, 'X-Kabar-Customer'),
            'brand' => self::header($email, 'X-Kabar-Brand'),
            'secret' => preg_match('/^(|0|false|no)$/i', self::header($email, 'X-Kabar-Secret')) ? null : true,
        ]) + $this->content($email);
        self::limit(strlen(json_encode($fields, self::JSON)), self::MAX_JSON_BYTES, 'bytes as JSON');
        return $fields;
    }

    /** @return array<string, mixed> the fields message and attachments */
    private function content(Email $email): array
    {
        $subject = self::utf8($email->getSubject());
        $text = self::utf8($email->getTextBody(), $email->getTextCharset());
        [$html, $files] = $this->files($email, self::utf8($email->getHtmlBody(), $email->getHtmlCharset()));
        if (!$files && trim($text . $html) === '') {
            $text = $subject; // providers need a body
        }
        self::limit(strlen($subject . $text . $html), self::MAX_TEXT_BYTES, 'bytes of text');
        $headers = array_map(fn (string $name): string => self::header($email, $name), self::KEPT_HEADERS);
        return self::withoutBlanks([
            'message' => ['subject' => $subject] + self::withoutBlanks([
                'text' => $text,
                'html' => $html,
                'fromName' => ($email->getFrom()[0] ?? null)?->getName(),
                'replyTo' => ($email->getReplyTo()[0] ?? null)?->toString(),
                'headers' => self::withoutBlanks(array_combine(self::KEPT_HEADERS, $headers)),
            ]),
            'attachments' => $files,
        ]);
    }

    /**
     * Symfony's HTML may refer to an image by its name, which need not be a valid content id.
     *
     * @return array{string, list<array<string, string>>} the HTML with content ids, and the files
     */
    private function files(Email $email, string $html): array
    {
        preg_match_all('/(?<=["\'])cid:([^"\']+)|cid:([^\s"\'>)]+)/', $html, $found);
        $references = array_unique($found[0]);
        $files = $ids = [];
        $bytes = 0;
        foreach ($email->getAttachments() as $part) {
            $names = ["cid:{$part->getFilename()}", $part->hasContentId() ? "cid:{$part->getContentId()}" : null];
            $own = array_filter($references, fn (string $url): bool => in_array($url, $names, true)
                || in_array(rawurldecode(html_entity_decode($url)), $names, true));
            if ($own && !array_diff($own, array_keys($ids))) {
                continue; // the same image, embedded again
            }
            serialize($part); // stores a stream's content in the part, because the fallback cannot read it again
            $content = $part->getBody();
            if ($content === '') {
                $this->getLogger()->warning('Omitted an empty attachment, which Kabar does not accept.');
                continue;
            }
            self::limit($bytes += strlen($content), self::MAX_FILE_BYTES, 'bytes of files');
            $ids += array_fill_keys($own, $own ? "cid:{$part->getContentId()}" : '');
            $files[] = self::withoutBlanks([
                'name' => $part->getFilename() ?: 'attachment',
                'contentType' => $part->getContentType(),
                'contentId' => $own ? $part->getContentId() : null,
                'content' => base64_encode($content),
            ]);
        }
        self::limit(count($files), self::MAX_FILES, 'files');
        return [strtr($html, $ids), $files];
    }

    private static function header(Email $email, string $name): string
    {
        $header = $email->getHeaders()->get($name);
        return trim($header instanceof UnstructuredHeader ? $header->getValue() : $header?->getBodyAsString() ?? '');
    }

    /**
     * Replaces invalid bytes, and reads text in an unknown charset as UTF-8.
     *
     * @param string|resource|null $body
     */
    private static function utf8(mixed $body, ?string $charset = null): string
    {
        $bytes = (new TextPart($body ?? ''))->getBody();
        $text = preg_match('/^(utf-?8)?$/i', $charset ?? '') ? false : @iconv($charset, 'UTF-8//IGNORE', $bytes);
        return json_decode(json_encode($text ?: $bytes, self::JSON));
    }

    private static function limit(int $size, int $limit, string $unit): void
    {
        if ($size > $limit) {
            throw new LengthException("it has more than $limit $unit");
        }
    }

    /**
     * @param array<string, mixed> $fields
     * @return array<string, mixed>
     */
    private static function withoutBlanks(array $fields): array
    {
        return array_filter($fields, fn (mixed $value): bool => !in_array($value, [null, '', []], true));
    }
}
