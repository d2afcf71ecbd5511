<?php

declare(strict_types=1);

namespace Kabar\Mailer\Laravel;

use Illuminate\Contracts\Mail\Mailable;
use Illuminate\Mail\Events\MessageSending;
use Illuminate\Support\Str;
use Symfony\Component\Mime\RawMessage;
use WeakMap;

/** @internal Remembers each email's class, view data and callers, which Laravel does not pass to a transport. */
final class Origins
{
    private const RESERVED_KINDS = ['attachments', 'partials'];
    private const MAX_KIND_LENGTH = 64;
    private const FRAMES_TO_MAILABLE = 10;

    /** @var WeakMap<RawMessage, array<string, mixed>> */
    private WeakMap $data;
    /** @var WeakMap<RawMessage, array<string, ?string>> */
    private WeakMap $labels;

    public function __construct()
    {
        $this->data = new WeakMap();
        $this->labels = new WeakMap();
    }

    public function record(MessageSending $event): void
    {
        $data = $event->data;
        unset($data['message']); // refers to the email, which could then never be freed
        $data['__laravel_mailable'] ??= self::callingMailable();
        $this->data[$event->message] = $data;
        $this->labels[$event->message] = Callers::labels();
    }

    /** @return array<string, ?string> */
    public function labels(RawMessage $email): array
    {
        return $this->labels[$email] ?? [];
    }

    /** @return array<string, mixed> */
    public function data(RawMessage $email): array
    {
        return $this->data[$email] ?? [];
    }

    /** Returns order-shipped for App\Mail\OrderShipped, and null for an anonymous class. */
    public function kind(RawMessage $email): ?string
    {
        $data = $this->data($email);
        $class = $data['__laravel_notification'] ?? $data['__laravel_mailable'] ?? '';
        $name = str_contains($class, '@anonymous') ? '' : Str::ascii(class_basename($class));
        $words = preg_replace('/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/', '-', $name);
        $kind = trim(substr(Str::slug($words), 0, self::MAX_KIND_LENGTH), '-');
        return in_array($kind, self::RESERVED_KINDS, true) ? "$kind-email" : ($kind ?: null);
    }

    /** Laravel 10 does not name the mailable in the view data. */
    private static function callingMailable(): ?string
    {
        $options = DEBUG_BACKTRACE_PROVIDE_OBJECT | DEBUG_BACKTRACE_IGNORE_ARGS;
        foreach (array_column(debug_backtrace($options, self::FRAMES_TO_MAILABLE), 'object') as $caller) {
            if ($caller instanceof Mailable) {
                return $caller::class;
            }
        }
        return null;
    }
}
