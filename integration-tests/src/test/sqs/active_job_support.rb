# frozen_string_literal: true

# The job and the helpers of the checks of conf/http/ftq.rb.
require "logger"
require "stringio"
require "active_job"
require "active_support/all"
require "active_support/testing/time_helpers"

# Active Job has this from 7.2 on.
ActiveJob::Base.class_attribute :enqueue_after_transaction_commit unless ActiveJob::Base.respond_to?(:enqueue_after_transaction_commit)
require_relative "../../../../conf/http/ftq"

ActiveJob::Base.logger = Logger.new(nil)
ActiveJob::Base.queue_adapter = :ftq

class TextJob < ActiveJob::Base
  include ActiveSupport::Testing::TimeHelpers

  RUNS = Queue.new

  # Active Job has these from 7.0 on.
  attr_accessor :successfully_enqueued, :enqueue_error
  alias successfully_enqueued? successfully_enqueued

  retry_on IOError, wait: 3.days, attempts: 2, jitter: 0

  def perform(text)
    RUNS << provider_job_id
    TextJob.perform_later("child") if text == "parent"
    retry_job if text == "again" || (text == "long" && self.class.queue_adapter.stopping?)
    raise IOError, "busy \xFF".b if text == "busy"
    raise NotImplementedError, "too\n  late" if text == "again"
  end
end

def check(expected, actual)
  raise "expected #{expected.inspect}, got #{actual.inspect}" unless expected === actual
end

def error_of(type = Ftq::PushError)
  yield
  raise "no error"
rescue type => e
  e.message
end

def adapter(**options) = ActiveJob::QueueAdapters::FtqAdapter.new(**options)

def post(body, authorization = "Bearer secret")
  status, _, answer = Ftq::Route.call("HTTP_AUTHORIZATION" => authorization, "rack.input" => StringIO.new(body))
  status == 200 ? JSON.parse(answer.join) : status
end

def request(item, seconds = 300) = JSON.generate(id: "1-2", queue: "served", item: item, deadline: (Time.now + seconds).utc.iso8601(3))
def request_of(text, *seconds) = request(JSON.generate(TextJob.new(text).serialize), *seconds)
