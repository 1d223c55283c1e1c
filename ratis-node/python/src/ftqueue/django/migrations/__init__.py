"""The migrations of the app. They create the tables of the outbox."""
