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
