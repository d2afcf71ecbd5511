# frozen_string_literal: true

require_relative 'shop'

# Code that sent an email over SMTP still sends it.
class ApplicationTest < ShopTest
  def test_sends_under_the_reading_role
    [ActiveRecord::Base, ApplicationRecord].each do |model|
      assert_sends do
        model.connected_to(role: :reading) do
          model.transaction { deliver }

          assert_equal :reading, model.current_role
        end
      end
    end
  end

  def test_sends_while_writes_are_prevented
    assert_sends { ActiveRecord::Base.while_preventing_writes { deliver } }
  end

  def test_reading_role_inside_a_transaction_follows_its_rollback
    assert_sends(0) do
      ActiveRecord::Base.transaction do
        ActiveRecord::Base.connected_to(role: :reading) { deliver }
        raise ActiveRecord::Rollback
      end
    end
  end

  def test_role_of_the_application_follows_its_rollback
    assert_sends(0) do
      ActiveRecord::Base.connected_to(role: :jobs) do
        ActiveRecord::Base.transaction do
          deliver
          raise ActiveRecord::Rollback
        end
      end
    end
  end

  def test_sends_in_a_read_only_transaction
    assert_sends(2) do
      ActiveRecord::Base.transaction do
        db.execute('set transaction read only')
        2.times { deliver }

        assert_equal 'on', db.select_value('show transaction_read_only')
      end
    end
  end

  def test_threads_return_their_connections
    assert_sends(5) { Array.new(5) { Thread.new { deliver } }.each(&:join) }
    assert_equal 1, ActiveRecord::Base.connection_pool.connections.count(&:in_use?)
  end

  def test_sends_from_a_job
    assert_sends do
      ShopMailer.note(to: address('ani')).deliver_later
      ActiveJob::Base.queue_adapter.shutdown(wait: true)
    end
  end

  def test_sends_after_the_database_has_ended_an_idle_connection
    assert_sends do
      end_connection(db.select_value('select pg_backend_pid()'))
      deliver
    end
  end

  def test_sends_a_report_after_a_rollback
    assert_sends do
      ActiveRecord::Base.transaction do |transaction|
        transaction.after_rollback { deliver }
        raise ActiveRecord::Rollback
      end
    end
  end

  def test_another_mailer_keeps_its_delivery_method
    reports = Class.new(ShopMailer) { self.delivery_method = :test }

    assert_sends(0) { reports.note(to: address('admin')).deliver_now }
    assert_equal [[address('admin')]], reports.deliveries.map(&:to)
  end

  def test_raises_in_development
    assert_raises(ArgumentError) { deliver(to: []) }
  end

  def test_logs_an_error_that_production_hides_without_the_row
    Rails.env = 'production'
    rolled_back do
      db.execute("alter table kabar_outbox add constraint closed check (type = '') not valid")
      LOG.reopen(+'')
      deliver(to: 'admin@shop.example')
    end

    assert_match(/Failed to store the email: .* "closed"$/, LOG.string)
    refute_includes LOG.string, 'Failing row'
  ensure
    Rails.env = 'development'
  end

  private

  def assert_sends(count = 1, &) = assert_equal(count, inserted(&).size)

  def end_connection(pid)
    PG.connect(ENV.fetch('KABAR_TEST_DATABASE_URL')) do |other|
      assert_equal 't', other.exec("select pg_terminate_backend(#{pid}, 60000)").getvalue(0, 0)
    end
  end
end
