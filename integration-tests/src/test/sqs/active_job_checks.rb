# frozen_string_literal: true

# Checks conf/http/ftq.rb against the node at FTQ_API, which has the queues "default" and "a b/ü", and no queue "missing".
require "socket"
require_relative "active_job_support"

API = URI(ENV.fetch("FTQ_API"))

def stored(id) = JSON.parse(Net::HTTP.get(API + "/v1/queues/default/jobs/#{id}"))
def number(job) = job.provider_job_id.split("-").last.to_i

# Returns the URL of a server that stores each push at the node, and then gives the next of these answers.
def spoiling(*answers)
  server = TCPServer.new("127.0.0.1", 0)
  Thread.new do
    answers.each do |answer|
      client = server.accept
      head = client.gets("\r\n\r\n")
      body = client.read(head[/^content-length: (\d+)/i, 1].to_i)
      Net::HTTP.post(API + head.split[1], body, "Idempotency-Key" => head[/^idempotency-key: (\S+)/i, 1], "Content-Type" => "text/plain")
      client.write(answer)
      client.close
    end
    server.close
  end
  "http://127.0.0.1:#{server.addr[1]}"
end

check true, [true, :always].include?(TextJob.enqueue_after_transaction_commit)

# A push is stored once through three bad answers, and the next push begins at the address that has answered.
spoiled = [spoiling(""), spoiling("HTTP/1.1 502 Bad Gateway\r\n\r\n"), spoiling("HTTP/1.1 201 Created\r\nContent-Length: 20\r\n\r\n{\"ids\"")]
listing = adapter(api: [*spoiled, API].join(", "))
first = TextJob.perform_later("first")
jobs = [TextJob.new("second"), TextJob.new("third")].each { |job| listing.enqueue(job) }
check [number(first) + 1, number(first) + 2], jobs.map { |job| number(job) }

# The same job is stored again, also from threads and a forked process.
Process.wait(fork { first.enqueue })
check true, $?.success?
check 4, Array.new(4) { Thread.new { first.dup.enqueue.provider_job_id } }.map(&:value).uniq.size
check number(first) + 8, number(TextJob.perform_later("next"))

due = Time.now + 3.days
check (due - 2..due + 2), Time.iso8601(stored(TextJob.set(wait_until: due).perform_later("later").provider_job_id)["dueAt"])
check "ready", stored(TextJob.set(wait: -60).perform_later("late").provider_job_id)["state"]
check(/got 404: .*NO_SUCH_QUEUE/, error_of { TextJob.set(queue: "missing").perform_later("lost") })

# enqueue_all splits by number and by size, and a refusal fails only its own jobs, but raises.
many = Array.new(1_001) { TextJob.new("x").tap { |job| job.queue_name = "a b/ü" } }
large = [400_000, 400_000, 400_000, 1_100_000, 1].map { |length| TextJob.new("é" * (length / 2)) }
large.last.scheduled_at = due
lost = TextJob.new("lost").tap { |job| job.queue_name = "missing" }
check(/^2 of 1007 jobs failed to enqueue: .*NO_SUCH_QUEUE/, error_of { adapter.enqueue_all([lost, *large, *many]) })
check [false, true, true, true, false, true], [lost, *large].map(&:successfully_enqueued?)
check [404, nil, nil, nil, 413, nil], [lost, *large].map { |job| job.enqueue_error&.message&.[](/got (\d+)/, 1)&.to_i }
check "delayed", stored(large.last.provider_job_id)["state"]
check 1_001, many.map(&:provider_job_id).uniq.size
lost.queue_name = "default"
check 1, adapter.enqueue_all([lost])

# After one timeout, the other slices are not sent.
check(/^5 of 5 jobs/, error_of { adapter(api: spoiling(""), timeout: 0).enqueue_all(large) })
check 1, large.map { |job| job.enqueue_error.object_id }.uniq.size
check Ftq::PushTimeout, large.last.enqueue_error

# No job runs without the secret.
[nil, "", " "].each do |secret|
  ENV["FTQ_URL_SECRET"] = secret
  [nil, "Bearer", "Bearer ", "Bearer  "].each { |header| check 401, post(request_of("a"), header) }
end
ENV["FTQ_URL_SECRET"] = "secret\n"
[nil, "secret", "Bearer secreT", "Bearer secret2", "\xFF"].each { |header| check 401, post(request_of("a"), header) }
check({ "outcome" => "done" }, post('{"probe":true}'))
["", "[]", "{"].each { |body| check 400, post(body) }
[nil, "text", "[]", '{"task":"a"}'].each { |item| check "reject", post(request(item))["outcome"] }
check 0, TextJob::RUNS.size

check({ "outcome" => "done", "push" => [] }, post(request_of("parent")))
check "1-2", TextJob::RUNS.pop
check(/Error: .*NewJob/, post(request('{"job_class":"NewJob"}'))["reason"])

# A job's own retry is part of its outcome, and its last exception is the reason.
again = post(request_of("busy")).fetch("push").first
check "default", again["queue"]
check (due..due + 60), Time.iso8601(again["dueAt"]) + 0.001
check({ "outcome" => "retry", "reason" => "IOError: busy \uFFFD" }, post(request(again["item"])))
check({ "outcome" => "retry", "reason" => "NotImplementedError: too late" }, post(request_of("again")))
check "served", post(request('{"job_class":"TextJob","arguments":["busy"]}')).fetch("push").first["queue"]

# A job that asks the adapter, as a continuation does, pauses before its deadline.
check [], post(request_of("long")).fetch("push")
check 1, post(request_of("long", 0)).fetch("push").size
check false, adapter.stopping?
TextJob.before_perform { travel 270 }
check 1, post(request_of("long")).fetch("push").size
puts "all checks passed"
