# frozen_string_literal: true

# A Rails application in development, with a replica and the recipe as an initializer.
ENV['RAILS_ENV'] = 'development'

require 'rails'
require 'action_mailer/railtie'
require 'active_record/railtie'
require 'minitest/autorun'
require 'tmpdir'

LOG = StringIO.new
ROOT = Pathname(Dir.mktmpdir)
Minitest.after_run { ROOT.rmtree }

database = { 'url' => ENV.fetch('KABAR_TEST_DATABASE_URL'), 'pool' => 2 }
replica = database.merge('replica' => true, 'variables' => { 'default_transaction_read_only' => 'on' })
ROOT.join('config/initializers').mkpath
ROOT.join('config/database.yml').write({ 'development' => { 'primary' => database, 'replica' => replica } }.to_yaml)
FileUtils.cp('integrations/recipes/kabar.rb', ROOT.join('config/initializers'))

# Has the settings that `rails new` generates.
class Shop < Rails::Application
  config.load_defaults Rails::VERSION::STRING.to_f
  config.root = ROOT
  config.eager_load = false
  config.logger = ActiveSupport::Logger.new(LOG)
  config.action_mailer.raise_delivery_errors = false
  config.action_mailer.delivery_method = :kabar
  initialize!
end

# Declares both usual roles, and one of its own.
class ApplicationRecord < ActiveRecord::Base
  primary_abstract_class
  connects_to database: { writing: :primary, reading: :replica, jobs: :primary }
end

# Takes its headers from each test.
class ShopMailer < ActionMailer::Base
  default from: 'Toko Sari <shop@shop.example>', subject: 'Hello'

  def note(options)
    mail(body: 'Dear Sari 🌸', **options)
  end
end

# Sends emails and reads their rows.
class ShopTest < Minitest::Test
  private

  def address(name) = "rails-#{name}@customers.kabar.example"

  def db = ActiveRecord::Base.lease_connection

  def deliver(**options) = ShopMailer.note({ to: address('ani') }.merge(options)).deliver_now

  def rows(**options) = rolled_back { deliver(**options) }

  def payloads(**options) = rows(**options).map { |row| JSON.parse(row['payload']) }

  # Deletes and returns the rows that the block has inserted.
  def inserted
    last = db.select_value('select coalesce(max(id), 0) from kabar_outbox')
    yield
    db.exec_query("delete from kabar_outbox where id > #{last} returning *").sort_by { |row| row['id'] }
  end

  # Returns the rows that the block had inserted.
  def rolled_back(&)
    found = nil
    ActiveRecord::Base.transaction do
      found = inserted(&)
      raise ActiveRecord::Rollback
    end
    found
  end
end
