CREATE TABLE IF NOT EXISTS ftq_outbox (
    id              INTEGER PRIMARY KEY AUTOINCREMENT,
    token           INTEGER DEFAULT (random()) NOT NULL,
    queue           TEXT NOT NULL,
    push            BLOB,
    created_at      TEXT DEFAULT (strftime('%Y-%m-%d %H:%M:%f', 'now')) NOT NULL,
    refusal         TEXT,
    batch           TEXT,
    closes          BOOLEAN DEFAULT FALSE NOT NULL,
    held            BOOLEAN DEFAULT FALSE NOT NULL,
    body            TEXT,
    body_bytes      BLOB,
    attributes      TEXT,
    delay_ms        INTEGER,
    due_at_ms       INTEGER,
    ttl_ms          INTEGER,
    group_key       TEXT,
    unique_key      TEXT,
    replaces        BOOLEAN,
    dedup_key       TEXT,
    dedup_ms        INTEGER,
    follow_up_queue TEXT,
    within_ms       INTEGER
);

CREATE INDEX IF NOT EXISTS ftq_outbox_batch ON ftq_outbox (held, batch, id);

CREATE TABLE IF NOT EXISTS ftq_outbox_identity (
    id               INTEGER PRIMARY KEY CHECK (id = 1),
    checkpoint_queue TEXT NOT NULL,
    place            TEXT NOT NULL,
    owner            VARCHAR(300)
);
