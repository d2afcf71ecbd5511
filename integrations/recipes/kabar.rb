# frozen_string_literal: true

require 'json'
require 'openssl'
require 'securerandom'

# Action Mailer's delivery method :kabar. Inserts one row per recipient into kabar_outbox, in the current transaction.
class KabarDelivery
  MAX_BYTES = 7 * 1024 * 1024
  FIELDS = { kind: 'Kind', reference: 'Reference', customerEmail: 'Customer', brand: 'Brand' }.freeze
  INSERT = "insert into kabar_outbox (type, payload, reference_digest) values ('email', $1, $2)"

  attr_reader :settings

  def initialize(settings)
    @settings = settings
  end

  # @param mail [Mail::Message]
  # @raise if the email has no recipient, exceeds 7 MiB, or has X-Kabar-Key while KABAR_KEY_SALT is not set
  def deliver!(mail)
    fields = fields_of(mail).merge(message: { mime: mime_of(mail) })
    digest = fields[:reference] && OpenSSL::Digest.hexdigest('SHA256', fields[:reference])
    payloads = recipients_of(mail).map { |to| { key: key_for(label(mail, 'Key'), to), to: address_in(to), **fields } }
    as_writer { store(payloads, digest) }
  rescue StandardError => e
    reveal(e, mail)
    raise
  end

  private

  # Mail returns nil for some names without an address. With a row, Kabar reports them.
  def recipients_of(mail)
    recipients = mail.smtp_envelope_to.reject { name_part?(_1, mail) }.map { _1 || 'a name without an address' }
    raise ArgumentError, 'The email has no recipient.' if recipients.empty?

    recipients.uniq { |to| address_in(to).downcase }
  end

  # Mail splits "Lund, Ada <ada@example.com>" at the comma. A failed row for "Lund" would invite a second email.
  def name_part?(recipient, mail)
    fields = %w[to cc bcc].flat_map { mail[_1]&.unparsed_value }
    !recipient&.include?('@') && fields.grep(/(\A|,)[^@,]*#{Regexp.escape(recipient.to_s)}\s*,[^@]*</).any?
  end

  # Mail keeps a name that it cannot parse, as in "Ada [Sales] <ada@example.com>".
  def address_in(recipient) = recipient[/\A[^<>@]*<([^<>]+)>\s*\z/, 1] || recipient

  def fields_of(mail)
    secret = !(label(mail, 'Secret') || 'no').match?(/\A(0|false|no)\z/i)
    FIELDS.transform_values { |name| label(mail, name) }.merge(secret: secret).compact_blank
  end

  def label(mail, name)
    Array.wrap(mail["X-Kabar-#{name}"]).first&.value.to_s.scrub.strip.presence
  end

  def mime_of(mail)
    mime = mail.encoded
    return [mime].pack('m0') if mime.bytesize <= MAX_BYTES

    raise ArgumentError, "The email has #{mime.bytesize} bytes, and Kabar accepts at most #{MAX_BYTES}."
  end

  # Never change this: a repeated email would get a new key, and be sent again.
  def key_for(key, to)
    return SecureRandom.uuid unless key

    salt = ENV.fetch('KABAR_KEY_SALT', '')
    if salt.empty?
      raise 'An email with X-Kabar-Key requires KABAR_KEY_SALT. Set it to the output of "openssl rand -hex 16".'
    end

    "#{key}-#{OpenSSL::HMAC.hexdigest('SHA256', salt, "kabar #{key} #{to.downcase}")[0, 16]}"
  end

  # Any role but the reading one stays, because the application's transaction is on its connection.
  def as_writer(&)
    role = ActiveRecord::Base.current_role
    ActiveRecord::Base.connected_to(role: role == ActiveRecord.reading_role ? ActiveRecord.writing_role : role, &)
  end

  # A read-only transaction cannot insert, so its email takes another connection.
  def store(payloads, digest)
    pool = ActiveRecord::Base.connection_pool
    pool.with_connection { |db| insert(db, payloads, digest) }
  rescue ActiveRecord::StatementInvalid => e
    raise unless defined?(PG) && e.cause.is_a?(PG::ReadOnlySqlTransaction)

    insert(other = pool.checkout, payloads, digest)
  ensure
    pool.checkin(other) if other
  end

  # Nested, so that a failed insert leaves no row and does not abort a PostgreSQL transaction.
  def insert(db, payloads, digest)
    db.transaction(requires_new: true) do
      payloads.each { |payload| insert_row(db, [JSON.generate(payload, ascii_only: true), digest]) }
    end
  end

  # PostgreSQL logs a failed statement, but not its parameters. Rails' adapters for MySQL bind none by default.
  def insert_row(db, values)
    return db.exec_query(INSERT, 'Kabar', values) if db.adapter_name.match?(/postg/i)

    db.execute(ActiveRecord::Base.sanitize_sql([INSERT.gsub(/\$\d/, '?'), *values]))
  end

  # Without raise_delivery_errors, which Rails switches off in development, Action Mailer logs the email as delivered.
  def reveal(error, mail)
    mail.raise_delivery_errors = true if defined?(Rails.env) && Rails.env.development?
    cause = error.message[/.*/] # PostgreSQL's second line quotes the row
    ActionMailer::Base.logger&.error("Failed to store the email: #{cause}") unless mail.raise_delivery_errors
  end
end

ActiveSupport.on_load(:action_mailer) { add_delivery_method :kabar, KabarDelivery }
