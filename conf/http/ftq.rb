# frozen_string_literal: true

# FTQueue for Active Job 6.1 and later, without further gems. Copy this file into your application; docs/clients/rails.md explains it.
require "active_job"
require "active_support/security_utils"
require "json"
require "net/http"
require "openssl"
require "securerandom"
require "time"

module Ftq
  # A push was refused, or had no answer in time. Without an answer, its jobs may be stored.
  #
  # It is no ActiveJob::EnqueueError, since perform_later would hide that and return false.
  class PushError < StandardError; end

  # No address has accepted a push in time, so the next push to that queue would probably fail too.
  class PushTimeout < PushError; end

  # The database that the adapter names has no outbox.
  class OutboxMissing < StandardError; end

  # Pushes by the JSON API. Each request has a connection of its own, so threads and forked processes can share an instance.
  class Client
    MAX_RECORDS = 1_000
    MAX_BYTES = 1 << 20
    OPTIONS_BYTES = 512
    CONNECT_SECONDS = 2
    ANSWER_SECONDS = 10
    RETRYABLE = [nil, 408, 429, 502, 503, 504].freeze
    # Net::HTTP returns a body that was cut off, so only the parser notices that.
    NO_ANSWER = [IOError, SystemCallError, SocketError, OpenSSL::SSL::SSLError, JSON::ParserError,
                 Net::OpenTimeout, Net::ReadTimeout, Net::WriteTimeout, Net::HTTPBadResponse].freeze

    # Splits things into slices that fit into one push each. The block returns the record of a thing.
    def self.slices(things)
      count = bytes = 0
      things.slice_before do |thing|
        size = yield(thing).fetch(:item).bytesize + OPTIONS_BYTES
        full = count == MAX_RECORDS || bytes + size > MAX_BYTES
        count, bytes = full ? [1, size] : [count + 1, bytes + size]
        full
      end.to_a
    end

    # api:        the URL of a gateway, or those of several nodes, separated by commas
    # access_key: an access key or its file
    # authority:  the certificates of the trusted CAs, or their file (default: those of the system)
    # timeout:    for how many seconds a push is retried
    def initialize(api: ENV.fetch("FTQ_API", "http://127.0.0.1:9324"), access_key: ENV["FTQ_ACCESS_KEY"],
                   authority: ENV["FTQ_AUTHORITY"], timeout: 30)
      @urls = api.split(",").map { |url| URI(url.strip) }
      unless @urls.any? && @urls.all? { |url| url.is_a?(URI::HTTP) && url.host.present? }
        raise ArgumentError, "FTQ_API is not a list of URLs; one looks like http://127.0.0.1:9324"
      end

      @access_key = access_key.presence
      @authority = authority.presence
      @timeout = timeout
    end

    # Stores records, all or none, and returns their ids. Each retry has the same key, so they are stored once.
    def push(queue, records)
      request = request_for(queue, records)
      deadline = now + @timeout
      pause = 0.1
      loop do
        urls = @urls
        status, answer = post(urls.first, request, deadline)
        return answer if status == 201

        failure = "the push to '#{queue}' at #{urls.first.host}:#{urls.first.port} got #{status || 'no answer'}: #{answer}"
        raise PushError, failure unless RETRYABLE.include?(status)

        # Later pushes begin at the next address too. Threads that have failed at the same address assign the same order.
        @urls = urls.rotate
        sleep (pause * (0.5 + rand)).clamp(0, [deadline - now, 0].max)
        raise PushTimeout, failure if now >= deadline

        pause = [2 * pause, 2].min
      end
    end

    # Leaves out the access key.
    def inspect
      "#<#{self.class}>"
    end

    private

    def request_for(queue, records)
      label = URI.encode_www_form_component(queue).gsub("+", "%20")
      request = Net::HTTP::Post.new("/v1/queues/#{label}/jobs", "Content-Type" => "application/json")
      request["Idempotency-Key"] = SecureRandom.uuid
      request["Authorization"] = "Bearer #{text_or_file(@access_key, 'ftqkey_').strip}" if @access_key
      request.body = JSON.generate(records)
      request
    end

    # Returns the status and the ids, or the status and the error. Without an answer, the status is nil.
    def post(url, request, deadline)
      http = connection(url, (deadline - now).clamp(1, ANSWER_SECONDS))
      # Net::HTTP adds the host to a request only if it has none.
      request.delete("Host")
      response = http.request(request)
      status = response.code.to_i
      body = String.new(response.body.to_s, encoding: Encoding::UTF_8).scrub
      [status, status == 201 ? JSON.parse(body).fetch("ids") : body[0, 1_000].strip]
    rescue *NO_ANSWER => e
      [nil, "#{e.class}: #{e.message}"]
    end

    def connection(url, seconds)
      http = Net::HTTP.new(url.hostname, url.port, nil) # no proxy
      http.open_timeout = [seconds, CONNECT_SECONDS].min
      http.read_timeout = http.write_timeout = seconds
      http.use_ssl = url.scheme == "https"
      http.cert_store = trusted if http.use_ssl? && @authority
      http
    end

    def trusted
      certificates = text_or_file(@authority, "-----BEGIN").scan(/-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----/m)
      raise PushError, "FTQ_AUTHORITY has no certificate; give the CA's certificate, or its file" if certificates.empty?

      certificates.each_with_object(OpenSSL::X509::Store.new) { |pem, store| store.add_cert(OpenSSL::X509::Certificate.new(pem)) }
    end

    # A file is read for each push, so it can be replaced while the application runs.
    def text_or_file(value, mark)
      value.to_s.include?(mark) || !File.file?(value) ? value.to_s : File.read(value)
    end

    def now
      Process.clock_gettime(Process::CLOCK_MONOTONIC)
    end
  end

  # Stores jobs as rows of ftq_outbox, which `ftq outbox relay` moves to the cluster. Threads can share an instance.
  class Outbox
    TABLES = %w[ftq_outbox ftq_outbox_identity ftq_once].freeze
    POSTGRESQL = "ActiveRecord::ConnectionAdapters::PostgreSQLAdapter"
    MYSQL = "ActiveRecord::ConnectionAdapters::AbstractMysqlAdapter"
    MYSQL_NO_SUCH_TABLE = 1146
    MAX_QUEUE_BYTES = 255
    MAX_WAIT_SECONDS = 366 * 24 * 60 * 60

    def initialize(class_name, table)
      @class_name = class_name.to_s
      @table = table
      # db/schema.rb cannot express these tables, and loading it would replace them, with their rows.
      ActiveSupport.on_load(:active_record) { ActiveRecord::SchemaDumper.ignore_tables |= TABLES }
    end

    # Returns whether this thread can insert a row. Another role or shard is another database, which may have no relay.
    def writable?
      model.current_role == model.default_role && model.current_shard == model.default_shard &&
        connected { |connection| (kind?(connection, POSTGRESQL) || kind?(connection, MYSQL)) && !connection.preventing_writes? }
    end

    # Returns the state of the transaction that a row would join, or nil. The transaction around a test does not count.
    def transaction
      open = connected(&:current_transaction) if writable?
      open.state if open&.joinable?
    end

    # Inserts records, all or none, in the open transaction or by themselves. Returns no ids, since the cluster assigns them later.
    def push(queue, records)
      connected do |connection|
        rows = records.map { |record| row(connection, queue, record) }
        table = connection.quote_table_name(@table)
        connection.execute("INSERT INTO #{table} (queue, body, due_at_ms) VALUES #{rows.join(', ')}", "Ftq::Outbox")
      end
      []
    rescue ActiveRecord::StatementInvalid => e
      raise unless missing_table?(e.cause)

      raise OutboxMissing, "the database of #{@class_name} has no table #{@table}; run 'ftq outbox create-tables'. " \
                           "In tests, set config.active_job.queue_adapter = :test"
    end

    private

    # Looked up each time, since Rails reloads classes.
    def model
      Object.const_get(@class_name)
    end

    def connected(&block)
      model.connection_pool.with_connection(&block)
    end

    # Compares names, since only the adapters in use are loaded.
    def kind?(connection, adapter)
      connection.class.ancestors.any? { |ancestor| ancestor.name == adapter }
    end

    # The relay would refuse a row beyond these limits, but only after the commit.
    def row(connection, queue, record)
      body = record.fetch(:item)
      due = record[:dueAt] && Time.iso8601(record[:dueAt])
      raise PushError, "a queue's name has 1 to 255 bytes, unlike '#{queue}'" unless queue.bytesize.between?(1, MAX_QUEUE_BYTES)
      raise PushError, "a job for '#{queue}' has #{body.bytesize} bytes; the limit is 1 MiB" if body.bytesize > Client::MAX_BYTES
      raise PushError, "a job for '#{queue}' is due at #{due}; the limit is 366 days" if due && due > Time.now + MAX_WAIT_SECONDS

      "(#{text(connection, queue)}, #{text(connection, body)}, #{due ? (due.to_r * 1_000).to_i : 'NULL'})"
    end

    # The character set of a MySQL connection, such as utf8mb3, may lack some characters.
    def text(connection, value)
      kind?(connection, MYSQL) ? "_utf8mb4 X'#{value.unpack1('H*')}'" : connection.quote(value)
    end

    # The drivers are pg, mysql2 and trilogy.
    def missing_table?(error)
      error.class.name == "PG::UndefinedTable" || (error.try(:error_number) || error.try(:error_code)) == MYSQL_NO_SUCH_TABLE
    end
  end

  # Runs a block when this thread's transactions have committed. Active Record takes it for one of their records.
  AfterCommit = Struct.new(:block) do
    def self.run(&block)
      return block.call unless defined?(ActiveRecord::Base)

      handler = ActiveRecord::Base.connection_handler
      pools = ActiveRecord.gem_version < Gem::Version.new("7.1") ? handler.all_connection_pools : handler.connection_pool_list(:all)
      open = pools.filter_map(&:active_connection?).find { |connection| connection.current_transaction.joinable? }
      open ? open.add_transaction_record(new(block)) : block.call
    end

    def committed!(**)
      self.class.run(&block)
    end

    def before_committed!(*); end

    def rolledback!(**); end

    def trigger_transactional_callbacks?
      true
    end
  end

  # Stops Rails 7.2 and later from deferring a job until after the transaction that its row must join.
  module JoinTransaction
    def enqueue_after_transaction_commit
      return super unless queue_adapter.try(:joins_transaction?)

      ActiveJob::VERSION::MAJOR < 8 ? :never : false
    end

    # A class that assigns the setting gets a reader of its own.
    def inherited(job_class)
      job_class.singleton_class.prepend(JoinTransaction)
      super
    end
  end

  # The Rack application that runs jobs for `ftq work --url`. Without FTQ_URL_SECRET, it runs none.
  module Route
    # The job that runs in this thread, the records that it has enqueued of itself with their transactions, and when it should pause.
    Run = Struct.new(:job_id, :retries, :pause_at)

    # The share of its time that a job uses. The rest lets it reach its next checkpoint before the deadline.
    USABLE_TIME = 0.8

    class << self
      def call(env)
        return [401, { "content-type" => "text/plain" }, []] unless worker?(env["HTTP_AUTHORIZATION"])

        request = object_in(env["rack.input"]&.read)
        return [400, { "content-type" => "text/plain" }, ["the body is not a JSON object"]] unless request

        [200, { "content-type" => "application/json" }, [JSON.generate(request["probe"] ? { outcome: "done" } : run(request))]]
      end

      # Keeps the record for the outcome if the running job enqueues itself, as retry_on does; returns whether it did. The cluster then
      # stores the retry and ends this run in one step, so a run that is repeated after a crash does not double the job.
      def keep_retry(job, record, outbox)
        run = Thread.current[:ftq_run]
        return false unless run && run.job_id == job.job_id

        run.retries << [record.merge(queue: job.queue_name), outbox&.transaction]
        true
      end

      # Returns whether the job of this thread is close to its deadline.
      def pause?
        pause_at = Thread.current[:ftq_run]&.pause_at
        !pause_at.nil? && Time.now >= pause_at
      end

      private

      def pause_time(deadline)
        now = Time.now
        deadline && now + USABLE_TIME * (Time.iso8601(deadline) - now)
      end

      def worker?(authorization)
        secret = ENV.fetch("FTQ_URL_SECRET", "").strip
        !secret.empty? && ActiveSupport::SecurityUtils.secure_compare("Bearer #{secret}", authorization.to_s)
      end

      def object_in(text)
        value = JSON.parse(text.to_s)
        value if value.is_a?(Hash)
      rescue JSON::ParserError
        nil
      end

      def run(request)
        job = object_in(request["item"])
        return { outcome: "reject", reason: "the item is not a job of Active Job" } unless job&.key?("job_class")

        # The item of a schedule needs only the class and its arguments.
        job = { "job_id" => request["id"], "queue_name" => request["queue"] }.merge(job.compact)
        run = Thread.current[:ftq_run] = Run.new(job["job_id"], [], pause_time(request["deadline"]))
        # Rails wraps this in its executor and reloader.
        ActiveJob::Base.execute(job.merge("provider_job_id" => request["id"]))
        { outcome: "done", push: run.retries.filter_map { |record, transaction| record unless transaction&.rolledback? } }
      rescue StandardError, ScriptError, SystemStackError => e
        # The executor of the request does not see this exception.
        ActiveSupport.try(:error_reporter)&.report(e, handled: false)
        # Listings show only the last line of a reason.
        message = String.new(e.message, encoding: Encoding::UTF_8).scrub[0, 1_000].gsub(/\s+/, " ")
        { outcome: "retry", reason: "#{e.class}: #{message}" }
      ensure
        Thread.current[:ftq_run] = nil
      end
    end
  end
end

module ActiveJob
  module QueueAdapters
    # config.active_job.queue_adapter = :ftq, or an instance with options.
    class FtqAdapter
      # outbox:  the name of an Active Record class, such as "ApplicationRecord"; jobs become rows in its database
      # table:   the outbox's table, such as "public.ftq_outbox" if tenants change the search path
      # options: those of Ftq::Client
      def initialize(outbox: nil, table: "ftq_outbox", **options)
        @outbox = outbox && Ftq::Outbox.new(outbox, table)
        @client = Ftq::Client.new(**options)
      end

      def enqueue(job)
        enqueue_at(job, nil)
      end

      # Raises Ftq::PushError.
      def enqueue_at(job, time)
        record = record_of(job, time)
        return if Ftq::Route.keep_retry(job, record, @outbox)

        when_committed("7.2") { job.provider_job_id = destination.push(job.queue_name, [record]).first }
      end

      # Returns the number of jobs. Raises Ftq::PushError if some have failed; each of those has an enqueue_error, and the others are stored.
      def enqueue_all(jobs)
        pairs = jobs.map { |job| [job, record_of(job, job.scheduled_at)] }
        when_committed("8.1.2") do
          pairs.group_by { |job, _| job.queue_name }.each { |queue, of_queue| push_in_slices(queue, of_queue) }
          errors = jobs.filter_map(&:enqueue_error)
          raise errors.first, "#{errors.size} of #{jobs.size} jobs failed to enqueue: #{errors.first.message}" if errors.any?
        end
        jobs.size
      end

      # Rails 7.2 asks this. The cluster is no part of a database transaction.
      def enqueue_after_transaction_commit?
        true
      end

      # Returns whether a job that is enqueued now becomes a row in an open transaction.
      def joins_transaction?
        !@outbox&.transaction.nil?
      end

      # A continuation asks this at each checkpoint, and if it is true, enqueues itself with its cursor.
      def stopping?(*)
        Ftq::Route.pause?
      end

      private

      # Lets a job that cannot join the open transactions wait for their commits. From this version on, Rails does that itself.
      def when_committed(version, &push)
        ActiveJob.gem_version >= Gem::Version.new(version) || joins_transaction? ? push.call : Ftq::AfterCommit.run(&push)
      end

      def destination
        @outbox&.writable? ? @outbox : @client
      end

      def record_of(job, time)
        { item: JSON.generate(job.serialize), dueAt: time && Time.at(time.to_f).utc.iso8601(3) }
      end

      def push_in_slices(queue, pairs)
        error = nil
        Ftq::Client.slices(pairs, &:last).each do |slice|
          ids = []
          begin
            unless error.is_a?(Ftq::PushTimeout)
              ids = destination.push(queue, slice.map(&:last))
              error = nil
            end
          rescue Ftq::PushError => e
            error = e
          end
          slice.zip(ids) do |(job, _), id|
            job.provider_job_id = id
            job.successfully_enqueued = error.nil?
            job.enqueue_error = error
          end
        end
      end
    end
  end
end

# Otherwise a job could run before its rows are committed, or although they roll back. Active Job has this setting from 7.2 on.
ActiveSupport.on_load(:active_job) do
  if respond_to?(:enqueue_after_transaction_commit=)
    self.enqueue_after_transaction_commit = ActiveJob::VERSION::MAJOR < 8 ? :always : true
    [self, *descendants].each { |job_class| job_class.singleton_class.prepend(Ftq::JoinTransaction) }
  end
end
