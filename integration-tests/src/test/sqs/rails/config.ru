# frozen_string_literal: true

# The application of FrameworkPrograms. The two files that it evaluates have the lines of the page.
require "logger"
require "rails"
require "action_controller/railtie"
require "active_job/railtie"
require "active_record/railtie"

class Shop < Rails::Application
  config.load_defaults 6.1
  config.root = __dir__
  config.eager_load = false
  config.secret_key_base = "dummy"
  config.logger = Logger.new("rails.log")
  class_eval(File.read("config/settings.rb"), File.expand_path("config/settings.rb"))
end
Shop.initialize!
Shop.routes.draw { instance_eval(File.read("config/route.rb")) }

Object.define_method(:say) { |line| $stdout.syswrite("#{line}\n") }
Object.define_method(:await) { |file| sleep 0.01 until File.exist?("../#{file}") }

class ApplicationRecord < ActiveRecord::Base
  self.abstract_class = true
end

class NumberJob < ActiveJob::Base
  Busy = Class.new(StandardError)
  Obsolete = Class.new(StandardError)

  retry_on Busy, wait: 1
  discard_on Obsolete

  def perform(number)
    say "run #{number}"
    await "killed" if number == 99
    first = !File.exist?("ran-#{number}")
    File.write("ran-#{number}", "")
    raise Busy if first && number % 100 == 57
    raise Obsolete if number % 100 == 57
    raise ArgumentError, "no customer #{number}" if number % 100 == 7
    raise (number % 20 == 3 ? Busy : NotImplementedError) if first && number % 10 == 3

    say "done #{number}"
  end
end

producer = Thread.new do
  200.times do |number|
    await "killing" if number == 100
    await "killed" if number == 190
    NumberJob.perform_later(number)
  end
  say "sent all"
end
producer.abort_on_exception = true

run Shop
