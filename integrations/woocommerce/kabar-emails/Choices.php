<?php

declare(strict_types=1);

namespace KabarEmails;

/** Stores the decisions on which all requests must agree, also after a crash. The first one counts. */
final class Choices
{
    public function __construct(private readonly Database $db)
    {
    }

    /** @return ?string the earlier choice, or null if this is the first or cannot be stored */
    public function propose(string $name, string $choice): ?string
    {
        $insert = 'insert ignore into {prefix}kabar_choices (name, choice) values (%s, %s)';
        $select = 'select choice from {prefix}kabar_choices where name = %s';
        $read = fn (string $lock = ''): ?string => $this->db->select("$select $lock", $name)[0]->choice ?? null;
        // The first read is for a table that has lost its key.
        // A locking read also sees the winner from inside another plugin's transaction.
        return $this->db->attempt(fn (): ?string
            => $read() ?? ($this->db->execute($insert, $name, $choice) ? null : $read('lock in share mode')));
    }
}
