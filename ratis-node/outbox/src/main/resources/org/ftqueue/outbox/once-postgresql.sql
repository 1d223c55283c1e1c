CREATE TABLE IF NOT EXISTS ftq_once (
    job_key     VARCHAR(255) COLLATE "C" NOT NULL,
    name        VARCHAR(255) COLLATE "C" NOT NULL,
    jobs        TEXT NOT NULL,
    runs        BIGINT DEFAULT 1 NOT NULL,
    outcome     BYTEA,
    ended       BOOLEAN DEFAULT FALSE NOT NULL,
    keep_ms     BIGINT NOT NULL,
    check_at_ms BIGINT NOT NULL,
    PRIMARY KEY (job_key, name)
);

CREATE INDEX IF NOT EXISTS ftq_once_check ON ftq_once (check_at_ms);
