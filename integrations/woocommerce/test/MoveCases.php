<?php

declare(strict_types=1);

namespace KabarEmails\Test;

/** A move of the site has dropped the tables' primary keys and AUTO_INCREMENT. */
final class MoveCases extends CaseSet
{
    private const NO_NUMBERING = 'modify id bigint not null';
    private const NO_KEY = self::NO_NUMBERING . ', drop primary key';

    protected function checkWordPressAloneSendsUntilTheRepair(): void
    {
        foreach (['card' => self::NO_KEY, 'reopened' => self::NO_NUMBERING] as $story => $damage) {
            $this->sql("alter table {prefix}rows $damage");
            $this->step('pay', $story);
            $this->expect([], $this->rows());
            $this->expectTexts(['notice-error', 'primary key', 'repair-mysql.sql'], $this->notices());
            $this->repairOutbox();
        }
        $this->request(Story::sweep(...));
        $this->step('note');
        $this->expect([10, ['customer_note']], [count($this->mailbox()), $this->rows()]);
        $this->expectNoText('primary key', $this->notices());
    }

    protected function checkTheKeyIsLostJustBeforeTheInsert(): void
    {
        $this->request(function (): void {
            Request::onWrite(fn (string $sql) => preg_match('/^insert into (\w+rows)/', $sql, $table)
                && $GLOBALS['wpdb']->dbh->query("alter table $table[1] " . self::NO_KEY));
            Story::step('note', self::order('card'));
        });
        $this->expect([1, []], [count($this->mailbox()), $this->rows()]);
    }

    protected function checkARowThatCannotBeDeletedGoesThroughWordPressOnly(): void
    {
        $this->crashAfterTheFirstRow('card', 'pay');
        $this->sql('alter table {prefix}rows ' . self::NO_KEY);
        $this->sql('update {prefix}rows set id = 0');
        $this->request(function (): void {
            add_filter('query', fn (string $sql): string => preg_replace('/^delete from \w+rows/', '$0_denied', $sql));
            Story::sweep();
        });
        $this->repairOutbox();
        $this->expect([5, ['done']], [count($this->mailbox()), $this->sql('select status from {prefix}rows')]);
    }

    protected function checkErasureKeepsTheRowsOfOtherCustomers(): void
    {
        $this->step('note');
        $this->step('note', 'pickup');
        $this->sql('alter table {prefix}rows ' . self::NO_KEY);
        $this->sql('update {prefix}rows set id = 0');
        $this->request(function (): void {
            $erase = apply_filters('wp_privacy_personal_data_erasers', [])['kabar-emails']['callback'];
            $erase(self::order('card')->get_billing_email());
        });
        $references = $this->sql("select json_value(payload, '$.reference') from {prefix}rows");
        $this->expect(["{$this->orderId('pickup')}"], $references);
    }

    protected function checkThePluginsOwnTablesLoseNoEmailAndAreRepaired(): void
    {
        $this->sql('alter table {prefix}kabar_changes ' . self::NO_KEY);
        foreach (['tokens', 'emails', 'choices'] as $table) {
            $this->sql("alter table {prefix}kabar_$table drop primary key");
        }
        $this->crashAfterTheFirstRow('card', 'pay');
        $this->step('pay', 'reopened');
        $this->sql('insert into {prefix}kabar_emails select * from {prefix}kabar_emails');
        $this->expectTexts(['primary key', 'kabar_changes', 'kabar_choices'], $this->notices());

        $this->page(fn () => deactivate_plugins(Installation::PLUGIN));
        $this->request(fn () => Installation::activate(Installation::PLUGIN));
        $this->request(Story::sweep(...));

        $this->expect([10, [], ''], [count($this->keys()), $this->mailbox(), $this->notices()]);
        $this->expect(['10'], $this->sql('select count(*) from {prefix}kabar_emails'));
    }

    private function repairOutbox(): void
    {
        $script = file_get_contents(__DIR__ . '/../../../examples/sql/repair-mysql.sql');
        $this->site->database(function (\wpdb $db) use ($script): void {
            mysqli_report(MYSQLI_REPORT_ERROR | MYSQLI_REPORT_STRICT);
            $script = preg_replace('/\bkabar_outbox\b/', "{$db->prefix}rows", $script);
            array_map($db->dbh->query(...), explode(";\n", trim($script)));
        });
    }
}
