<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Closure;
use Doctrine\DBAL\Connection as Doctrine;
use Illuminate\Database\DatabaseManager as Laravel;
use LengthException;
use Monolog\Handler\HandlerInterface;
use Psr\EventDispatcher\EventDispatcherInterface;
use Psr\Log\LoggerInterface;
use SensitiveParameter;
use Symfony\Component\Mailer\Envelope;
use Symfony\Component\Mailer\Exception\TransportException;
use Symfony\Component\Mailer\SentMessage;
use Symfony\Component\Mailer\Transport\AbstractTransport;
use Symfony\Component\Mailer\Transport\Dsn;
use Symfony\Component\Mailer\Transport\TransportFactoryInterface;
use Symfony\Component\Mailer\Transport\TransportInterface;
use Symfony\Component\Mime\RawMessage;
use Throwable;

/** Inserts one row per recipient into kabar_outbox, in the application's current transaction. */
final class KabarTransport extends AbstractTransport implements TransportFactoryInterface
{
    private readonly Outbox $outbox;
    private readonly Labels $labels;
    private readonly Monitor $monitor;

    /** The email that is being sent, before listeners render or sign it, which discards its template and context */
    private ?RawMessage $unrendered = null;

    /**
     * @param string $secret the salt of the hash of each recipient's address
     * @param ?TransportInterface $fallback sends Monolog's emails, and those that Kabar cannot take
     * @param ?callable(RawMessage): ?array<string, mixed> $labels returns an email's key, kind, reference and secret
     * @param ?Closure(RawMessage): ?string $defaultKind for an email with neither a key nor a kind
     * @param ?Closure(RawMessage): array<string, ?string> $origin internal: the labels that the framework implies
     * @param ?string $connection the name of Laravel's connection
     * @param ?Monitor $monitor internal: the one that Symfony calls after each request
     */
    public function __construct(
        Laravel|Doctrine $database,
        #[SensitiveParameter] private readonly string $secret,
        private readonly ?TransportInterface $fallback,
        LoggerInterface $logger,
        ?EventDispatcherInterface $dispatcher = null,
        ?callable $labels = null,
        ?Closure $defaultKind = null,
        ?Closure $origin = null,
        ?string $connection = null,
        ?Monitor $monitor = null,
    ) {
        $logger = new GuardedLogger($logger);
        parent::__construct($dispatcher, $logger);
        $this->outbox = new Outbox($database, $connection);
        $this->monitor = $monitor ?? new Monitor($this->outbox, $logger);
        $this->labels = new Labels($labels ? $labels(...) : null, $defaultKind, $origin, $this->outbox, $logger);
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

    public function send(RawMessage $message, ?Envelope $envelope = null): ?SentMessage
    {
        [$outer, $this->unrendered] = [$this->unrendered, $message]; // a listener may send another email
        try {
            return parent::send($message, $envelope);
        } finally {
            $this->unrendered = $outer;
        }
    }

    protected function doSend(SentMessage $message): void
    {
        $mime = new Mime($message);
        if ($this->fallback && self::isFromLogHandler()) {
            // A rollback or an outage of the database must not lose the email that reports it.
            try {
                $this->fallback->send($mime->forFallback(), $message->getEnvelope());
                return;
            } catch (Throwable $failure) {
                error_log("The fallback mailer failed, so a log's email goes to Kabar. {$failure->getMessage()}");
            }
        }
        try {
            $content = $mime->isAcceptable
                ? ['message' => ['mime' => base64_encode($mime->bytes)]]
                : Fields::of($message->getOriginalMessage(), $this->getLogger());
        } catch (LengthException $reason) {
            $this->useFallback($mime->forFallback(), $message->getEnvelope(), $reason->getMessage());
            return;
        }
        $labels = $this->labels->of($this->unrendered, $mime->kabarHeaders);
        $key = $labels['key'] ?? bin2hex(random_bytes(16));
        $payloads = [];
        foreach ($message->getEnvelope()->getRecipients() as $recipient) {
            $to = $recipient->getAddress();
            // Never change this: a repeated email would get a new key, and be sent again.
            $hash = substr(hash_hmac('sha256', "kabar $key " . mb_strtolower($to), $this->secret), 0, 16);
            $payloads[$hash] ??= ['key' => "$key-$hash", 'to' => $to] + $labels + $content;
        }
        try {
            $this->outbox->insert($payloads, $labels['reference'] ?? null);
        } catch (Throwable $failure) {
            // The application may swallow the exception. Its message is not logged, because it can quote the email.
            $cause = Fault::of($failure)->advice() ?? sprintf('Cause: %s (%s)', $failure::class, $failure->getCode());
            // Not the application's logger, which may mail each record, also from a queue, and so fail here again.
            error_log("Failed to write an email to kabar_outbox, so it is not sent. $cause");
            throw $failure;
        }
        $this->monitor->afterSend();
    }

    private static function isFromLogHandler(): bool
    {
        $callers = array_column(debug_backtrace(DEBUG_BACKTRACE_IGNORE_ARGS), 'class');
        return (bool) array_filter($callers, fn (string $class): bool => is_a($class, HandlerInterface::class, true));
    }

    private function useFallback(RawMessage $email, Envelope $envelope, string $cause): void
    {
        $reason = "Kabar cannot take this email: $cause.";
        $fallback = $this->fallback ?? throw new TransportException("$reason Configure a fallback mailer.");
        $this->getLogger()->warning("$reason Using the fallback mailer.");
        $inTransaction = $this->outbox->isInTransaction();
        $this->outbox->afterCommit(function () use ($fallback, $email, $envelope, $inTransaction): void {
            try {
                $fallback->send($email, $envelope);
            } catch (Throwable $failure) {
                if (!$inTransaction) {
                    throw $failure;
                }
                $this->getLogger()->error('The fallback mailer failed to send an email.', ['exception' => $failure]);
            }
        });
    }
}
