<?php

declare(strict_types=1);

namespace Kabar\Mailer;

use Closure;
use Psr\Log\LoggerInterface;
use Stringable;
use Symfony\Component\Mime\RawMessage;
use Throwable;

/** @internal Combines an email's X-Kabar-* headers with the result of the application's function. */
final class Labels
{
    private const FROM_FUNCTION = ['key' => 'key', 'kind' => 'kind', 'reference' => 'reference', 'secret' => 'secret'];
    private const FIELDS = self::FROM_FUNCTION + ['customer' => 'customerEmail', 'brand' => 'brand'];

    public function __construct(
        private readonly ?Closure $function,
        private readonly ?Closure $defaultKind,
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
        if (isset($given['key'])) { // Kabar may know this key already, with its kind and reference
            unset($computed['kind'], $computed['reference']);
        }
        $labels = $given + $computed;
        if (!isset($labels['key'])) {
            $labels['kind'] ??= $this->defaultKind?->__invoke($email);
        }
        $labels['secret'] = preg_match('/^(|0|false|no)$/i', $labels['secret'] ?? '') ? null : true;
        return array_filter($labels, fn (mixed $value): bool => $value !== null);
    }

    /** @return array<string, string> */
    private function computed(RawMessage $email): array
    {
        try {
            $labels = $this->outbox->atomically(fn (): array => ($this->function)($email) ?? []);
            if ($unknown = implode(', ', array_keys(array_diff_key($labels, self::FROM_FUNCTION)))) {
                $this->logger->warning("Ignored the labels $unknown. Kabar takes key, kind, reference and secret.");
            }
            return self::pick(self::FROM_FUNCTION, $labels);
        } catch (Throwable $failure) {
            $this->logger->warning("The labels function failed. Only the email's headers apply.", [
                'exception' => $failure,
            ]);
            return [];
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
