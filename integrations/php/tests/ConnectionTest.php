<?php

declare(strict_types=1);

namespace Kabar\Mailer\Tests;

use Closure;
use Illuminate\Support\Facades\DB;
use Kabar\Mailer\EmailState;

/** The mailer on another connection than the default, which is SQLite here. */
final class ConnectionTest extends LaravelCase
{
    use LaravelTable;

    protected function setUp(): void
    {
        parent::setUp();
        config(['database.connections.other' => config('database.connections.sqlite')]);
        config(['mail.mailers.kabar.connection' => 'other']);
        app('migrator')->reset(app('migrator')->paths());
        app('migrator')->run(app('migrator')->paths());
    }

    public function testEmailJoinsTheTransactionOfThatConnection(): void
    {
        DB::connection('other')->beginTransaction();
        $this->send(headers: ['X-Kabar-Reference' => 'joined']);
        DB::connection('other')->rollBack();
        $this->request('joined');

        $this->assertCount(1, $this->emails()->statuses('joined'));
        $this->assertSame([], $this->rows());
    }

    public function testRowsThatThePackageDoesNotWrite(): void
    {
        $this->withRow(function (Closure $update, int $reference): void {
            $update("status = 'held'");

            $this->assertSame(EmailState::Unknown, $this->emails()->statuses($reference)[0]->state);
            $update("status = 'DONE'");
            $this->assertSame(EmailState::Accepted, $this->emails()->statuses($reference)[0]->state);
            $update("type = 'refund'");
            $this->assertSame([], $this->emails()->statuses($reference));
        });
    }
}
