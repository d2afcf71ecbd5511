# frozen_string_literal: true

require_relative 'shop'

# Leaves its committed rows in the table, where MailTransportsIT lets Kabar deliver them.
class KabarTest < ShopTest
  def test_rolls_back_an_email
    ActiveRecord::Base.transaction do
      deliver(to: address('rollback'))

      assert_equal 1, db.select_value("select count(*) from kabar_outbox where payload like '%rails-rollback@%'")
      raise ActiveRecord::Rollback
    end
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

  def test_name_with_a_comma_is_no_recipient_of_its_own
    %i[to cc bcc].product(['Dr. Lund, Ada', 'Lund, Ada', 'Lund, Jr., Ada']).each do |field, name|
      found = payloads(to: nil, field => "#{name} <ada@example.com>", 'X-Kabar-Key': '1')

      assert_equal(['ada@example.com'], found.map { |row| row['to'] })
    end
  end

  def test_name_beside_a_plain_address_gets_a_row_so_that_kabar_reports_it
    ['Ani, budi@example.com', 'Dr. Lund, budi@example.com', ['Ani', 'Budi <budi@example.com>']].each do |to|
      assert_equal([false, true], payloads(to: to).map { |row| row['to'].include?('@') })
    end
  end

  # The key is that of 0.14.0.
  def test_name_that_the_parser_rejects_does_not_cost_the_email
    row, = payloads(to: 'Ada [Sales] <ada@example.com>', 'X-Kabar-Key': '1')
    two = 'Ada [Sales] <ada@example.com>, Budi <budi@example.com>'

    assert_equal %w[1-5de4be8cfb38d43a ada@example.com], row.values_at('key', 'to')
    assert_equal 1, rows(to: 'Ada [Sales] <ada@example.com>', cc: 'Ada@example.com').size
    assert_equal two, payloads(to: two).first['to']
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
    found = rolled_back do
      db.execute("alter table kabar_outbox add check (payload not like '%rails-full@%') not valid")
      assert_raises(ActiveRecord::StatementInvalid) { deliver(cc: address('full')) }
    end

    assert_empty found
  end
end
