# frozen_string_literal: true

# Creates Kabar's table on PostgreSQL, or adapts the existing one, so that it survives db/schema.rb.
class CreateKabarOutbox < ActiveRecord::Migration[7.2]
  TABLE = <<~SQL
    create table kabar_outbox (
      id               bigint primary key,
      type             text,
      payload          text,
      created_at       timestamptz not null default clock_timestamp(),
      reference_digest varchar(64),
      status           text not null default 'waiting' check (status in ('waiting', 'done', 'failed')),
      error            text,
      warnings         text,
      order_number     text,
      processed_at     timestamptz,
      due_ms           bigint not null default 0,
      waited_ms        bigint not null default 0,
      outcome          text
    ) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_index_cleanup = on);

    create index kabar_outbox_due on kabar_outbox (status, due_ms, id);
    create index kabar_outbox_order on kabar_outbox (order_number) where status = 'waiting' and order_number is not null;
    create index kabar_outbox_correction on kabar_outbox (status) where status <> 'done' and lower(type) like '%correction%';
    create index kabar_outbox_reference on kabar_outbox (reference_digest) where reference_digest is not null;
  SQL

  NEXT_ID = "select greatest(nextval(pg_get_serial_sequence('kabar_outbox', 'id')), max(id) + 1, 1) from kabar_outbox"

  # schema.rb loses an identity column, but keeps this equivalent of bigserial.
  def up
    execute TABLE unless table_exists?(:kabar_outbox)
    execute "set local lock_timeout = '3s'; lock table kabar_outbox" # the shop's inserts queue behind this wait
    execute <<~SQL
      alter table kabar_outbox alter id drop identity if exists;
      create sequence if not exists kabar_outbox_id_seq start #{select_value(NEXT_ID)} owned by kabar_outbox.id;
      alter table kabar_outbox alter id set default nextval('kabar_outbox_id_seq');
      -- Kabar inserts rows too, and its grant on the table does not cover a sequence.
      grant usage on sequence kabar_outbox_id_seq to public;
    SQL
  end

  # Keeps the table, which may hold unsent emails.
  def down; end
end
