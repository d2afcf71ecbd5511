<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Closure;
use Doctrine\DBAL\Exception\DeadlockException as DoctrineDeadlock;
use Illuminate\Database\DeadlockException as LaravelDeadlock;
use Psr\Log\LoggerInterface;
use Stringable;
use Symfony\Component\Mime\RawMessage;
use Throwable;

/** @internal Combines an email's X-Kabar-* headers with the result of the application's function and its origin. */
final class Labels
{
    private const FROM_FUNCTION = ['key' => 'key', 'kind' => 'kind', 'reference' => 'reference', 'secret' => 'secret'];
    private const FIELDS = self::FROM_FUNCTION + ['customer' => 'customerEmail', 'brand' => 'brand'];

    public function __construct(
        private readonly ?Closure $function,
        private readonly ?Closure $defaultKind,
        private readonly ?Closure $origin,
        private readonly Outbox $outbox,
        private readonly LoggerInterface $logger,
    ) {
    }

    /**
     * @param array<string, string> $headers
     * @return array<string, string|true> the fields of a row other than its recipient and content
     */
    public function of(RawMessage $email, array $headers): array
    {
        $given = self::pick(self::FIELDS, $headers);
        $computed = $this->function ? $this->computed($email) : [];
        $labels = $given + ($computed ?? []);
        if (isset($given['key'])) { // Kabar may know this key already, with its kind and reference
            foreach (array_intersect(['kind', 'reference'], array_keys(array_diff_key($labels, $given))) as $name) {
                unset($labels[$name]);
                $this->logger->warning("Ignored the $name from the labels function, because the email has X-Kabar-Key."
                    . ' Return the key from the function instead, or set X-Kabar-' . ucfirst($name) . '.');
            }
        }
        if (!isset($labels['key'])) {
            $labels['kind'] ??= $this->defaultKind?->__invoke($email);
        }
        $origin = $this->origin?->__invoke($email) ?? [];
        if (isset($given['reference']) || isset($computed['reference'])) { // meant for support to read
            unset($origin['secret']);
        }
        $secret = $labels['secret'] ?? $origin['secret'] ?? '';
        $labels['secret'] = preg_match('/^(|0|false|no)$/i', $secret) ? null : true;
        // A secret gets no key, because a retry may replace its code. A failed function may have meant a secret.
        if ($labels['secret']) {
            $labels['expiresAt'] = $origin['expiresAt'] ?? null;
        } elseif ($computed !== null) {
            $labels['key'] ??= $origin['key'] ?? null;
        }
        return array_filter($labels, fn (mixed $value): bool => $value !== null);
    }

    /** @return ?array<string, string> null if the function failed */
    private function computed(RawMessage $email): ?array
    {
        $inTransaction = $this->outbox->isInTransaction();
        try {
            $labels = $this->outbox->atomically(fn (): array => ($this->function)($email) ?? []);
            if ($unknown = implode(', ', array_keys(array_diff_key($labels, self::FROM_FUNCTION)))) {
                $this->logger->warning("Ignored the labels $unknown. Kabar takes key, kind, reference and secret.");
            }
            if (($labels['secret'] ?? null) === false) {
                $labels['secret'] = 'false'; // would otherwise count as blank
            }
            return self::pick(self::FROM_FUNCTION, $labels);
        } catch (Throwable $failure) {
            $isDeadlock = $failure instanceof DoctrineDeadlock || $failure instanceof LaravelDeadlock;
            if ($inTransaction && ($isDeadlock || !$this->outbox->isInTransaction())) {
                throw $failure; // the application's transaction is lost, so the row would be committed without it
            }
            $this->logger->warning("The labels function failed. Only the email's headers apply.", [
                'exception' => $failure,
            ]);
            return null;
        }
    }

    /**
     * @param array<string, string> $fields the row's field for each name
     * @param array<string, mixed> $values
     * @return array<string, string> without blank values
     */
    private static function pick(array $fields, array $values): array
    {
        $text = fn (string|int|bool|Stringable|null $value): string => trim((string) $value);
        $picked = array_map(fn (string $name): string => $text($values[$name] ?? null), array_flip($fields));
        return array_diff($picked, ['']);
    }
}
