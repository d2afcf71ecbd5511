<?php

declare(strict_types=1);

namespace KabarEmails;

/** Removes the plugin's data from every site. kabar_outbox stays, because Kabar still sends its waiting rows. */
final class Uninstaller
{
    public function __construct(private readonly Database $db)
    {
    }

    public function run(): void
    {
        if (!is_multisite()) {
            $this->db->attempt($this->clearSite(...));
            return;
        }
        foreach (get_sites(['fields' => 'ids', 'number' => 0]) as $id) {
            switch_to_blog($id);
            $this->db->attempt($this->clearSite(...));
            restore_current_blog();
        }
    }

    private function clearSite(): void
    {
        wp_clear_scheduled_hook(Sweep::HOOK);
        $options = "select option_name from {prefix}options where left(option_name, 13) = 'kabar_emails_'";
        $options = array_column($this->db->select($options), 'option_name');
        if ($this->hasInterruptedEmails()) { // a new installation needs the records and the site's secret to send them
            array_map(delete_option(...), array_diff($options, ['kabar_emails_site']));
            $this->db->execute('update {prefix}kabar_emails set recipient = null');
        } else {
            array_map(delete_option(...), $options);
            $this->db->execute('drop table if exists ' . implode(', ', Schema::tables('{prefix}')));
        }
    }

    private function hasInterruptedEmails(): bool
    {
        global $wpdb;
        $pending = 'select 1 from {prefix}kabar_changes where ' . Changes::UNFINISHED
            . " and pending <> '[]' and created_at >= unix_timestamp() - %d limit 1";
        return $this->db->select('show tables like %s', $wpdb->esc_like("{$wpdb->prefix}kabar_changes"))
            && $this->db->select($pending, Changes::MAX_AGE_DAYS * DAY_IN_SECONDS);
    }
}
