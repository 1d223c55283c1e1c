# Counts the words of each job. Start it with: puma --threads 5:5 --bind tcp://127.0.0.1:3000 config.ru
# In the routes of Rails: post "/jobs", to: JobRoute. With force_ssl, give the worker --header 'X-Forwarded-Proto: https'.
require "json"
require "openssl"

module JobRoute
  def self.count_words(job)
    words = job["item"].to_s.split.size
    words.zero? ? { outcome: "reject", reason: "no text" } : { outcome: "done", result: "#{words} words" }
  end

  def self.answer(job)
    job["probe"] ? { outcome: "done" } : count_words(job)
  rescue StandardError => e
    warn e.full_message
    { outcome: "retry", reason: "#{e.class}: #{e.message}" }
  end

  def self.call(env)
    secret = ENV.fetch("FTQ_URL_SECRET", "").strip
    return [401, {}, []] if secret.empty? || !OpenSSL.secure_compare("Bearer #{secret}", env["HTTP_AUTHORIZATION"].to_s)

    [200, { "content-type" => "application/json" }, [JSON.generate(answer(JSON.parse(env["rack.input"].read)))]]
  end
end

run JobRoute
