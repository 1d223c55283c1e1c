CREATE TABLE IF NOT EXISTS orders (id BIGINT PRIMARY KEY);

-- order_id is not unique, so that a job that was pushed twice would show.
CREATE TABLE IF NOT EXISTS receipts (job_id VARCHAR PRIMARY KEY, order_id BIGINT NOT NULL);
