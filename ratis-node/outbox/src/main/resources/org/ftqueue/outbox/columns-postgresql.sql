ALTER TABLE ftq_outbox
    ADD COLUMN IF NOT EXISTS body            TEXT,
    ADD COLUMN IF NOT EXISTS body_bytes      BYTEA,
    ADD COLUMN IF NOT EXISTS attributes      TEXT,
    ADD COLUMN IF NOT EXISTS delay_ms        BIGINT,
    ADD COLUMN IF NOT EXISTS due_at_ms       BIGINT,
    ADD COLUMN IF NOT EXISTS ttl_ms          BIGINT,
    ADD COLUMN IF NOT EXISTS group_key       VARCHAR(255),
    ADD COLUMN IF NOT EXISTS unique_key      VARCHAR(255),
    ADD COLUMN IF NOT EXISTS replaces        BOOLEAN,
    ADD COLUMN IF NOT EXISTS dedup_key       VARCHAR(255),
    ADD COLUMN IF NOT EXISTS dedup_ms        BIGINT,
    ADD COLUMN IF NOT EXISTS follow_up_queue VARCHAR(255),
    ADD COLUMN IF NOT EXISTS within_ms       BIGINT,
    -- The condition is always true. It makes the transaction commit synchronously.
    ALTER COLUMN token SET DEFAULT CASE WHEN CASE current_setting('synchronous_commit') WHEN 'off' THEN set_config('synchronous_commit', 'on', true) = 'on' ELSE TRUE END
        THEN CAST(random() * 9e18 AS BIGINT) END,
    ALTER COLUMN push DROP NOT NULL;
