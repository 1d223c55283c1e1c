CREATE TABLE IF NOT EXISTS ftq_once (
    job_key     TEXT NOT NULL,
    name        TEXT NOT NULL,
    jobs        TEXT NOT NULL,
    runs        INTEGER DEFAULT 1 NOT NULL,
    outcome     BLOB,
    ended       BOOLEAN DEFAULT FALSE NOT NULL,
    keep_ms     INTEGER NOT NULL,
    check_at_ms INTEGER NOT NULL,
    PRIMARY KEY (job_key, name)
);

CREATE INDEX IF NOT EXISTS ftq_once_check ON ftq_once (check_at_ms);
