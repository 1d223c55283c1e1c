CREATE TABLE IF NOT EXISTS ftq_once (
    job_key     VARBINARY(255) NOT NULL,
    name        VARBINARY(255) NOT NULL,
    jobs        MEDIUMTEXT CHARACTER SET ascii NOT NULL,
    runs        BIGINT NOT NULL DEFAULT 1,
    outcome     MEDIUMBLOB,
    ended       BOOLEAN NOT NULL DEFAULT FALSE,
    keep_ms     BIGINT NOT NULL,
    check_at_ms BIGINT NOT NULL,
    PRIMARY KEY (job_key, name),
    INDEX ftq_once_check (check_at_ms)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC;

INSERT INTO ftq_once (job_key, name, jobs, runs, outcome, ended, keep_ms, check_at_ms) VALUES
    ('done', 'job', '1-0@1700000000000 old+jobs
1-1.9f3a1c2e@1700000000001 old+jobs', 2, X'0100000001370001000000017200010000000e0302046e65787400010000000178', FALSE, 604800000, 1700025200000),
    ('half', 'job', '1-2@1700000000002 old+jobs', 1, NULL, FALSE, 604800000, 1700025200002),
    ('1-3@1700000000003', 'job', '1-3@1700000000003 old+jobs', 1, X'01000000046e756c6c00000000', TRUE, 604800000, 1700604800003);
