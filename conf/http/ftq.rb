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

  # The Rack application that runs jobs for `ftq work --url`. Without FTQ_URL_SECRET, it runs none.
  module Route
    # The job that runs in this thread, the records that it has enqueued of itself, and the time from which it should pause.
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
      def keep_retry(job, record)
        run = Thread.current[:ftq_run]
        return false unless run && run.job_id == job.job_id

        run.retries << record.merge(queue: job.queue_name)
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
        { outcome: "done", push: run.retries }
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
    # config.active_job.queue_adapter = :ftq, or an instance with the options of Ftq::Client.
    class FtqAdapter
      def initialize(**options)
        @client = Ftq::Client.new(**options)
      end

      def enqueue(job)
        enqueue_at(job, nil)
      end

      # Raises Ftq::PushError.
      def enqueue_at(job, time)
        record = record_of(job, time)
        job.provider_job_id = @client.push(job.queue_name, [record]).first unless Ftq::Route.keep_retry(job, record)
      end

      # Returns the number of jobs. Raises Ftq::PushError if some have failed; each of those has an enqueue_error, and the others are stored.
      def enqueue_all(jobs)
        pairs = jobs.map { |job| [job, record_of(job, job.scheduled_at)] }
        pairs.group_by { |job, _| job.queue_name }.each { |queue, of_queue| push_in_slices(queue, of_queue) }
        errors = jobs.filter_map(&:enqueue_error)
        raise errors.first, "#{errors.size} of #{jobs.size} jobs failed to enqueue: #{errors.first.message}" if errors.any?

        jobs.size
      end

      # Rails 7.2 asks this. The cluster is no part of a database transaction.
      def enqueue_after_transaction_commit?
        true
      end

      # A continuation asks this at each checkpoint, and if it is true, enqueues itself with its cursor.
      def stopping?(*)
        Ftq::Route.pause?
      end

      private

      def record_of(job, time)
        { item: JSON.generate(job.serialize), dueAt: time && Time.at(time.to_f).utc.iso8601(3) }
      end

      def push_in_slices(queue, pairs)
        error = nil
        Ftq::Client.slices(pairs, &:last).each do |slice|
          ids = []
          begin
            unless error.is_a?(Ftq::PushTimeout)
              ids = @client.push(queue, slice.map(&:last))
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
  end
end
