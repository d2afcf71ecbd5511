<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use RuntimeException;

/** Reads the emails that WordPress and Kabar have sent to a Mailpit on this machine. */
final class Mailpit
{
    public function __construct(private readonly int $httpPort, public readonly int $smtpPort)
    {
    }

    public function count(string $sender): int
    {
        return json_decode($this->get("search?limit=1&query=from:$sender"))->messages_count;
    }

    /** @return list<array<string, mixed>> one entry for each recipient of each email */
    public function mailbox(string $sender): array
    {
        $mailbox = [];
        foreach (json_decode($this->get("search?limit=10000&query=from:$sender"))->messages as $summary) {
            $email = json_decode($this->get("message/$summary->ID"));
            $source = $this->get("message/$summary->ID/raw");
            $files = [];
            foreach ([...$email->Attachments, ...$email->Inline] as $file) {
                $content = $this->get("message/$summary->ID/part/$file->PartID");
                // A PDF contains the time at which it was written, and a random id.
                $content = preg_replace('~/(CreationDate|ModDate) ?\([^)]*\)|/ID ?\[[^]]*]~', '', $content);
                $files["$file->FileName $file->ContentType $file->ContentID"] = hash('sha256', $content);
            }
            $hasText = preg_match('~^Content-Type: text/plain~mi', $source); // otherwise Mailpit derives one
            $entry = [
                'subject' => $email->Subject,
                'text' => $hasText ? rtrim(str_replace("\r\n", "\n", $email->Text)) : '',
                'html' => rtrim(str_replace("\r\n", "\n", $email->HTML)),
                'files' => $files,
                'fromName' => str_replace($sender, '', $email->From->Name),
                'addresses' => [$email->From->Address, $email->To, $email->Cc],
                'byKabar' => (bool) preg_match('/^X-Kabar-Event-Id:/mi', $source),
                'replyTo' => $email->ReplyTo[0]->Address ?? '',
                'cause' => preg_match('/^X-Cause: (\S+)/m', $source, $cause) ? $cause[1] : '',
            ];
            // Each of Kabar's copies has one recipient, whatever its headers say.
            $recipients = $entry['byKabar'] && preg_match('/^\s+for <(.+?)>;/m', $source, $received)
                ? [$received[1]]
                : array_column([...$email->To ?? [], ...$email->Cc ?? [], ...$email->Bcc ?? []], 'Address');
            foreach ($recipients as $recipient) {
                $mailbox[] = ['to' => $recipient] + $entry;
            }
        }
        return $mailbox;
    }

    private function get(string $path): string
    {
        $response = file_get_contents("http://127.0.0.1:$this->httpPort/api/v1/$path");
        return $response === false ? throw new RuntimeException('Is Mailpit running?') : $response;
    }
}
