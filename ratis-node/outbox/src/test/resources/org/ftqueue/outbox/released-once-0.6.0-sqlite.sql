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

INSERT INTO ftq_once (job_key, name, jobs, runs, outcome, ended, keep_ms, check_at_ms) VALUES
    ('done', 'job', '1-0@1700000000000 old+jobs
1-1.9f3a1c2e@1700000000001 old+jobs', 2, X'0100000001370001000000017200010000000e0302046e65787400010000000178', FALSE, 604800000, 1700025200000),
    ('half', 'job', '1-2@1700000000002 old+jobs', 1, NULL, FALSE, 604800000, 1700025200002),
    ('1-3@1700000000003', 'job', '1-3@1700000000003 old+jobs', 1, X'01000000046e756c6c00000000', TRUE, 604800000, 1700604800003);
