<?php

// phpcs:disable PSR1.Classes.ClassDeclaration.MultipleClasses -- the classes of a small Laravel application

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Foundation\Auth\User as Authenticatable;
use Illuminate\Mail\Mailable;
use Illuminate\Mail\Mailables\Attachment;
use Illuminate\Mail\Mailables\Content;
use Illuminate\Mail\Mailables\Envelope;
use Illuminate\Mail\Mailables\Headers;
use Illuminate\Notifications\Messages\MailMessage;
use Illuminate\Notifications\Notifiable;
use Illuminate\Notifications\Notification;

final class User extends Authenticatable
{
    use Notifiable;

    public $timestamps = false;
    protected $guarded = [];
}

final class Receipt extends Mailable
{
    public function __construct(public string $number, public int $total = 12, private readonly ?string $key = null)
    {
    }

    public function envelope(): Envelope
    {
        return new Envelope(subject: "Your order $this->number");
    }

    public function content(): Content
    {
        return new Content(markdown: 'receipt', with: ['logo' => Example::LOGO]);
    }

    /** @return list<Attachment> */
    public function attachments(): array
    {
        return [Attachment::fromData(fn (): string => Example::PDF, 'invoice.pdf')->withMime('application/pdf')];
    }

    public function headers(): Headers
    {
        return new Headers(text: array_filter(['X-Kabar-Key' => $this->key, 'X-Kabar-Reference' => $this->number]));
    }
}

final class TwoTickets extends Mailable
{
    public function send(mixed $mailer): void
    {
        foreach (['Outward', 'Return'] as $ticket) {
            $this->html($ticket);
            parent::send($mailer);
        }
    }
}

final class Shipped extends Notification implements ShouldQueue
{
    use Queueable;

    /** @return list<string> */
    public function via(): array
    {
        return ['mail'];
    }

    public function toMail(): MailMessage
    {
        return (new MailMessage())->line('Your order has shipped.');
    }
}
