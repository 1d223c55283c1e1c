# frozen_string_literal: true

# Checks the outbox of conf/http/ftq.rb in the database at DATABASE_URL, whose table has the qualified name OUTBOX_TABLE. The node at FTQ_API
# has a queue that is named after the URL's scheme. Two rows are left for a relay.
require_relative "active_job_support"
require "active_record"

# Rails includes this from 7.2 on.
DEFERS = ActiveJob.const_defined?(:EnqueueAfterTransactionCommit)
ActiveJob::Base.include ActiveJob::EnqueueAfterTransactionCommit if DEFERS

TABLE = ENV.fetch("OUTBOX_TABLE")
DRIVER = URI(ENV.fetch("DATABASE_URL")).scheme
TextJob.queue_as DRIVER
ActiveJob::Base.queue_adapter = adapter(outbox: "ApplicationRecord", table: TABLE)
ActiveRecord::Base.try(:legacy_connection_handling=, false)

class ApplicationRecord < ActiveRecord::Base
  self.abstract_class = true
  # MySQL's utf8 has no emoji.
  database = { url: ENV.fetch("DATABASE_URL"), encoding: "utf8" }
  connects_to shards: { default: { writing: database, reading: database }, second: { writing: database } }
end

class OtherRecord < ActiveRecord::Base
  self.abstract_class = true
  establish_connection "sqlite3::memory:"
end

class Order < ApplicationRecord
  after_commit { TextJob.perform_later("after commit") }
end

class DeferredJob < TextJob
  self.enqueue_after_transaction_commit = TextJob.enqueue_after_transaction_commit
end

class RetryingJob < TextJob
  def perform(text)
    transaction(rollback: text == "rollback") { retry_job }
  end
end

def sql = ApplicationRecord.connection
def deferred?(job_class) = [true, :always].include?(job_class.enqueue_after_transaction_commit)

def transaction(rollback: false, **options)
  ApplicationRecord.transaction(requires_new: true, **options) do
    yield
    raise ActiveRecord::Rollback if rollback
  end
end

# Deletes the rows, and returns the arguments of their jobs.
def take_rows
  bodies = sql.select_values("SELECT body FROM #{TABLE} ORDER BY id")
  sql.execute("DELETE FROM #{TABLE}")
  bodies.map { |body| JSON.parse(body)["arguments"].first }
end

sql.create_table(:orders)

# A row is written before the commit, whatever its class says, and follows savepoints and rollbacks.
transaction do
  check [false, false], [deferred?(TextJob), deferred?(DeferredJob)]
  check nil, TextJob.perform_later("first").provider_job_id
  transaction(rollback: true) { TextJob.perform_later("rolled back") }
  transaction { DeferredJob.perform_later("second") }
  check 2, sql.select_value("SELECT COUNT(*) FROM #{TABLE}")
end
transaction(rollback: true) { TextJob.perform_later("rolled back") }
check %w[first second], take_rows

# A row commits by itself after a commit, and a job waits for the commit of another database.
Order.create!
OtherRecord.transaction do
  check true, deferred?(TextJob)
  TextJob.perform_later("other")
  check 1, sql.select_value("SELECT COUNT(*) FROM #{TABLE}")
end
OtherRecord.transaction do
  TextJob.perform_later("rolled back")
  TextJob.queue_adapter.enqueue_all([TextJob.new("rolled back")]) unless DEFERS
  raise ActiveRecord::Rollback
end
check ["after commit", "other"], take_rows

# The transaction around a test takes its rows with it.
transaction(joinable: false, rollback: true) { Order.create! }
check [], take_rows

# Without a writable outbox, the job is pushed.
pushed = ->(*) { check String, TextJob.perform_later("pushed").provider_job_id }
ApplicationRecord.connected_to(role: :reading, &pushed)
ApplicationRecord.connected_to(role: :writing, shard: :second, &pushed)
ApplicationRecord.while_preventing_writes(&pushed)
check String, adapter(outbox: "OtherRecord").enqueue(TextJob.new("pushed"))
check [], take_rows

# What the relay would refuse raises at the call, and the transaction goes on.
transaction do
  check(/1 MiB/, error_of { TextJob.perform_later("é" * 524_288) })
  check(/366 days/, error_of { TextJob.set(wait: 367.days).perform_later("late") })
  check(/255 bytes/, error_of { TextJob.set(queue: "é" * 128).perform_later("long") })
  texts = Array.new(1_001, &:to_s)
  jobs = ["x" * 1_100_000, *texts].map { |text| TextJob.new(text) }
  check(/^1 of 1002 jobs .*1 MiB/, error_of { DEFERS ? ActiveJob.perform_all_later(jobs) : TextJob.queue_adapter.enqueue_all(jobs) })
  check [false, true], jobs.first(2).map(&:successfully_enqueued?)
  check texts, take_rows
end
check(/no table absent; run 'ftq outbox create-tables'/,
      error_of(Ftq::OutboxMissing) { adapter(outbox: "ApplicationRecord", table: "absent").enqueue(TextJob.new("lost")) })

# A job's own retry stays part of its outcome, unless it is rolled back. Other jobs are rows.
ENV["FTQ_URL_SECRET"] = "secret"
retries = [TextJob.new("busy"), RetryingJob.new("commit"), RetryingJob.new("rollback"), TextJob.new("parent")].map do |job|
  post(request(JSON.generate(job.serialize))).fetch("push").size
end
check [1, 1, 0, 0], retries
check ["child"], take_rows

schema = ActiveRecord::SchemaDumper.dump(ActiveRecord::VERSION::STRING < "7.2" ? sql : sql.pool, StringIO.new).string
check ["orders"], schema.scan(/create_table "(?:\w+\.)?(\w+)"/).flatten

# The qualified name finds the table from a tenant's connection.
sql.execute(DRIVER == "postgresql" ? "SET search_path = tenant" : "USE information_schema")
TextJob.set(queue: "#{DRIVER} 🎈", wait: -60).perform_later("größer 🎈 ' \\ \0")
TextJob.set(queue: "#{DRIVER} 🎈", wait: 3.days).perform_later("later")
puts "all checks passed"
