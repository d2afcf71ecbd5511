# frozen_string_literal: true

require_relative 'shop'
require './integrations/recipes/create_kabar_outbox'

ActiveRecord::Migration.verbose = false

# Each test starts with the table of postgresql.sql, in a transaction that is rolled back.
class MigrationTest < ShopTest
  GRANT = 'grant select, insert, update, delete on kabar_outbox to kabar;'

  def setup
    db.begin_transaction(joinable: false)
    db.execute("drop table kabar_outbox; #{File.read('examples/sql/postgresql.sql')}")
  end

  def teardown = db.rollback_transaction

  def test_creates_the_documented_table_to_which_kabar_can_write
    documented = definition
    db.drop_table(:kabar_outbox)
    CreateKabarOutbox.migrate(:up)

    assert_equal documented, definition
    assert_kabar_inserts GRANT
  end

  def test_table_survives_schema_rb
    documented = definition
    db.drop_table(:kabar_outbox)
    CreateKabarOutbox.migrate(:up)
    load_from_schema_rb

    assert_equal 1, rows.size
    assert_kabar_inserts GRANT + File.read('integrations/recipes/README.md')[/^```sql\n(.*?)^```/m, 1]
    assert_equal documented, definition
  end

  def test_keeps_the_rows_of_an_existing_table_and_reuses_no_id
    deliver
    deleted = rows.first['id']
    CreateKabarOutbox.migrate(:up)

    assert_equal 1, db.select_value('select count(*) from kabar_outbox')
    assert_operator rows.first['id'], :>, deleted
    load_from_schema_rb

    assert_equal 1, rows.size
  end

  def test_repairs_a_table_from_an_earlier_schema_rb
    load_from_schema_rb
    CreateKabarOutbox.migrate(:up)

    assert_equal 1, rows.size
  end

  def test_gives_up_before_the_shop_notices_its_wait_for_the_table
    CreateKabarOutbox.migrate(:up)

    assert_equal '3s', db.select_value('show lock_timeout')
  end

  private

  # Omits the other tests' tables.
  def load_from_schema_rb
    dump = ActiveRecord::SchemaDumper.dump(ActiveRecord::Base.connection_pool, StringIO.new).string
    ActiveRecord::Schema.define { instance_eval(dump[/^  create_table "kabar_outbox".*?^  end$/m]) }
  end

  def definition
    columns = db.columns(:kabar_outbox).map { |c| [c.name, c.sql_type, c.null, c.default, c.default_function] }
    [columns.reject { |name, *| name == 'id' }.sort, db.select_values(<<~SQL).sort]
      select pg_get_indexdef(indexrelid) from pg_index where indrelid = 'kabar_outbox'::regclass
      union select pg_get_constraintdef(oid) from pg_constraint where conrelid = 'kabar_outbox'::regclass
      union select unnest(reloptions) from pg_class where oid = 'kabar_outbox'::regclass
    SQL
  end

  # The tests' user cannot create a role, so it keeps only the privileges of Kabar's.
  def assert_kabar_inserts(grants)
    db.execute('revoke all on kabar_outbox, kabar_outbox_id_seq from current_user')
    db.execute(grants.gsub(/to kabar\b/, 'to current_user'))

    assert_equal 1, db.execute("insert into kabar_outbox (type) values ('kabar-erasure')").cmd_tuples
  end
end
