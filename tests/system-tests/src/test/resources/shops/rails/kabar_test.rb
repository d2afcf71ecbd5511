# frozen_string_literal: true

require 'action_mailer'
require 'active_record'
require 'minitest/autorun'
require './integrations/recipes/kabar'

ActiveRecord::Base.establish_connection(ENV.fetch('KABAR_TEST_DATABASE_URL'))
ActionMailer::Base.delivery_method = :kabar

# Takes its headers from each test.
class ShopMailer < ActionMailer::Base
  default from: 'Toko Sari <shop@shop.example>', subject: 'Hello'

  def note(options)
    mail(body: 'Dear Sari 🌸', **options)
  end
end

# Leaves its committed rows in the table, where MailTransportsIT lets Kabar deliver them.
class KabarTest < Minitest::Test
  def test_rolls_back_an_email
    assert_equal 1, payloads(to: address('rollback')).size
  end

  def test_inserts_a_repeated_key_with_cc_and_bcc_and_a_secret
    copies = { cc: address('cc'), bcc: address('bcc'), 'X-Kabar-Key': 'rails-1042' }
    deliver(to: address('to'), **copies)
    deliver(to: address('TO'), **copies)
    deliver(to: address('secret'), 'X-Kabar-Secret': true)
  end

  def test_inserts_an_email_that_the_php_package_has_sent
    deliver(to: 'Php-Keys@customers.kabar.example', 'x-kabar-key': 'upgrade-1', 'X-Kabar-Kind': 'note',
            'X-Kabar-Reference': 0)
  end

  # The key and the digest are those of the PHP package.
  def test_headers_become_fields_in_ascii
    row, = rows(to: 'Sari <Sari@example.com>', 'X-Kabar-Key': ' 注文  2 ', 'x-kabar-reference': ' 注文 ',
                'X-Kabar-Kind': 'note', 'X-Kabar-Secret': 'TRUE', 'X-Kabar-Customer': 'budi@example.com',
                'X-Kabar-Brand': "tea's ?")

    assert_predicate row['payload'], :ascii_only?
    assert_equal '266125ddb97f1877b7dbff6bf88d9d0d0b5e4fb2f8ec473c395fd467df352e9b', row['reference_digest']
    assert_equal({ key: '注文  2-3192561dd194626e', to: 'Sari@example.com', kind: 'note', reference: '注文',
                   secret: true, customerEmail: 'budi@example.com', brand: "tea's ?" },
                 JSON.parse(row['payload'], symbolize_names: true).except(:message))
  end

  def test_blank_header_counts_as_absent
    ['', ' ', false, nil].each do |value|
      first, second = Array.new(2) do
        payloads('X-Kabar-Key': value, 'X-Kabar-Reference': value, 'X-Kabar-Secret': value).first
      end

      assert_equal %w[key to message], first.keys
      refute_equal first['key'], second['key']
    end
  end

  def test_secret_can_be_switched_off
    [0, 'False', 'no'].each { |value| refute_includes payloads('X-Kabar-Secret': value).first, 'secret' }
  end

  def test_each_mailbox_gets_one_row_which_does_not_name_the_bcc
    found = payloads(to: 'Ani@example.com', cc: 'ani@example.com', bcc: 'budi@example.com')

    assert_equal(%w[Ani@example.com budi@example.com], found.map { |row| row['to'] })
    refute_match(/budi@|bcc:/i, found.first.dig('message', 'mime').unpack1('m'))
  end

  def test_invalid_address_gets_a_row_so_that_kabar_reports_it
    ['ani@example.com@example.net', 'Ani'].each { |to| assert_equal to, payloads(to: to).first['to'] }
  end

  def test_only_a_key_requires_the_salt
    salt = ENV.delete('KABAR_KEY_SALT')

    assert_match 'requires KABAR_KEY_SALT', assert_raises(RuntimeError) { rows('X-Kabar-Key': '1') }.message
    assert_equal 1, rows.size
  ensure
    ENV['KABAR_KEY_SALT'] = salt
  end

  def test_raises_for_an_email_that_kabar_would_not_send
    assert_match 'no recipient', assert_raises(ArgumentError) { rows(to: []) }.message
    assert_match 'at most 7340032', assert_raises(ArgumentError) { rows(body: "#{'x' * 70}\n" * 105_000) }.message
  end

  def test_failed_insert_leaves_no_row_and_keeps_the_transaction
    inserted = rolled_back do
      db.execute("alter table kabar_outbox add check (payload not like '%rails-full@%') not valid")
      assert_raises(ActiveRecord::StatementInvalid) { deliver(cc: address('full')) }
    end

    assert_empty inserted
  end

  private

  def address(name) = "rails-#{name}@customers.kabar.example"

  def db = ActiveRecord::Base.connection

  def deliver(**options) = ShopMailer.note({ to: address('ani') }.merge(options)).deliver_now

  def rows(**options) = rolled_back { deliver(**options) }

  def payloads(**options) = rows(**options).map { |row| JSON.parse(row['payload']) }

  # Returns the rows that the block had inserted.
  def rolled_back
    last = db.select_value('select coalesce(max(id), 0) from kabar_outbox')
    inserted = nil
    ActiveRecord::Base.transaction do
      yield
      inserted = db.select_all("select * from kabar_outbox where id > #{last} order by id").to_a
      raise ActiveRecord::Rollback
    end
    inserted
  end
end
