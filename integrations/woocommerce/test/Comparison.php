<?php

declare(strict_types=1);

namespace KabarEmails\Test;

use RuntimeException;

/** Compares each run's mailbox with that of WooCommerce alone. */
final class Comparison
{
    /** Seconds */
    private const TIMEOUT = 240;

    /** Each must be in some email, which shows that the other plugins have taken part. */
    private const FEATURES = [
        'invoice-', 'TRACK', 'Sie haben 14 Tage', '11249', 'Market Square', 'Rinse it first', 'DE02120300000000202051',
        'download_file', 'renewal order', 'vendor2@example.com', 'archive@example.com',
    ];

    public function __construct(private readonly Installation $site)
    {
    }

    public function run(): bool
    {
        $runs = $this->site->results();
        $alone = $this->site->mailpit->mailbox($runs['alone']['sender']);
        $all = json_encode($alone);
        $absent = array_filter(self::FEATURES, fn (string $feature): bool => !str_contains($all, $feature));
        $passed = !$absent || !print('No email contains ' . implode(', ', $absent) . "\n");

        foreach (array_diff_key($runs, ['alone' => true]) as $name => $run) {
            $this->awaitKabar($run['sender']);
            $mailbox = $this->site->mailpit->mailbox($run['sender']);
            if ($name === 'plugin') {
                $expected = array_map(self::content(...), $alone);
                $arrived = array_map(self::content(...), $mailbox);
            } else {
                $causes = array_merge(...$run['orders']);
                $due = array_filter($alone, fn (array $email): bool => in_array($email['cause'], $causes, true));
                [$expected, $arrived] = [array_map(self::summary(...), $due), array_map(self::summary(...), $mailbox)];
            }
            [$missing, $extra] = [self::without($expected, $arrived), self::without($arrived, $expected)];
            $counts = array_map(count(...), [$expected, $arrived, $missing, $extra]);
            printf("%s %s: %d expected, %d arrived, %d missing, %d extra\n", $this->site->storage, $name, ...$counts);
            if (str_starts_with($name, 'control')) { // shows that the faults do harm without the plugin
                $passed = $missing && $extra && $passed;
                continue;
            }
            array_map(fn (string $email): int => print("  missing: $email\n"), $missing);
            array_map(fn (string $email): int => print("  extra:   $email\n"), $extra);
            $passed = !$missing && !$extra && $passed;
        }
        return $passed;
    }

    /** Waits until every row has been read, and each key has had the time to become an email. */
    private function awaitKabar(string $sender): void
    {
        $sql = "select count(distinct json_extract(payload, '$.key')) as emails, sum(status = 'waiting') as waiting,
            sum(outcome is null) as unsent, max(coalesce(error, warnings)) as complaint from kabar_outbox
            where instr(from_base64(json_value(payload, '$.message.mime')), '$sender')";
        for ($deadline = time() + self::TIMEOUT; time() < $deadline; sleep(2)) {
            $rows = $this->site->database(fn (\wpdb $db): object => $db->get_row($sql));
            if (!$rows->waiting && $rows->complaint) {
                throw new RuntimeException("Kabar complains about a row: $rows->complaint");
            }
            if (!$rows->waiting && !$rows->unsent && $this->site->mailpit->count($sender) >= $rows->emails) {
                return;
            }
        }
        throw new RuntimeException('Kabar has not sent all rows to Mailpit. Run "kabar doctor".');
    }

    /** @param array<string, mixed> $email */
    private static function content(array $email): string
    {
        $hash = fn (string $part): string => "$part=" . crc32(serialize($email[$part]));
        $hashes = array_map($hash, ['text', 'html', 'files', 'fromName', 'addresses', 'replyTo']);
        return self::summary($email) . ' ' . implode(' ', $hashes);
    }

    /**
     * An email that the sweep writes later shows the order as it is then, so only these must be equal.
     *
     * @param array<string, mixed> $email
     */
    private static function summary(array $email): string
    {
        return "{$email['to']} | {$email['subject']} | " . count($email['files']) . ' files';
    }

    /**
     * @param array<string> $all
     * @param array<string> $others
     * @return array<string> with each removed as often as it is among the others
     */
    private static function without(array $all, array $others): array
    {
        foreach ($others as $other) {
            $index = array_search($other, $all, true);
            if ($index !== false) {
                unset($all[$index]);
            }
        }
        return $all;
    }
}
