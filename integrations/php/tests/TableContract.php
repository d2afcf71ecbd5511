<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Closure;
use Kabar\Mailer\Emails;
use Kabar\Mailer\EmailState;
use PDO;
use Symfony\Component\Console\Command\Command;
use Symfony\Component\Console\Tester\CommandTester;
use Throwable;

/** What both frameworks report about the table. */
trait TableContract
{
    abstract private function pdo(): PDO;

    /** Sends an email in a transaction, commits, and ends the request. */
    abstract private function request(string $reference): void;

    abstract private function emails(): Emails;

    abstract private function command(?string $salt = 'salt'): Command;

    abstract protected function log(): string;

    public function testMissingTableIsLoggedWithItsFixAndFailsTheCommand(): void
    {
        Example::takeErrorLog();
        $this->pdo()->exec('alter table kabar_outbox rename to elsewhere');
        try {
            $this->assertStringContainsString('kabar_outbox', $this->failureOf(fn () => $this->request('7')));
            $this->assertStringContainsString('not sent. The table is missing. Create it', Example::takeErrorLog());
            $this->assertCheck(1, 'The table is missing');
        } finally {
            $this->pdo()->exec('alter table elsewhere rename to kabar_outbox');
        }
    }

    public function testMissingSaltFailsTheCommandAndHidesNoOtherProblem(): void
    {
        $this->withRow(function (Closure $update): void {
            $this->assertCheck(1, 'KABAR_KEY_SALT is not set', salt: null);
            $this->assertCheck(1, 'KABAR_KEY_SALT is not set', salt: '');
            $update("created_at = '2020-01-01'");
            $this->assertCheck(1, 'over five minutes: 1.', salt: null);
        });
    }

    public function testUnreadRowIsLoggedOnceInFiveMinutesAndFailsTheCommand(): void
    {
        $this->withRow(function (Closure $update): void {
            $zone = $this->pdo()->getAttribute(PDO::ATTR_DRIVER_NAME) === 'pgsql' ? 'Z' : '';
            $update('created_at = ?', gmdate('Y-m-d H:i:s', time() - 240) . $zone);
            $this->assertCheck(0, 'No email has waited');
            $update('created_at = ?', gmdate('Y-m-d H:i:s', time() - 310) . $zone);
            $this->assertCheck(1, 'over five minutes: 1.');

            foreach ([[300, 1], [0, 1], [240, 1], [60, 2]] as [$seconds, $warnings]) {
                Example::advanceTimers($seconds);
                $this->request('7');
                $this->assertSame($warnings, substr_count($this->log(), 'over five minutes'));
            }
            $update("status = 'done'");
            $this->assertCheck(0, 'No email has waited');
        });
    }

    public function testThreeLateEmailsAfterTheNewestOutcomeFailTheCommand(): void
    {
        foreach (['sent late late late', 'paid late order expired late recent'] as $history) {
            $this->withHistory($history, function (): void {
                $this->assertCheck(1, 'paused, behind or down');
                $this->withoutColumn('outcome', fn () => $this->assertCheck(0, 'No email has waited'));
            });
        }
    }

    public function testCommandPassesWithoutThatEvidence(): void
    {
        $histories = [
            'late late late',
            'late sent late late',
            'sent late late recent erased order',
            'sent late late late paid',
        ];
        foreach ($histories as $history) {
            $this->withHistory($history, fn () => $this->assertCheck(0, 'No email has waited'));
        }
    }

    public function testStatusFollowsTheRow(): void
    {
        $this->withRow(function (Closure $update, int $reference): void {
            $cases = [
                ['waiting', null, null, EmailState::Waiting, null],
                ['waiting', 'retrying', null, EmailState::Waiting, 'retrying'],
                ['waiting', null, 'sent ID', EmailState::Sent, null],
                ['failed', 'kind must be', null, EmailState::Rejected, 'kind must be'],
                ['done', null, null, EmailState::Accepted, null],
                ['done', 'expired', null, EmailState::Accepted, null],
                ['done', 'erased', null, EmailState::Erased, null],
                ['done', null, 'erased ID', EmailState::Erased, null],
                ['done', null, 'failed ID', EmailState::Failed, null],
                ['done', null, 'attention ID REJECTED', EmailState::NeedsAttention, 'REJECTED'],
                ['done', 'expired', 'discarded ID', EmailState::Discarded, null],
                ['done', null, 'opened ID TWICE', EmailState::Unknown, null],
                ['done', 'erased', 'sent ID', EmailState::Sent, null],
            ];
            $read = fn (): object => $this->emails()->statuses($reference)[0];
            foreach ($cases as [$status, $error, $outcome, $state, $reason]) {
                $update('status = ?, error = ?, outcome = ?', $status, $error, $outcome);
                $this->assertSame([$state, $reason], [$read()->state, $read()->reason]);
            }
            $this->assertEqualsWithDelta(time(), $read()->time->getTimestamp(), 60);
            $this->withoutColumn('outcome', fn () => $this->assertSame(EmailState::Unknown, $read()->state));
        });
    }

    public function testAnyReferenceFindsItsEmailsOldestFirst(): void
    {
        $this->withRow(function (): void {
            foreach ([" 注文'%  1 ", "Caf\xE9", str_repeat('long ', 2000)] as $reference) {
                $this->request($reference);
                $this->request($reference);

                $this->assertCount(2, $found = $this->emails()->statuses($reference));
                $this->assertLessThan($found[1]->id, $found[0]->id);
                $row = $this->pdo()->query("select * from kabar_outbox where id = {$found[0]->id}")->fetch();
                $this->assertSame(hash('sha256', json_decode($row['payload'])->reference), $row['reference_digest']);
            }
            $this->assertSame([], $this->emails()->statuses('%'));
        });
    }

    public function testSendingOutlastsTheColumn(): void
    {
        $this->withRow(function (Closure $update, int $reference): void {
            $statuses = fn (): array => $this->emails()->statuses($reference);
            $this->withoutColumn('reference_digest', function () use ($reference, $statuses): void {
                $this->request("$reference");
                $this->assertStringContainsString('Run the migration add_reference', $this->failureOf($statuses));
            });
            $this->request("$reference"); // does not try the column yet
            Example::advanceTimers(60);
            $this->request("$reference");

            $this->assertCount(2, $statuses());
            $rows = $this->pdo()->query("select id from kabar_outbox where id >= {$statuses()[0]->id}");
            $this->assertCount(4, $rows->fetchAll());
        });
    }

    /** Passes a function that updates a new email's row, and its reference. Deletes the test's rows afterwards. */
    private function withRow(Closure $test): void
    {
        $this->request((string) $reference = random_int(1_000_000, PHP_INT_MAX));
        $id = $this->pdo()->query('select max(id) from kabar_outbox')->fetchColumn();
        try {
            $test(fn (string $columns, ?string ...$values): bool =>
                $this->pdo()->prepare("update kabar_outbox set $columns where id = $id")->execute($values), $reference);
        } finally {
            $this->pdo()->exec("delete from kabar_outbox where id >= $id");
        }
    }

    /** Appends done rows, oldest first. */
    private function withHistory(string $names, Closure $test): void
    {
        $this->withRow(function () use ($names, $test): void {
            $rows = [
                'sent' => ['email', null, 'sent ID', 16],
                'paid' => ['payment', null, 'sent ID', 1],
                'late' => ['email', null, null, 16],
                'recent' => ['email', null, null, 14],
                'expired' => ['email', 'expired', null, 16],
                'erased' => ['email', 'erased', null, 16],
                'order' => ['order', null, null, 16],
            ];
            $zone = $this->pdo()->getAttribute(PDO::ATTR_DRIVER_NAME) === 'pgsql' ? 'Z' : '';
            $insert = $this->pdo()->prepare(
                "insert into kabar_outbox (status, type, error, outcome, created_at) values ('done', ?, ?, ?, ?)",
            );
            foreach (explode(' ', $names) as $name) {
                [$type, $error, $outcome, $minutes] = $rows[$name];
                $insert->execute([$type, $error, $outcome, gmdate('Y-m-d H:i:s', time() - 60 * $minutes) . $zone]);
            }
            $test();
        });
    }

    private function withoutColumn(string $column, Closure $test): void
    {
        $this->pdo()->exec("alter table kabar_outbox rename column $column to elsewhere");
        try {
            $test();
        } finally {
            $this->pdo()->exec("alter table kabar_outbox rename column elsewhere to $column");
        }
    }

    private function assertCheck(int $code, string $output, ?string $salt = 'salt'): void
    {
        $tester = new CommandTester($this->command($salt));
        $this->assertSame($code, $tester->execute([]), $tester->getDisplay());
        $this->assertStringContainsString($output, $tester->getDisplay());
    }

    private function failureOf(Closure $work): string
    {
        try {
            $work();
        } catch (Throwable $failure) {
            return $failure->getMessage();
        }
        $this->fail('The call must throw');
    }
}
