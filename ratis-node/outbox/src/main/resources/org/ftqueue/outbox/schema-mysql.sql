-- Names are compared byte by byte. MySQL and MariaDB each read only their own COLLATE.
-- A name has at most 255 bytes. Its column is longer, so that a name that a lax sql_mode has cut is still refused.
CREATE TABLE IF NOT EXISTS ftq_outbox (
    id              BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
    token           BIGINT NOT NULL DEFAULT (CAST(CONV(LEFT(SHA2(UUID(), 256), 15), 16, 10) AS SIGNED)),
    queue           VARCHAR(256) NOT NULL,
    push            MEDIUMBLOB,
    created_at      DATETIME(6) NOT NULL DEFAULT (UTC_TIMESTAMP(6)),
    refusal         TEXT,
    batch           VARCHAR(256),
    closes          BOOLEAN NOT NULL DEFAULT FALSE,
    held            BOOLEAN NOT NULL DEFAULT FALSE,
    body            MEDIUMTEXT,
    body_bytes      MEDIUMBLOB,
    attributes      MEDIUMTEXT,
    delay_ms        BIGINT,
    due_at_ms       BIGINT,
    ttl_ms          BIGINT,
    group_key       VARCHAR(256),
    unique_key      VARCHAR(256),
    replaces        BOOLEAN,
    dedup_key       VARCHAR(256),
    dedup_ms        BIGINT,
    follow_up_queue VARCHAR(256),
    within_ms       BIGINT,
    INDEX ftq_outbox_batch (held, batch, id)
) ENGINE = InnoDB ROW_FORMAT = DYNAMIC CHARACTER SET utf8mb4 /*!80017 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;

CREATE TABLE IF NOT EXISTS ftq_outbox_identity (
    id               INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
    checkpoint_queue VARCHAR(255) NOT NULL,
    place            VARCHAR(255) NOT NULL,
    flushes          BIGINT NOT NULL DEFAULT 0,
    owner            VARCHAR(300)
) ENGINE = InnoDB CHARACTER SET utf8mb4 /*!80017 COLLATE utf8mb4_0900_bin */ /*M! COLLATE utf8mb4_nopad_bin */;
