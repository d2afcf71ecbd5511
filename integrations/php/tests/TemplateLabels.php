<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Symfony\Bridge\Twig\Mime\TemplatedEmail;
use Symfony\Component\Mime\RawMessage;

/** The labels function of the Symfony application. */
final class TemplateLabels
{
    /** @return ?array<string, ?string> */
    public function __invoke(RawMessage $email): ?array
    {
        return $email instanceof TemplatedEmail ? ['reference' => $email->getContext()['order'] ?? null] : null;
    }
}
