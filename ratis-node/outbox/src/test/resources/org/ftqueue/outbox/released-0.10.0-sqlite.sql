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
    place            TEXT NOT NULL
);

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
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-1631413475128992247, 'missing', X'0302076d697373696e6700010000000772656675736564', 'there is no queue with label ''missing''', null, 0, 0, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (2533308044640202168, 'members', X'1002076d656d626572730a00046c6174650000010000000468656c64', 'there is no batch ''late''; ''ftq batch list'' shows them, and ''ftq batch open'' opens one', 'late', 0, 1, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-7923073621412259838, 'jobs', X'0302046a6f627300010000000a706c61696e20f09f8e88', null, null, 0, 0, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-9218379532451562421, 'jobs', X'1002046a6f627304001400046e6f7465000c4772c3bcc39f6520f09f8e88070003616e6e000001000000076f7074696f6e73', null, null, 0, 0, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-5001432483511012794, 'jobs', X'1002046a6f62730800036b6579000001000000087265706c61636564', null, null, 0, 0, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-6702338186905661226, 'jobs', X'1002046a6f62730800036b65790900010100000100000006756e69717565', null, null, 0, 0, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (4404885833495992597, 'later', X'0802056c61746572000000000036ee8000000000000000000000010000000764656c61796564', null, null, 0, 0, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (5012032531889067240, '', X'5606696d706f7274047468656e00000009666f6c6c6f772d7570000000009a7ec8000000', null, 'import', 0, 0, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-3166644980591192702, 'members', X'1002076d656d626572730a0006696d706f7274000001000000066d656d626572', null, 'import', 0, 0, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-4451712223239180771, '', X'2306696d706f7274', null, 'import', 1, 0, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-1273285846619693934, 'readable', null, null, null, 0, 0, 'text', null, '{"note": "Grüße 🎈"}', null, null, null, 'ann', null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-3201130713543145378, 'readable', null, null, null, 0, 0, null, X'6279746573', null, null, null, 60000, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-6366366405687572044, 'readable', null, null, null, 0, 0, 'replaced', null, null, null, null, null, null, 'key', null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-5994252504410563833, 'readable', null, null, null, 0, 0, 'unique', null, null, null, null, null, null, 'key', 1, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (7661882036197563287, 'readable', null, null, null, 0, 0, 'first', null, null, null, null, null, null, null, null, 'key', 60000, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (-3455629695642750415, 'readable', null, null, null, 0, 0, 'duplicate', null, null, null, null, null, null, null, null, 'key', 60000, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (1182264744925974803, '', null, null, 'rows', 0, 0, 'follow-up', null, null, null, null, null, null, null, null, null, null, 'then', 60000);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (3586568839654244195, 'readable', null, null, 'rows', 0, 0, 'overdue', null, null, null, 1000, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (6581167190104625952, '', null, null, 'rows', 1, 0, null, null, null, null, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox (token, queue, push, refusal, batch, closes, held, body, body_bytes, attributes, delay_ms, due_at_ms, ttl_ms, group_key, unique_key, replaces, dedup_key, dedup_ms, follow_up_queue, within_ms) VALUES (5926610987081344105, 'readable', null, null, null, 0, 0, 'delayed', null, null, 3600000, null, null, null, null, null, null, null, null, null);
INSERT INTO ftq_outbox_identity (id, checkpoint_queue, place) VALUES (1, 'ftq.outbox.a867a60509b3ec4b', '');
